/** The buttons that put a listing on the wishlist, save a search and follow a seller. */
import './wishes.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload, useMe } from '../api/queries';
import type { Criteria } from '../api/types';
import { useTexts } from '../texts/language';
import { useAction } from './action';
import { useAfterSignIn } from './after_sign_in';
import { Button } from './button';
import { Icon } from './icons';
import { notify } from './notices';
import { problemText } from './problem';

export const savedSearchesQuery = {
  queryKey: ['wishes', 'searches'],
  queryFn: () => bodyOf(api.GET('/v1/me/saved-searches')),
};
export const removeSearch = (id: string) =>
  bodyOf(api.DELETE('/v1/me/saved-searches/{id}', { params: { path: { id } } }));
const saveSearch = (body: Criteria) => bodyOf(api.POST('/v1/me/saved-searches', { body }));

/**
 * Returns the properties of a button that makes this change. A visitor signs in first, and the change is then made. It
 * gets `wasOn` as the button showed it when it was pressed.
 */
export function useWishChange(name: string, change: (wasOn: boolean) => Promise<unknown>, isOn = false) {
  const t = useTexts();
  const { run, isPending } = useAction(async (wasOn: boolean) => {
    await change(wasOn).catch((error) => notify(problemText(t, error)));
    await reload('wishes');
  });
  const start = useAfterSignIn<boolean>(name, run);
  return { onPress: () => start(isOn), isPending };
}

export function Heart({ listing }: { listing: { id: string; title: string; seller_id?: string } }) {
  const t = useTexts();
  const me = useMe();
  const ids = useQuery({
    queryKey: ['wishes', 'ids'],
    queryFn: () => bodyOf(api.GET('/v1/me/wishlist-ids')),
    enabled: !!me,
  });
  const isWished = ids.data?.listing_ids.includes(listing.id) ?? false;
  const params = { path: { listing_id: listing.id } };
  const change = (wasWished: boolean) =>
    wasWished
      ? bodyOf(api.DELETE('/v1/me/wishlist/{listing_id}', { params }))
      : bodyOf(api.PUT('/v1/me/wishlist/{listing_id}', { params, body: {} }));
  const toggle = useWishChange(`wish ${listing.id}`, change, isWished);
  if (me && me.id === listing.seller_id) return null;
  return (
    <span className="heart">
      <Button kind="round" aria-label={t.wishes.heart({ title: listing.title })} aria-pressed={isWished} {...toggle}>
        <Icon name="heart" />
      </Button>
    </span>
  );
}

export function SaveSearch({ criteria }: { criteria: Criteria }) {
  const t = useTexts();
  const save = useWishChange('save search', async () => {
    await saveSearch(criteria);
    notify(t.wishes.searchSaved, { to: '/wishlist/searches', text: t.wishes.searches });
  });
  if (Object.values(criteria).every((value) => value === undefined)) return null;
  return (
    <Button {...save}>
      <Icon name="bell" />
      {t.wishes.saveSearch}
    </Button>
  );
}

export function Follow({ seller }: { seller: string }) {
  const t = useTexts();
  const me = useMe();
  const saved = useQuery({ ...savedSearchesQuery, enabled: !!me }).data?.data.find(
    (one) => one.followed?.id === seller,
  );
  const change = (wasOn: boolean) => (wasOn && saved ? removeSearch(saved.id) : saveSearch({ seller_id: seller }));
  const toggle = useWishChange(`follow ${seller}`, change, !!saved);
  if (me?.id === seller) return null;
  return (
    <Button kind={saved ? 'secondary' : 'primary'} {...toggle}>
      {saved ? t.wishes.unfollow : t.wishes.follow}
    </Button>
  );
}

export function WishTabs({ current }: { current: 'things' | 'searches' }) {
  const t = useTexts();
  const tabs = [
    ['things', '/wishlist'],
    ['searches', '/wishlist/searches'],
  ] as const;
  return (
    <nav className="tabs" aria-label={t.wishes.title}>
      {tabs.map(([id, to]) => (
        <Link key={id} to={to} aria-current={id === current ? 'page' : undefined}>
          {t.wishes[id]}
        </Link>
      ))}
    </nav>
  );
}
