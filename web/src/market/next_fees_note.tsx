/** Points a seller to announced fees. Those who began to sell after the announcement have no mail about it. */
import { Link } from 'react-router';

import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { useStorefront } from './storefront';

export function NextFeesNote() {
  const t = useTexts().feeList;
  const { next_fees } = useStorefront();
  if (!next_fees) return null;
  return (
    <p className="form-note">
      <Link to="/fees">{t.change({ day: formatDate(next_fees.starts_at) })}</Link>
    </p>
  );
}
