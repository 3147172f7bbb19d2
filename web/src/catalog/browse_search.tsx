/** The search field with its suggestions. React Aria's ComboBox is too large for the first page. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useEffect, useState } from 'react';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { useAfterPause } from '../ui/typing_pause';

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

interface SearchFieldProps {
  value: string;
  category?: string;
  onSearch: (words: string) => void;
}

export function SearchField({ value, category, onSearch }: SearchFieldProps) {
  const t = useTexts();
  const [typed, setTyped] = useState(value);
  const [isOpen, setOpen] = useState(false);
  const [marked, setMarked] = useState<string>();
  useEffect(() => setTyped(value), [value]);
  const suggestions = useSuggestions(isOpen ? typed : '', category);
  const active = suggestions.indexOf(marked ?? '');

  function search(words: string) {
    setTyped(words);
    setOpen(false);
    onSearch(words.trim());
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
      className="search-field"
      onSubmit={(event) => {
        event.preventDefault();
        search(suggestions[active] ?? typed);
      }}
    >
      <input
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
          setTyped(event.target.value);
          setMarked(undefined);
          setOpen(true);
        }}
        onKeyDown={onKeyDown}
        onBlur={() => setOpen(false)}
      />
      {typed && (
        <Button kind="round" aria-label={t.browse.clearSearch} onPress={() => search('')}>
          <Icon name="close" />
        </Button>
      )}
      <Button kind="round" type="submit" aria-label={t.browse.search}>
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
