/** The words on and above a button that places an order: Directive 2011/83/EU, Articles 6(1) and 8(2). */
import './order_button.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { personQuery } from '../api/queries';
import { useStorefront } from '../market/storefront';
import { formatMoney, type Money } from '../texts/format';
import { useTexts } from '../texts/language';
import { legalQuery, RevisionLinks } from '../ui/legal';

/** The law allows nothing else on the button, not even the price. Without the duty, it has its `usual` words. */
export function OrderWords({ total, usual }: { total: Money; usual: string }) {
  const t = useTexts().contract;
  return useStorefront().duties.seller_kinds.on && total.amount > 0 ? t.order : usual;
}

/** The links open in another tab, so that a typed card number stays. */
export function OrderTerms({ sellers, total }: { sellers: string[]; total?: Money }) {
  const t = useTexts().contract;
  const terms = useQuery(legalQuery).data?.data.filter(({ page }) => page === 'terms') ?? [];
  if (!useStorefront().duties.seller_kinds.on) return null;
  return (
    <p className="order-terms">
      <RevisionLinks pages={terms} target="_blank" />
      {[...new Set(sellers)].map((id) => (
        <InstructionsLink key={id} seller={id} />
      ))}
      {total && total.amount > 0 && <strong>{t.total({ price: formatMoney(total) })}</strong>}
    </p>
  );
}

function InstructionsLink({ seller }: { seller: string }) {
  const t = useTexts().contract;
  const business = useQuery(personQuery(seller)).data?.seller_declaration?.business;
  if (!business) return null;
  return (
    <Link to={`/people/${seller}/withdrawal`} target="_blank">
      {t.instructionsOf({ name: business.name })}
    </Link>
  );
}
