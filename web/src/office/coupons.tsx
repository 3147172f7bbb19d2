/** The coupons of the market and of all sellers. Administrators create and disable those of the market. */
import { useState } from 'react';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import { isLifted, useStorefront } from '../market/storefront';
import { formatMoney } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { CouponForm, couponTerms, couponUses } from '../trade/sell_coupons';
import { formatMoment } from '../ui/access';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Icon } from '../ui/icons';
import { ProblemNote } from '../ui/problem';
import { useHasRole } from '../ui/staff_roles';
import { ListPage, PersonLink } from './list_page';
import type { ItemOf } from './list_queries';
import { type Column, Status } from './table';

/** In a cluster, a change may take a second to reach the list. */
function showChange() {
  void reload('desk');
  setTimeout(() => void reload('desk'), 1000);
}

export default function Coupons() {
  const t = useToolTexts();
  const { currency, safeguards } = useStorefront();
  const budget = formatMoney({ amount: safeguards.coupon_budget, currency });
  const mayChange = useHasRole()('administrator');
  const [isCreating, setCreating] = useState(false);
  const [now] = useState(Date.now);
  const disable = useAction(async (code: string) => {
    await bodyOf(api.DELETE('/v1/admin/coupons/{code}', { params: { path: { code } } }));
    showChange();
  });
  const columns: Column<ItemOf<'coupons'>>[] = [
    {
      name: t.coupons.code,
      kind: 'main',
      cell: ({ coupon }) => (
        <>
          <strong>{coupon.code}</strong>
          <small>{couponTerms(t, coupon)}</small>
        </>
      ),
    },
    {
      name: t.lists.paidBy,
      cell: ({ seller }) => (seller ? <PersonLink person={seller} role={t.lists.seller} /> : t.lists.theMarket),
    },
    { name: t.lists.uses, cell: ({ coupon }) => couponUses(t, coupon) },
    { name: t.lists.created, cell: ({ coupon }) => formatMoment(coupon.created_at) },
    {
      name: t.lists.status,
      kind: 'side',
      cell: ({ coupon: { status, expires_at, used, uses_max } }) => {
        if (status !== 'active') return <Status>{t.lists.couponStatuses.disabled}</Status>;
        if (expires_at && Date.parse(expires_at) <= now) return <Status>{t.lists.expired}</Status>;
        if (uses_max && used >= uses_max) return <Status>{t.lists.usedUp}</Status>;
        return <Status tone="good">{t.lists.couponStatuses.active}</Status>;
      },
    },
  ];
  if (mayChange) {
    columns.push({
      name: t.lists.action,
      kind: 'number',
      cell: ({ coupon: { code, status }, seller }) =>
        !seller &&
        status === 'active' && (
          <button type="button" className="list-action" onClick={() => disable.run(code)}>
            {t.coupons.disable} <span className="hidden">{code}</span>
          </button>
        ),
    });
  }
  return (
    <ListPage
      list="coupons"
      title={t.desks.nav.coupons}
      columns={columns}
      keyOf={({ coupon }) => coupon.code}
      searchHint={t.coupons.code}
      statuses={t.lists.couponStatuses}
      marks={t.lists.marks.coupons}
      actions={
        mayChange && (
          <Button kind="primary" aria-expanded={isCreating} onPress={() => setCreating(!isCreating)}>
            <Icon name={isCreating ? 'close' : 'plus'} />
            <span>{t.coupons.new}</span>
          </Button>
        )
      }
    >
      {isCreating && (
        <section className="list-panel" aria-labelledby="new-coupon">
          <h2 id="new-coupon">{t.lists.newCoupon}</h2>
          <p className="quiet">{t.lists.newCouponHint}</p>
          {!isLifted(safeguards.coupon_budget) && <p className="quiet">{t.lists.couponBudget({ amount: budget })}</p>}
          <CouponForm
            currency={currency}
            path="/v1/admin/coupons"
            onCreated={() => {
              setCreating(false);
              showChange();
            }}
          />
        </section>
      )}
      <ProblemNote error={disable.error} />
    </ListPage>
  );
}
