/** The items of an order as they were sold, whatever has become of their listings. */
import './order.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useLocation } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Dispute, Order } from '../api/types';
import { filledFields, formatValue } from '../catalog/fields';
import { translate } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useTexts } from '../texts/language';
import { Icon } from '../ui/icons';
import { LinePicture } from '../ui/line_picture';
import { Picture } from '../ui/listing';
import { Fact, pricesOf } from './order_facts';
import { PrivatePhotos } from './order_photos';

/** The items never change, so their key does not start with `orders`. */
function useSoldItem(id: string, lineId: string) {
  const base = useLocation().pathname.startsWith('/staff/') ? '/v1/admin/orders' : '/v1/orders';
  const { data, isError } = useQuery({
    queryKey: ['sold items', id, base],
    queryFn: () => bodyOf(api.GET(`${base}/{id}/items`, { params: { path: { id } } })),
    staleTime: Infinity,
  });
  const item = data?.data.find((one) => one.line_id === lineId);
  return {
    item: item && { ...item, pictures: item.pictures.map((path) => path.replace('/v1/orders', base)) },
    isError,
  };
}

export function SoldPicture({ order, line }: { order: Order; line: Order['lines'][number] }) {
  const { item, isError } = useSoldItem(order.id, line.id);
  const [hasFailed, setFailed] = useState(false);
  const [cover] = item?.pictures ?? [];
  if (isError) return <LinePicture id={line.listing_id} />;
  if (!cover || hasFailed) return <Picture category={item?.category ?? 'other'} id={line.listing_id} />;
  return (
    <span className="picture">
      <img className="photo" src={`${cover}?width=160`} alt="" loading="lazy" onError={() => setFailed(true)} />
    </span>
  );
}

interface OrderLinesProps {
  order: Order;
  isSeller: boolean;
  isOpen?: boolean;
  /** Its lines are marked, instead of those of the order's open return or dispute. */
  dispute?: Dispute;
}

export function OrderLines({ order, isSeller, isOpen, dispute }: OrderLinesProps) {
  const t = useTexts();
  function markOf(line: Order['lines'][number]) {
    if (!dispute && order.status.startsWith('return'))
      return line.return_quantity > 0 && t.orders.marks.returned({ count: line.return_quantity });
    const count = dispute ? dispute.lines?.find((one) => one.line_id === line.id)?.quantity : line.disputed_quantity;
    return !!count && t.orders.marks.disputed({ count });
  }
  return (
    <ul className="lines">
      {order.lines.map((line) => (
        <li key={line.id} className="line">
          <SoldPicture order={order} line={line} />
          <div className="line-text">
            <strong>{line.title}</strong>
            {line.sku && <span className="quiet">{t.orders.sku({ sku: line.sku })}</span>}
            {markOf(line) && <mark className="line-mark">{markOf(line)}</mark>}
            <span className="quiet">
              {line.quantity} × {formatMoney(pricesOf(line, isSeller).each)}
              {line.refunded_quantity > 0 && ` · ${t.orders.refundedCount({ count: line.refunded_quantity })}`}
            </span>
          </div>
          <strong className="line-total">{formatMoney(pricesOf(line, isSeller).total)}</strong>
          {!order.is_imported && <AsSold order={order} line={line} isOpen={isOpen} />}
        </li>
      ))}
    </ul>
  );
}

function AsSold({ order, line, isOpen }: { order: Order; line: Order['lines'][number]; isOpen?: boolean }) {
  const t = useTexts();
  const { item } = useSoldItem(order.id, line.id);
  return (
    <details className="as-sold" open={isOpen}>
      <summary>
        {t.orders.asSold}
        <Icon name="down" />
      </summary>
      <div>
        {item && (
          <>
            <PrivatePhotos paths={item.pictures} />
            <dl>
              <Fact name={t.listing.condition}>{t.conditions[item.condition]}</Fact>
              {filledFields(item).map(({ field, value }) => (
                <Fact key={field.id} name={translate(field.names)}>
                  {formatValue(field, value)}
                </Fact>
              ))}
            </dl>
            {item.description && <p className="order-text">{item.description}</p>}
          </>
        )}
        <p className="quiet">
          {item && `${t.orders.asSoldHint} `}
          <Link to={`/listings/${line.listing_id}`}>{t.orders.listingToday}</Link>
        </p>
      </div>
    </details>
  );
}
