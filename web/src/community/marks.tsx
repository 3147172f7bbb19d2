/** Marks and warnings that come from the market. Each has a shape and a colour that a name or a message cannot have. */
import './marks.css';

import { useQuery } from '@tanstack/react-query';

import { serverNow } from '../api/client';
import { personQuery } from '../api/queries';
import type { DangerSign } from '../api/types';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';

const weekMs = 7 * 86_400_000;
const worstFirst: DangerSign[] = ['outside_payment', 'qr_code', 'link', 'contact_request', 'contact_data'];

export function OfficialMark({ of }: { of: 'market' | 'staff' }) {
  const t = useTexts().safety;
  return (
    <span className="mark official">
      <Icon name="shield" />
      {t[of]}
    </span>
  );
}

/** Marks staff and newcomers. gateway/pages/seller_parts.cpp writes the same markup. */
export function PersonMark({ id }: { id: string }) {
  const t = useTexts().safety;
  const person = useQuery({ ...personQuery(id), staleTime: 300_000 }).data;
  if (person?.is_staff) return <OfficialMark of="staff" />;
  if (!person?.is_newcomer) return null;
  return (
    <span className="mark">{serverNow() - Date.parse(person.created_at) < weekMs ? t.newThisWeek : t.newcomer}</span>
  );
}

/** Shows one sentence, for the most dangerous of the signs. */
export function DangerNote({ signs }: { signs: DangerSign[] | null }) {
  const t = useTexts().safety;
  const worst = worstFirst.find((sign) => signs?.includes(sign));
  if (!worst) return null;
  return (
    <div className="danger-note" role="note" aria-label={t.warning}>
      <Icon name="warning" />
      {t.warnings[worst]}
    </div>
  );
}
