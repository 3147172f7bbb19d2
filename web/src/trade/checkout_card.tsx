/** Stripe's Payment Element. It is a frame of Stripe's site, so card and account numbers never reach the shop. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';

import { useMe } from '../api/queries';
import type { Checkout } from '../api/types';
import type { Money } from '../texts/format';
import { currentLanguage, useTexts } from '../texts/language';
import { Load, Loading } from '../ui/page';

/** The parts of Stripe.js that the shop uses; see https://docs.stripe.com/js. */
declare function Stripe(
  key: string,
  options: { locale: string },
): {
  elements(options: object): Elements;
  createConfirmationToken(from: {
    elements: Elements;
    params: object;
  }): Promise<Refusal & { confirmationToken?: { id: string } }>;
};
interface Elements {
  create(type: 'payment', options: object): { mount(parent: HTMLElement): void; destroy(): void };
  update(options: { amount: number }): void;
  submit(): Promise<Refusal>;
}
interface Refusal {
  error?: { message?: string };
}

const setting = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;

/** The option `stripe.publishable_key`, if it is set. */
export const stripeKey = setting('stripe-key');

/** Like `payment_methods` in gateway/providers/stripe/drivers.hpp. Cards take every currency. */
const currenciesOf: Record<string, string> = {
  ideal: 'EUR',
  bancontact: 'EUR',
  sepa_debit: 'EUR',
  paypal: 'AUD CAD CHF CZK DKK EUR GBP HKD NOK NZD PLN SEK SGD USD',
};

/** The list must equal the one that the server sends with the payment, or Stripe refuses the token. */
function methodsFor(currency: string): string[] {
  const offered = (setting('stripe-methods') ?? 'card').split(',');
  return offered.filter((method) => currenciesOf[method]?.includes(currency) ?? true);
}

export interface PaymentEntry {
  /** Turns the entered method into a token, or fails with a message for the buyer. */
  createToken(address: Checkout['address']): Promise<string>;
}

/** Stripe's fraud checks use the delivery address. */
const shippingOf = (address: Checkout['address']) =>
  address
    ? {
        name: address.name,
        address: {
          line1: address.line1,
          line2: address.line2 ?? undefined,
          city: address.city,
          postal_code: address.postal_code,
          state: address.region ?? undefined,
          country: address.country,
        },
      }
    : undefined;

const loadScript = () =>
  new Promise<true>((resolve, reject) => {
    const script = document.createElement('script');
    script.src = 'https://js.stripe.com/v3/';
    script.onload = () => resolve(true);
    script.onerror = () => {
      script.remove();
      reject(new Error('Stripe.js did not load'));
    };
    document.head.append(script);
  });

export function PaymentForm({ total, onChange }: { total: Money; onChange: (entry?: PaymentEntry) => void }) {
  const t = useTexts();
  const locale = currentLanguage();
  const email = useMe()?.email;
  const { amount, currency } = total;
  const [firstAmount] = useState(amount);
  const [elements, setElements] = useState<Elements>();
  const box = useRef<HTMLDivElement>(null);
  const script = useQuery({ queryKey: ['stripe'], queryFn: () => 'Stripe' in window || loadScript() });
  useEffect(() => {
    if (!script.data || !email) return;
    const stripe = Stripe(stripeKey!, { locale });
    const made = stripe.elements({
      mode: 'payment',
      amount: firstAmount,
      currency: currency.toLowerCase(),
      paymentMethodTypes: methodsFor(currency),
      // A manual capture would hide the methods that capture at once. The server sets it for cards alone.
      captureMethod: 'automatic',
    });
    const form = made.create('payment', { defaultValues: { billingDetails: { email } }, wallets: { link: 'never' } });
    form.mount(box.current!);
    setElements(made);
    onChange({
      async createToken(address) {
        const submitted = await made.submit();
        if (submitted.error) throw new Error(submitted.error.message);
        const billing_details = { email, name: address?.name };
        const params = { payment_method_data: { billing_details }, shipping: shippingOf(address) };
        const { confirmationToken, error } = await stripe.createConfirmationToken({ elements: made, params });
        if (!confirmationToken) throw new Error(error?.message);
        return confirmationToken.id;
      },
    });
    return () => {
      onChange(undefined);
      form.destroy();
    };
  }, [script.data, locale, email, firstAmount, currency, onChange]);
  // A wallet shows this amount, which changes with the shipping method.
  useEffect(() => {
    elements?.update({ amount });
  }, [elements, amount]);
  return (
    <div className="methods" role="group" aria-label={t.checkout.payWith}>
      <span className="react-aria-Label">{t.checkout.payWith}</span>
      <Load query={script} ghost={<Loading count={1} />}>
        {() => <div ref={box} className="card-form" />}
      </Load>
    </div>
  );
}
