/** The search field and its results. The texts are loaded at the first keystroke. */
import { element } from './element';
import { createSearch, type Search, type SearchEntry } from './search_index';

let loading: Promise<Search | undefined> | undefined;

/** Returns nothing after a failure. The next call tries again. */
function loadSearch(home: string): Promise<Search | undefined> {
  loading ??= fetch(new URL('search.json', home))
    .then((response) => (response.ok ? response.json() : Promise.reject()))
    .then(createSearch)
    .catch(() => (loading = undefined));
  return loading;
}

function renderHit({ id, place, heading, text }: SearchEntry, home: string): HTMLElement {
  const link = element('a', element('strong', heading), element('small', place), element('span', text));
  link.setAttribute('href', new URL(id, home).href);
  return element('li', link);
}

/** `home` is the address of the manual's index. */
export function startSearch(box: HTMLElement, home: string): void {
  const input = box.querySelector('input')!;
  const results = box.querySelector<HTMLElement>('.results')!;
  const status = results.querySelector('p')!;
  const list = results.querySelector('ol')!;

  async function showResults() {
    results.hidden = !input.value.trim();
    if (results.hidden) return;
    status.textContent = 'Searching…';
    const hits = (await loadSearch(home))?.(input.value.trim());
    list.replaceChildren(...(hits ?? []).map((hit) => renderHit(hit, home)));
    if (hits) status.textContent = hits.length > 0 ? 'Best matches' : 'No page has these words.';
    else status.textContent = 'The search could not be loaded. Type again to retry.';
  }

  function handleKey(event: KeyboardEvent) {
    const stops = [input, ...list.querySelectorAll('a')];
    const position = stops.findIndex((stop) => stop === event.target);
    if (event.key === 'Escape') {
      input.focus();
      results.hidden = true;
    } else if (event.key === 'Enter' && position === 0 && !results.hidden) {
      stops[1]?.click();
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      stops[position + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  }

  input.addEventListener('input', showResults);
  input.addEventListener('focus', showResults);
  box.addEventListener('keydown', handleKey);
  document.addEventListener('click', ({ target }) => (results.hidden ||= target !== input));
}
