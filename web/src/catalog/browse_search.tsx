/** The search field of the top bar, with its suggestions. React Aria's ComboBox is too large for the first page. */
import './browse_search.css';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useEffect, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { useAfterPause } from '../ui/typing_pause';
import { setTypedWords, useAddress, useListAddress, useTypedWords } from './browse_address';

function useSuggestions(typed: string, category?: string): string[] {
  const q = useAfterPause(typed);
  const { data } = useQuery({
    queryKey: ['suggestions', q, category],
    queryFn: () =>
      q.length < 2 ? null : bodyOf(api.GET('/v1/search/suggest', { params: { query: { q, category } } })),
    placeholderData: keepPreviousData,
    retry: false,
  });
  return typed.length < 2 ? [] : (data?.suggestions ?? []);
}

/** On a list it searches within the chosen filters, and elsewhere in all listings. */
export function SearchField() {
  const t = useTexts();
  const address = useListAddress();
  const to = useAddress();
  const navigate = useNavigate();
  const typed = useTypedWords();
  const [isOpen, setOpen] = useState(false);
  const [marked, setMarked] = useState<string>();
  const { pathname } = useLocation();
  const searched = address.get('q');
  useEffect(() => () => setTypedWords(undefined), [pathname, searched]);
  const suggestions = useSuggestions(isOpen ? typed : '', address.get('category') ?? undefined);
  const active = suggestions.indexOf(marked ?? '');

  function search(words: string) {
    setTypedWords(words);
    setOpen(false);
    navigate(to({ q: words.trim() }));
  }
  function clear() {
    if (searched) search('');
    else setTypedWords('');
  }
  function onKeyDown(event: KeyboardEvent) {
    if (event.key === 'ArrowDown') setMarked(suggestions[active + 1]);
    else if (event.key === 'ArrowUp') setMarked(suggestions[(active < 0 ? suggestions.length : active) - 1]);
    else if (event.key !== 'Escape' || !isOpen) return;
    event.preventDefault();
    setOpen(event.key !== 'Escape');
  }
  return (
    <form
      role="search"
      aria-label={t.browse.search}
      className="search-field"
      onSubmit={(event) => {
        event.preventDefault();
        search(suggestions[active] ?? typed);
      }}
    >
      <input
        id="search"
        role="combobox"
        aria-label={t.browse.searchLabel}
        aria-autocomplete="list"
        aria-controls="suggestions"
        aria-expanded={suggestions.length > 0}
        aria-activedescendant={active < 0 ? undefined : `suggestion-${active}`}
        placeholder={t.browse.searchLabel}
        autoComplete="off"
        enterKeyHint="search"
        maxLength={64}
        value={typed}
        onChange={(event) => {
          setTypedWords(event.target.value);
          setMarked(undefined);
          setOpen(true);
        }}
        onKeyDown={onKeyDown}
        onBlur={() => setOpen(false)}
      />
      {typed && (
        <Button kind="round" aria-label={t.browse.clearSearch} onPress={clear}>
          <Icon name="close" />
        </Button>
      )}
      <Button kind="round" type="submit" aria-label={t.browse.searchMarket}>
        <Icon name="search" />
      </Button>
      <ul
        id="suggestions"
        role="listbox"
        aria-label={t.browse.suggestions}
        className="popover"
        hidden={suggestions.length === 0}
        onMouseDown={(event) => event.preventDefault()} // keeps the focus in the field
      >
        {suggestions.map((words, index) => (
          <li
            key={words}
            id={`suggestion-${index}`}
            role="option"
            aria-selected={index === active}
            onClick={() => search(words)}
          >
            {words}
          </li>
        ))}
      </ul>
    </form>
  );
}
