/**
 * A purchase from reservation to payment. The page shows the state of the checkout at the server, so it can be
 * loaded again at any time. A payment that was interrupted continues, because its idempotency key is kept.
 */
import './checkout.css';

import { useIsMutating, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useNavigate, useParams, useSearchParams } from 'react-router';

import { api, bodyOf, keyed, Problem, serverNow } from '../api/client';
import { useMe } from '../api/queries';
import type { Checkout } from '../api/types';
import { isParcelRefusal, noteParcelRefusal, useParcelChecks } from '../shipping/parcel_check';
import { formatCountdown, formatMoney, type Money } from '../texts/format';
import { type Texts, useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { EmailPrompt } from '../ui/email_prompt';
import { Icon } from '../ui/icons';
import { LinePicture } from '../ui/line_picture';
import { notify } from '../ui/notices';
import { Load, Loading, Message, Page } from '../ui/page';
import { ProblemNote, problemText } from '../ui/problem';
import { useDropBoughtLines } from './cart_gone';
import { type PaymentEntry, PaymentForm, stripeKey } from './checkout_card';
import { SecondStep } from './checkout_second_step';
import { keepMethod, methods } from './last_method';
import { OrderTerms, OrderWords } from './order_button';
import { UnknownPayment, usePaymentRequest } from './payment_request';
import { CheckoutSellers } from './seller_kind';
import { TestCards } from './test_cards';
import { Totals } from './totals';
import { deliveryObstacle, Shipping, shippingMutation } from './checkout_shipping';
import { PushSwitch } from '../ui/push';

/** Instead of a method, for a purchase that costs nothing. */
const noPayment = 'none';

/** The buyer's choice, with what the page showed. Another tab can change the checkout. */
interface Consent {
  method: string;
  total: Money;
  address: Checkout['address'];
}

/** States that end by themselves. */
const passing = ['reserving', 'awaiting_payment', 'voiding', 'releasing', 'completing'];
const isPassing = ({ status, payment_id }: Checkout) =>
  passing.includes(status) || (status === 'reserved' && !!payment_id);

/** States that do not change any more. Their message is the heading of the page, and gets the focus. */
const final = ['completing', 'completed', 'expired', 'cancelled'];

const checkoutKey = (id: string) => ['checkout', id];

export default function CheckoutPage() {
  const t = useTexts();
  const { id = '' } = useParams();
  const query = useQuery({
    queryKey: checkoutKey(id),
    queryFn: () => bodyOf(api.GET('/v1/checkouts/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state: { data } }) => !!data && isPassing(data) && (data.is_payment_clearing ? 5000 : 1000),
  });
  const status = query.data?.status ?? '';
  const hasOwnHeading = final.includes(status) || query.data?.is_payment_clearing;
  // On a phone the button that pays is far below the message that follows it.
  useEffect(() => {
    if (hasOwnHeading) scrollTo(0, 0);
  }, [hasOwnHeading]);
  return (
    <Page title={status === 'completed' ? t.checkout.bought : t.checkout.title} ownHeading={hasOwnHeading}>
      <Load query={query} ghost={<Loading shape="block" count={2} />}>
        {(checkout) => (
          <div className="two-columns">
            <Steps key={id} checkout={checkout} />
            <Summary checkout={checkout} />
          </div>
        )}
      </Load>
    </Page>
  );
}

/** Shows the buyer's next steps. */
function Steps({ checkout }: { checkout: Checkout }) {
  const t = useTexts();
  const client = useQueryClient();
  const me = useMe();
  const navigate = useNavigate();
  const params = { path: { id: checkout.id }, header: keyed };
  const show = (next: unknown) => client.setQueryData(checkoutKey(checkout.id), next);
  const reload = () => client.invalidateQueries({ queryKey: checkoutKey(checkout.id) });

  const checks = useParcelChecks(checkout);
  const [isEditing, setEditing] = useState(false);

  const reserve = useAction(async () =>
    show(await bodyOf(api.POST('/v1/checkouts/{id}/reserve', { params, body: {} }))),
  );
  const { run: startReserving } = reserve;
  const isOpen = checkout.status === 'open';
  useEffect(() => {
    if (isOpen) startReserving();
  }, [isOpen, startReserving]);

  /** If the read fails, the payment's own request reports that. */
  async function hasOtherAddress({ address }: Consent) {
    if (!address) return false;
    const now = await bodyOf(api.GET('/v1/checkouts/{id}', { params: { path: params.path } })).catch(() => null);
    return now?.status === 'reserved' && !now.payment_id && JSON.stringify(now.address) !== JSON.stringify(address);
  }
  const pay = usePaymentRequest(checkout.id, async (consent: Consent) => {
    if (await hasOtherAddress(consent)) {
      await client.invalidateQueries();
      notify(t.checkout.addressChanged);
      return;
    }
    const { method: payment_method, total: expected_total } = consent;
    const method = payment_method === noPayment ? {} : { payment_method };
    const complete = (body: typeof method & { expected_total?: Money }) =>
      bodyOf(api.POST('/v1/checkouts/{id}/complete', { params, body }));
    // During an upgrade, a node of the previous version refuses the total.
    const completeWithoutTotal = (error: unknown) => {
      if (error instanceof Problem && error.code === 'unknown_field') return complete(method);
      throw error;
    };
    setTimeout(reload, 1000); // shows that the payment has begun
    try {
      show(await complete({ ...method, expected_total }).catch(completeWithoutTotal));
      if (me) keepMethod(me.id, payment_method);
      void client.invalidateQueries({ queryKey: ['cart'] });
      void client.invalidateQueries({ queryKey: ['orders'] });
    } catch (error) {
      if (isParcelRefusal(error)) return noteParcelRefusal(error as Problem);
      await reload();
      if (!(error instanceof Problem) || error.meta.reason !== 'other_checkout') throw error;
      notify(problemText(t, error));
      await navigate(`/checkouts/${error.meta.checkout_id as string}`);
    }
  });

  const extend = useAction(async () =>
    show(await bodyOf(api.POST('/v1/checkouts/{id}/extend', { params: { path: params.path }, body: {} }))),
  );
  const cancel = useAction(async () => {
    pay.forget();
    show(await bodyOf(api.DELETE('/v1/checkouts/{id}', { params: { path: params.path } })));
  });

  if (checkout.is_payment_clearing) return <Clearing />;
  switch (checkout.status) {
    case 'completed':
    case 'completing':
      return <Bought checkout={checkout} />;
    case 'expired':
      return <Ended checkout={checkout} title={t.checkout.expired} text={t.checkout.expiredText} />;
    case 'cancelled':
      return <Ended checkout={checkout} title={t.checkout.cancelled} text={t.checkout.cancelledText} />;
    case 'awaiting_payment':
    case 'voiding':
      return (
        <Waiting text={t.checkout.waiting}>
          <Button onPress={() => cancel.run()} isPending={cancel.isPending || checkout.status === 'voiding'}>
            {t.checkout.cancel}
          </Button>
        </Waiting>
      );
  }
  const limit = isOpen && isPayableLimit(checkout, reserve.error) ? reserve.error : null;
  if (checkout.status !== 'reserved' && !limit) {
    return isOpen && reserve.error ? (
      <Refused checkout={checkout} error={reserve.error} onRetry={startReserving} />
    ) : (
      <Waiting text={t.checkout.reserving} />
    );
  }
  return (
    <section className="payment">
      {limit ? (
        <ProblemNote>
          <strong>{t.checkout.payUnreserved}</strong>
          {limit.code === 'rate_limited' && <p>{problemText(t, limit)}</p>}
        </ProblemNote>
      ) : (
        <Countdown until={checkout.reservation_expires_at!} onEnd={reload} onExtend={() => extend.run()} />
      )}
      <ProblemNote error={extend.error} />
      {!checkout.payment_id && !pay.repeat && (
        <Shipping checkout={checkout} checks={checks} onChange={show} onEdit={setEditing} />
      )}
      {checkout.payment_id ? (
        <SecondStep id={checkout.payment_id} onChange={reload} />
      ) : pay.repeat ? (
        <UnknownPayment onRepeat={pay.repeat} isPending={pay.isPending} />
      ) : (
        <Payment
          checkout={checkout}
          obstacle={deliveryObstacle(t, checkout, checks, isEditing)}
          isPending={pay.isPending}
          error={pay.error}
          onPay={pay.start}
        />
      )}
      <Button kind="plain" onPress={() => cancel.run()} isPending={cancel.isPending}>
        {t.checkout.cancel}
      </Button>
      <ProblemNote error={cancel.error} />
    </section>
  );
}

/**
 * These limits refuse a reservation but no payment. So a hoarder cannot stop others at the same network address, and a
 * large cart needs only one parcel.
 */
function isPayableLimit({ lines }: Checkout, error: Error | null): error is Problem {
  if (!(error instanceof Problem)) return false;
  if (error.code !== 'too_much_reserved') return error.meta.reason === 'abandoned_checkouts';
  return error.meta.scope === 'network' || lines.reduce((sum, one) => sum + one.quantity, 0) > Number(error.meta.limit);
}

function Waiting({ text, children }: { text: string; children?: React.ReactNode }) {
  return (
    <div className="waiting">
      <p role="status">
        <span className="spinner" />
        {text}
      </p>
      {children}
    </div>
  );
}

function Countdown({ until, onEnd, onExtend }: { until: string; onEnd: () => void; onExtend: () => void }) {
  const t = useTexts();
  const [now, setNow] = useState(serverNow);
  const [isExtended, setExtended] = useState(false);
  const left = new Date(until).getTime() - now;
  const isOver = left <= 0;
  useEffect(() => {
    const timer = setInterval(() => (isOver ? onEnd() : setNow(serverNow())), 1000);
    return () => clearInterval(timer);
  }, [isOver, onEnd]);
  return (
    <div className={`countdown ${left < 60_000 ? 'urgent' : ''}`}>
      <Icon name="clock" />
      <p>
        {t.checkout.reservedFor} <strong role="timer">{formatCountdown(left)}</strong>
      </p>
      {left < 180_000 && !isExtended && (
        <Button
          kind="plain"
          onPress={() => {
            setExtended(true);
            onExtend();
          }}
        >
          {t.checkout.extend}
        </Button>
      )}
      <span className="hidden" role="status">
        {left < 60_000 && t.checkout.lastMinute}
      </span>
    </div>
  );
}

function refusalText(t: Texts, error: Error): string {
  const meta = error instanceof Problem ? error.meta : {};
  if (meta.reason === 'too_many_declines' && !meta.retry_after_ms) return t.checkout.tooManyDeclines;
  if (meta.decline_code === 'debit_too_large') return t.checkout.debitTooLarge;
  if (error instanceof Problem && error.code === 'price_changed' && meta.new)
    return t.checkout.totalChanged({ price: formatMoney(meta.new as Money) });
  if (meta.min) return t.checkout.belowMinimum({ price: formatMoney(meta.min as Money) });
  return problemText(t, error);
}

/** Explains a payment that has failed while no request of this page waited for it. */
function declineText(t: Texts, code: string): string {
  if (code === 'debit_too_large') return t.checkout.debitTooLarge;
  return code === 'authentication_failed' ? t.problems.payment_action_required : t.problems.payment_declined;
}

interface PaymentProps {
  checkout: Checkout;
  /** Says why the buyer cannot pay yet. */
  obstacle?: string;
  isPending: boolean;
  error: Error | null;
  onPay: (consent: Consent) => void;
}

function Payment({ checkout, obstacle, isPending: isPaying, error, onPay }: PaymentProps) {
  const t = useTexts();
  const [method, setMethod] = useState<string>(methods[0]);
  const isReady = useIsMutating(shippingMutation) === 0 && !obstacle;
  const isFree = checkout.totals.total.amount === 0;
  const needsForm = !isFree && !!stripeKey;
  const [entry, setEntry] = useState<PaymentEntry>();
  const readForm = useAction((entered: PaymentEntry) => entered.createToken(checkout.address));
  const isPending = isPaying || readForm.isPending;
  const declined = checkout.decline_code;
  // These refusals start no payment, so the checkout still has the decline of an earlier one.
  const isUntried = error instanceof Problem && (error.status === 429 || error.code === 'price_changed');
  const refusal = declined && !isUntried ? declineText(t, declined) : error && refusalText(t, error);
  function pay() {
    const shown = { total: checkout.totals.total, address: checkout.address };
    if (entry) readForm.run(entry, { onSuccess: (id) => onPay({ method: id, ...shown }) });
    else onPay({ method: isFree ? noPayment : method, ...shown });
  }
  return (
    <>
      {needsForm && <PaymentForm total={checkout.totals.total} onChange={setEntry} />}
      {!isFree && !needsForm && <TestCards value={method} onChange={setMethod} isDisabled={isPending} />}
      {readForm.error && <ProblemNote>{readForm.error.message || t.problems.internal}</ProblemNote>}
      {refusal && !readForm.error && !isPending && (
        <ProblemNote>
          <p>{refusal}</p>
          {checkout.status === 'reserved' && (declined || (error instanceof Problem && error.status === 402)) && (
            <p>{t.checkout.stillReserved}</p>
          )}
        </ProblemNote>
      )}
      <CheckoutSellers checkout={checkout} />
      <OrderTerms sellers={checkout.lines.map(({ seller }) => seller.id)} total={checkout.totals.total} />
      <Button kind="primary" isDisabled={!isReady || (needsForm && !entry)} isPending={isPending} onPress={pay}>
        {isPending ? (
          t.checkout.paying
        ) : isFree ? (
          t.checkout.take
        ) : (
          <OrderWords
            total={checkout.totals.total}
            usual={t.checkout.pay({ price: formatMoney(checkout.totals.total) })}
          />
        )}
      </Button>
      <p className="pay-obstacle quiet" aria-live="polite">
        {obstacle}
      </p>
    </>
  );
}

function Clearing() {
  const t = useTexts();
  return (
    <div role="status">
      <Message icon="clock" title={t.checkout.clearing} text={t.checkout.clearingText} isHeading>
        <Link className="button secondary" to="/">
          {t.actions.browse}
        </Link>
      </Message>
    </div>
  );
}

function Bought({ checkout }: { checkout: Checkout }) {
  const t = useTexts();
  useDropBoughtLines(checkout.status === 'completed' ? checkout.lines : []);
  const [first, ...others] = checkout.order_ids;
  return (
    <div role="status">
      <Message
        icon="check"
        title={t.checkout.thanks}
        text={t.checkout.thanksText({ count: checkout.order_ids.length })}
        isHeading
      >
        {first && (
          <Link className="button primary" to={others.length ? '/orders?role=buyer' : `/orders/${first}`}>
            {t.checkout.toOrders({ count: checkout.order_ids.length })}
          </Link>
        )}
        <Link className="button secondary" to="/">
          {t.actions.browse}
        </Link>
      </Message>
      <EmailPrompt />
      <PushSwitch offer={t.notifications.push.afterPurchase} />
    </div>
  );
}

/** Begins a new checkout of the same listing. Of a cart, the cart itself shows what has to be solved. */
function WayOn({ checkout, quantity, text }: { checkout: Checkout; quantity?: number; text: string }) {
  const t = useTexts();
  const navigate = useNavigate();
  const [address] = useSearchParams();
  const [line] = checkout.lines;
  const again = useAction(async () => {
    const { offer_id, other_offer_ids } = checkout;
    const body = offer_id
      ? { offer_id, other_offer_ids }
      : { listing_id: line!.listing_id, quantity: quantity ?? line!.quantity };
    const next = await bodyOf(api.POST('/v1/checkouts', { params: { header: keyed }, body }));
    navigate(`/checkouts/${next.id}`, { replace: true });
  });
  if (address.get('from') === 'cart') {
    return (
      <Link className="button primary" to="/cart">
        {t.checkout.toCart}
      </Link>
    );
  }
  return (
    <>
      <Button kind="primary" onPress={() => again.run()} isPending={again.isPending}>
        {text}
      </Button>
      <Link className="button secondary" to={`/listings/${line!.listing_id}`}>
        {t.checkout.toListing}
      </Link>
      <ProblemNote error={again.error} />
    </>
  );
}

/** The bank's money may arrive a moment after the buyer, so the page looks for it this often. */
const lateMoneyReadsMax = 15;

function Ended({ checkout, title, text }: { checkout: Checkout; title: string; text: string }) {
  const t = useTexts();
  const id = checkout.dropped_payment_id;
  const { data: payment } = useQuery({
    queryKey: ['dropped payment', id],
    queryFn: () => bodyOf(api.GET('/v1/payments/{id}', { params: { path: { id: id! } } })),
    enabled: !!id,
    refetchInterval: ({ state }) =>
      state.data?.status === 'voided' && state.dataUpdateCount < lateMoneyReadsMax && 2000,
  });
  let explanation = checkout.decline_code ? declineText(t, checkout.decline_code) : text;
  if (payment?.captured.amount) explanation = t.checkout.paidTooLate({ price: formatMoney(payment.captured) });
  return (
    <div role="status">
      <Message icon="clock" title={title} text={explanation} isHeading>
        <WayOn checkout={checkout} text={t.checkout.again} />
      </Message>
    </div>
  );
}

/** The reservation was refused. */
function Refused({ checkout, error, onRetry }: { checkout: Checkout; error: Error; onRetry: () => void }) {
  const t = useTexts();
  const problem = error instanceof Problem ? error : undefined;
  const available = Number(problem?.meta.available ?? 0);
  const price = (problem?.meta.new_buyer_price ?? problem?.meta.new) as
    { amount: number; currency: string } | undefined;
  let text = problemText(t, error);
  let wayOn = <Button onPress={onRetry}>{t.states.tryAgain}</Button>;
  if (problem?.code === 'insufficient_stock') {
    text = available > 0 ? t.cart.onlyLeft({ count: available }) : t.checkout.tooLate;
    wayOn =
      available > 0 ? (
        <WayOn checkout={checkout} quantity={available} text={t.cart.take({ count: available })} />
      ) : (
        <Link className="button primary" to="/">
          {t.actions.browse}
        </Link>
      );
  } else if (problem?.code === 'price_changed' && price) {
    text = t.checkout.newPrice({ price: formatMoney(price) });
    wayOn = <WayOn checkout={checkout} text={t.cart.acceptPrice({ price: formatMoney(price) })} />;
  } else if (problem?.code === 'price_changed') {
    wayOn = <WayOn checkout={checkout} text={t.checkout.again} />;
  } else if (problem && problem.status < 500 && problem.status > 0) {
    wayOn = (
      <Link className="button primary" to="/cart">
        {t.checkout.toCart}
      </Link>
    );
  }
  return (
    <div role="alert">
      <Message icon="warning" title={t.checkout.notReserved} text={text}>
        {wayOn}
      </Message>
    </div>
  );
}

function Summary({ checkout }: { checkout: Checkout }) {
  const t = useTexts();
  return (
    <aside className="summary" aria-label={t.checkout.summary}>
      <ul className="lines">
        {checkout.lines.map((line) => (
          <li key={line.id} className="line">
            <LinePicture id={line.listing_id} />
            <div className="line-text">
              <span>{line.title}</span>
              <span className="quiet">
                {line.quantity > 1 && `${line.quantity} × `}
                {line.seller.display_name}
              </span>
            </div>
            <strong className="line-total">{formatMoney(line.buyer_line_total)}</strong>
          </li>
        ))}
      </ul>
      <Totals
        totals={checkout.totals}
        coupons={checkout.coupons}
        bundles={checkout.bundle_discounts}
        shipping={checkout.shipments.length > 0 ? checkout.totals.shipping : undefined}
      />
    </aside>
  );
}
