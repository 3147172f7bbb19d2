import { useId } from 'react';

import { categoryPath } from '../../catalog/addresses';
import { useOwnerTexts } from '../../texts/owner_texts';
import { translate } from '../storefront';
import { useDraft } from './draft';
import { Setting, type SettingProps } from './fields';
import { limits } from './limits';

/** The target of a link. It proposes the market's own pages and its top categories. */
export function LinkField({ value, onChange, ...frame }: SettingProps<string>) {
  const t = useOwnerTexts();
  const { pages, categories } = useDraft().draft;
  const listId = useId();
  const proposals = [
    { path: '/sell/new', name: t.nav.sell },
    ...pages.map(({ id, title }) => ({ path: `/pages/${id}`, name: translate(title) })),
    ...categories.map(({ id, names }) => ({ path: categoryPath(id), name: translate(names) })),
  ];
  return (
    <Setting {...frame}>
      {(control) => (
        <>
          <input
            {...control}
            list={listId}
            inputMode="url"
            autoCapitalize="none"
            autoComplete="off"
            placeholder="https://…"
            maxLength={limits.linkLength}
            value={value}
            onChange={({ target }) => onChange(target.value.trim())}
          />
          <datalist id={listId}>
            {proposals.map(({ path, name }, index) => (
              <option key={index} value={path} label={name} />
            ))}
          </datalist>
        </>
      )}
    </Setting>
  );
}
