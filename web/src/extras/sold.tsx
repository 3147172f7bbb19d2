/** The extras that sellers have paid for, which the owner can refund. */
import '../ui/account.css';

import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { Confirmation } from '../market/owner/confirmation';
import { Panel } from '../market/owner/owner_page';
import { formatMoney } from '../texts/format';
import { useOwnerTexts } from '../texts/owner_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { ProblemNote } from '../ui/problem';
import { Rows, usePages } from '../ui/rows';
import { type Extra, extraFacts, extraName } from './names';

export function SoldExtras() {
  const all = useOwnerTexts();
  const t = all.extrasSettings;
  const [chosen, setChosen] = useState<Extra>();
  const query = usePages(['sold extras'], (cursor) =>
    bodyOf(api.GET('/v1/admin/extras', { params: { query: { cursor } } })),
  );
  const refund = useAction(async (id: string) => {
    await bodyOf(api.POST('/v1/admin/extras/{id}/refund', { params: { path: { id } } }));
    await query.refetch();
    setChosen(undefined);
  });
  return (
    <Panel title={t.sold}>
      <Rows query={query} none={t.none}>
        {(extra) => (
          <li key={extra.id} className="row extra-sold">
            <span className="row-text">
              <Link to={extra.listing_id ? `/listings/${extra.listing_id}` : `/people/${extra.seller_id}`}>
                {extraName(all, extra)}
              </Link>
              <span className="quiet">{extraFacts(all, extra)}</span>
            </span>
            {extra.status === 'granted' && <Button onPress={() => setChosen(extra)}>{t.refund}</Button>}
          </li>
        )}
      </Rows>
      {chosen && (
        <Confirmation
          title={extraName(all, chosen)}
          confirm={t.refund}
          isPending={refund.isPending}
          onConfirm={() => refund.run(chosen.id)}
          onCancel={() => setChosen(undefined)}
        >
          <p>{t.refundText({ amount: formatMoney(chosen.price) })}</p>
          <ProblemNote error={refund.error} />
        </Confirmation>
      )}
    </Panel>
  );
}
