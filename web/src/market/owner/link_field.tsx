import { useContext, useId } from 'react';

import { categoryPath } from '../../catalog/addresses';
import { useOwnerTexts } from '../../texts/owner_texts';
import { HasRoute } from '../../ui/has_route';
import { translate } from '../storefront';
import { useDraft } from './draft';
import { categoryChoices } from './fees/choices';
import { Setting, type SettingProps } from './fields';
import { limits } from './limits';
import { LocalProblem } from './local_problem';

/** Returns true for a path at which the shop has no page. `known` has the paths of own pages and categories. */
function leadsNowhere(link: string, known: string[], hasRoute: (path: string) => boolean): boolean {
  if (!link.startsWith('/')) return false;
  const path = link.replace(/[?#].*/, '');
  if (/^\/(pages|categories)\//.test(path)) return !known.includes(path);
  return !hasRoute(path);
}

/** The target of a link. It proposes the pages of the shop, and warns of a path that it lacks. */
export function LinkField({ value, onChange, ...frame }: SettingProps<string>) {
  const t = useOwnerTexts();
  const { pages, categories } = useDraft().draft;
  const listId = useId();
  const hasRoute = useContext(HasRoute);
  const proposals = [
    { path: '/?all', name: t.owner.links.allListings },
    { path: '/sell/new', name: t.nav.sell },
    ...pages.map(({ id, title }) => ({ path: `/pages/${id}`, name: translate(title) })),
    ...categoryChoices(categories, null).map(({ id, name }) => ({ path: categoryPath(id), name })),
  ];
  const isDead = leadsNowhere(
    value,
    proposals.map(({ path }) => path),
    hasRoute,
  );
  return (
    <LocalProblem pointer={frame.pointer} text={isDead ? t.owner.links.nowhere : undefined}>
      <Setting {...frame}>
        {(control) => (
          <>
            <input
              {...control}
              list={listId}
              inputMode="url"
              autoCapitalize="none"
              autoComplete="off"
              placeholder={t.owner.links.placeholder}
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
    </LocalProblem>
  );
}
