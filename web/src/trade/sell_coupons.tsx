/** The seller's coupons, and a form for a new one. */
import '../ui/account.css';

import { api, bodyOf, Problem } from '../api/client';
import { reloadAccountData } from '../api/queries';
import type { Coupon, CouponPage } from '../api/types';
import { useStorefront } from '../market/storefront';
import { endOfDay, formatDate, formatMoney, parseDecimal } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { moneyIn } from '../ui/forms/money_field';
import { More } from '../ui/more';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { usePages } from '../ui/rows';
import { Select } from '../ui/forms/select';
import { WholeNumberField } from '../ui/forms/whole_number_field';

export default function SellCoupons() {
  const t = useTexts();
  const { currency } = useStorefront();
  const query = usePages(['coupons'], (cursor): Promise<CouponPage> =>
    bodyOf(api.GET('/v1/me/seller/coupons', { params: { query: { cursor } } })),
  );
  return (
    <Page title={t.coupons.title} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <p className="quiet">{t.coupons.text}</p>
      <Load query={query}>
        {(coupons) => (
          <ul className="rows">
            {coupons.map((coupon) => (
              <CouponRow key={coupon.code} coupon={coupon} />
            ))}
          </ul>
        )}
      </Load>
      <More query={query} />
      <section aria-labelledby="new-coupon">
        <h2 id="new-coupon">{t.coupons.new}</h2>
        <CouponForm currency={currency} path="/v1/me/seller/coupons" onCreated={() => reloadAccountData('coupons')} />
      </section>
    </Page>
  );
}

export function couponTerms(t: Texts, { amount_off, percent_off, minimum_spend, expires_at }: Coupon) {
  const facts = [
    t.coupons.off({ amount: amount_off ? formatMoney(amount_off) : `${percent_off} %` }),
    minimum_spend && t.coupons.from({ amount: formatMoney(minimum_spend) }),
    expires_at && t.coupons.until({ day: formatDate(expires_at) }),
  ];
  return facts.filter(Boolean).join(' · ');
}

export const couponUses = (t: Texts, { used, uses_max }: Coupon) =>
  uses_max ? t.coupons.usedOf({ count: used, max: uses_max }) : t.coupons.used({ count: used });

function CouponRow({ coupon }: { coupon: Coupon }) {
  const t = useTexts();
  const { code } = coupon;
  const disable = useAction(async () => {
    await bodyOf(api.DELETE('/v1/me/seller/coupons/{code}', { params: { path: { code } } }));
    reloadAccountData('coupons');
  });
  return (
    <li>
      <div className="row">
        <span className="row-text">
          <strong>{code}</strong>
          <span className="quiet">
            {couponTerms(t, coupon)} · {couponUses(t, coupon)}
          </span>
        </span>
        {coupon.status === 'active' ? (
          <Button kind="plain" onPress={() => disable.run()} isPending={disable.isPending}>
            {t.coupons.disable} <span className="hidden">{code}</span>
          </Button>
        ) : (
          <span className="quiet">{t.coupons.disabled}</span>
        )}
      </div>
      <ProblemNote error={disable.error} />
    </li>
  );
}

interface CouponFormProps {
  currency: string;
  path: '/v1/me/seller/coupons' | '/v1/admin/coupons';
  onCreated: () => void;
}

export function CouponForm({ currency, path, onCreated }: CouponFormProps) {
  const t = useTexts();
  async function create(values: Record<string, string>) {
    const count = (field: string) => (values[field] ? Number(values[field]) : undefined);
    const body = {
      code: values.code!.trim(),
      ...(values.unit === '%'
        ? { percent_off: parseDecimal(values.discount!.replace(/%\s*$/, ''), 0) ?? 0 }
        : { amount_off: moneyIn(values, 'discount', currency) }),
      minimum_spend: values.minimum_spend ? moneyIn(values, 'minimum_spend', currency) : undefined,
      uses_max: count('uses_max'),
      uses_per_person_max: count('uses_per_person_max'),
      expires_at: endOfDay(values.expires_at),
    };
    await bodyOf(api.POST(path, { body })).catch((error: Problem) => {
      for (const one of error.errors) if (one.pointer.includes('_off')) one.pointer = '/discount';
      throw error.code === 'already_exists' ? new Problem(409, 'coupon_taken') : error;
    });
    onCreated();
    notify(t.sell.saved);
  }
  return (
    <Form submit={t.coupons.create} onSubmit={create} resets>
      <Field
        name="code"
        label={t.coupons.code}
        hint={t.coupons.codeHint}
        autoComplete="off"
        minLength={3}
        maxLength={32}
        isRequired
      />
      <div className="side-by-side">
        <Field name="discount" label={t.coupons.discount} inputMode="decimal" isRequired />
        <Select
          name="unit"
          label={t.coupons.unit}
          choices={['%', currency].map((id) => ({ id, name: id }))}
          defaultValue="%"
        />
      </div>
      <div className="side-by-side">
        <WholeNumberField name="uses_max" label={t.coupons.usesMax} placeholder={t.coupons.noLimit} />
        <WholeNumberField
          name="uses_per_person_max"
          label={t.coupons.perPerson}
          placeholder={t.coupons.noLimit}
          defaultValue="1"
        />
      </div>
      <div className="side-by-side">
        <Field name="minimum_spend" label={t.coupons.minimum} placeholder={t.coupons.noLimit} inputMode="decimal" />
        <Field name="expires_at" type="date" label={t.coupons.lastDay} />
      </div>
    </Form>
  );
}
