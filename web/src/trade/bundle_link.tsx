/** A seller's discounts by the number of items, and the link that advertises them. */
import './bundle_link.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { components } from '../api/schema';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';

export type Tier = components['schemas']['bundle_discount_tier'];

export const discountsQuery = (id: string) => ({
  queryKey: ['bundle discounts', id],
  queryFn: async () => (await bodyOf(api.GET('/v1/users/{id}/bundle-discounts', { params: { path: { id } } }))).tiers,
});

export const percentFor = (tiers: Tier[], pieces: number) =>
  tiers.filter(({ items_min }) => items_min <= pieces).at(-1)?.percent_off ?? 0;

export const nextTier = (tiers: Tier[], pieces: number) => tiers.find(({ items_min }) => items_min > pieces);

export const bundlePath = (seller: string, listings: string[]) =>
  `/people/${seller}/bundle${listings.length ? `?with=${listings.join()}` : ''}`;

/** The server writes it without the discounts (gateway/pages/page_parts.cpp), so they must not change its height. */
export function BundleLink({ seller, listing }: { seller: string; listing?: string }) {
  const t = useTexts().bundles;
  const tiers = useQuery(discountsQuery(seller)).data ?? [];
  const best = tiers.at(-1);
  return (
    <Link className={`buying-note ${best ? 'saves' : ''}`} to={bundlePath(seller, listing ? [listing] : [])}>
      <Icon name="tag" />
      <span>
        <strong>{best ? t.saveUpTo({ percent: best.percent_off }) : t.title}</strong>
        <span className="quiet">
          {tiers.map((one) => t.tier({ percent: one.percent_off, count: one.items_min })).join(' · ') || t.oneParcel}
        </span>
      </span>
      <Icon name="forward" />
    </Link>
  );
}
