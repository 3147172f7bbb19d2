/** One label or parcel for support, with its trouble. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';

import { api, bodyOf } from '../../api/client';
import { queryClient } from '../../api/queries';
import { formatMoney } from '../../texts/format';
import { useToolTexts } from '../../texts/tool_texts';
import { Fact } from '../../trade/order_facts';
import { ActionButton } from '../../ui/action_button';
import { Load } from '../../ui/page';
import { watched } from './queries';
import { Subject } from './subject';
import { TaskPage } from './task_page';

export default function StaffShipment() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const params = { path: { id } };
  const query = useQuery({
    queryKey: ['desk', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/shipments/{id}', { params })),
    ...watched,
  });
  async function dismiss() {
    await bodyOf(api.POST('/v1/admin/shipments/{id}/dismiss', { params, body: {} }));
    await queryClient.invalidateQueries({ queryKey: ['desk'] });
  }
  return (
    <TaskPage title={t.desks.kinds.shp}>
      <Load query={query}>
        {({ order_id, carrier, tracking_number, cost, trouble, failure_detail }) => (
          <>
            <dl className="summary totals">
              <Fact name={t.orders.order}>
                <Subject id={order_id} isBare />
              </Fact>
              <Fact name={t.orders.carrier}>{carrier}</Fact>
              <Fact name={t.orders.trackingNumber}>{tracking_number}</Fact>
              <Fact name={t.shipping.postage}>{cost && formatMoney(cost)}</Fact>
            </dl>
            <section className="next-step">
              <p role="status">{trouble ? t.desks.shipment.troubles[trouble] : t.desks.shipment.fine}</p>
              {trouble && failure_detail && <q lang="en">{failure_detail}</q>}
              <div className="buttons">
                {trouble && <ActionButton action={dismiss}>{t.desks.shipment.dismiss}</ActionButton>}
              </div>
            </section>
          </>
        )}
      </Load>
    </TaskPage>
  );
}
