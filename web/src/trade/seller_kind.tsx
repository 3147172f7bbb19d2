/** Shows whether a seller is private or a business. gateway/pages/seller_parts.cpp writes the same markup. */
import './bundle_link.css';
import './seller_kind.css';

import { useQuery } from '@tanstack/react-query';
import { useLocation } from 'react-router';

import { api, bodyOf } from '../api/client';
import { personQuery } from '../api/queries';
import type { components } from '../api/schema';
import type { Checkout, Listing, Order } from '../api/types';
import { useStorefront } from '../market/storefront';
import { countryName } from '../texts/format';
import { useTexts } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { Icon } from '../ui/icons';

export type Declaration = components['schemas']['user_seller_declaration'];
export type SellerKind = Declaration['kind'];
type Business = NonNullable<Declaration['business']>;

export const safetyParts = ['manufacturer', 'responsible_person', 'product_identifier', 'warnings'] as const;

/** Returns null if the seller has declared nothing, and undefined while it is loaded or the market does not ask. */
export function useDeclaration(seller: string | undefined): Declaration | null | undefined {
  const isAsked = useStorefront().duties.seller_kinds.on && !!seller;
  const { data } = useQuery({ ...personQuery(seller ?? ''), enabled: isAsked });
  return isAsked ? data?.seller_declaration : undefined;
}

interface KindNoteProps {
  kind: SellerKind | undefined;
  /** Absent where nothing can be ordered. */
  days?: number;
  name?: string;
}

function KindNote({ kind, days, name }: KindNoteProps) {
  const t = useTexts().sellers;
  const title = t.kinds[kind ?? 'unknown'];
  const returns = kind && days ? ` ${t.returns[kind]({ days })}` : '';
  return (
    <p className="buying-note seller-note">
      <Icon name={kind === 'business' ? 'home' : 'account'} />
      <span>
        <strong>{name ? `${title}: ${name}` : title}</strong>
        <span className="quiet">{t.rights[kind ?? 'unknown'] + returns}</span>
      </span>
    </p>
  );
}

/** The seller's present kind, with the market's present terms. */
export function SellerNote({ seller, hasReturns = true }: { seller: string; hasReturns?: boolean }) {
  const { withdrawal_days, private_return_days } = useStorefront().duties.seller_kinds;
  const declared = useDeclaration(seller);
  if (declared === undefined) return null;
  const days = declared?.kind === 'business' ? withdrawal_days : private_return_days;
  return <KindNote kind={declared?.kind} days={hasReturns ? days : undefined} />;
}

/** The terms that the checkout has kept, and that its orders will have. */
export function CheckoutSellers({ checkout: { lines, seller_terms } }: { checkout: Checkout }) {
  const isAsked = useStorefront().duties.seller_kinds.on;
  const names = new Map(lines.map(({ seller }) => [seller.id, seller.display_name]));
  return [...names].map(([id, name]) => {
    const terms = seller_terms.find(({ seller_id }) => seller_id === id);
    return (terms ?? isAsked) && <KindNote key={id} kind={terms?.kind} days={terms?.return_days} name={name} />;
  });
}

function LegalFacts({ title, facts }: { title: string; facts: [name: string, value: string | null | undefined][] }) {
  const filled = facts.filter(([, value]) => value);
  if (filled.length === 0) return null;
  return (
    <section className="legal-facts">
      <h2>{title}</h2>
      <dl>
        {filled.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

const asLines = (...lines: (string | null | undefined)[]) => lines.filter(Boolean).join('\n');

function BusinessFacts({ business }: { business: Business | null | undefined }) {
  const t = useTexts().sellers;
  if (!business) return null;
  const { name, line1, line2, postal_code, city, region } = business;
  const country = countryName(business.country);
  return (
    <LegalFacts
      title={t.business}
      facts={[
        [t.address, asLines(name, line1, line2, `${postal_code} ${city}`.trim(), region, country)],
        [t.contact, asLines(business.email, business.phone)],
        [t.registration, business.registration],
        [t.vatNumber, business.vat_number],
      ]}
    />
  );
}

export function SellerBusiness({ seller }: { seller: string }) {
  return <BusinessFacts business={useDeclaration(seller)?.business} />;
}

export function ProductSafety({ listing: { product_safety } }: { listing: Listing }) {
  const t = useTexts().sellers.safety;
  return <LegalFacts title={t.title} facts={safetyParts.map((part) => [t[part], product_safety?.[part]])} />;
}

/** For staff, whom the buyer's sentences do not address. */
function KindAndPeriod({ kind, days }: { kind: SellerKind; days: number }) {
  const t = useToolTexts();
  return (
    <p>
      <strong>{t.sellers.kinds[kind]}</strong> <span className="quiet">· {t.declaration.periods[kind]({ days })}</span>
    </p>
  );
}

/** The seller of an order as at the time of the purchase. */
export function OrderSeller({ order: { id, seller_terms, status } }: { order: Order }) {
  const isForStaff = useLocation().pathname.startsWith('/staff/');
  const Kind = isForStaff ? KindAndPeriod : KindNote;
  const base = isForStaff ? '/v1/admin/orders' : '/v1/orders';
  const { data } = useQuery({
    queryKey: ['sold by', id],
    queryFn: () => bodyOf(api.GET(`${base}/{id}/seller`, { params: { path: { id } } })),
    enabled: seller_terms?.kind === 'business',
    staleTime: Infinity,
  });
  if (!seller_terms) return null;
  const hasNoReturn = !isForStaff && (status === 'completed' || status === 'closed');
  return (
    <div className="seller-kind">
      <Kind kind={seller_terms.kind} days={hasNoReturn ? 0 : seller_terms.return_days} />
      <BusinessFacts business={data?.business} />
    </div>
  );
}
