/** The disputes that wait for a decision, the most urgent first. */
import './desks.css';

import { Link } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { formatMoney } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { headingOf } from '../../trade/dispute_texts';
import { Message } from '../../ui/page';
import { Rows, usePages } from '../../ui/rows';
import { StaffPage } from '../../ui/staff';
import { DisputeBadges } from './dispute_badges';
import { watched } from './queries';

export default function DisputeDesk() {
  const texts = useToolTexts();
  const t = texts.desks.disputes;
  const disputes = usePages(
    ['desk', 'disputes'],
    (cursor) => bodyOf(api.GET('/v1/admin/disputes', { params: { query: { cursor } } })),
    watched,
  );
  return (
    <StaffPage title={texts.desks.nav.disputes}>
      <p className="desk-introduction">
        {t.introduction} <Link to="/staff/orders?status=disputed">{t.allOrders}</Link>
      </p>
      <Rows query={disputes} none={<Message icon="check" title={t.none} />}>
        {(dispute) => (
          <li key={dispute.id}>
            <Link className="row desk-dispute-row" to={`/staff/disputes/${dispute.id}`}>
              <span className="row-text">
                <strong>{headingOf(texts, dispute)}</strong>
                <span className="quiet">
                  {t.between({ buyer: dispute.buyer.display_name, seller: dispute.seller.display_name })} ·{' '}
                  {formatMoney(dispute.amount)}
                </span>
              </span>
              <span className="desk-badges">
                <DisputeBadges dispute={dispute} />
              </span>
            </Link>
          </li>
        )}
      </Rows>
    </StaffPage>
  );
}
