/** The cart, grouped by seller. What prevents the purchase is shown at its line, with a button that solves it. */
import './cart.css';

import { Link, useNavigate } from 'react-router';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { queryClient, reload, showCart, useCart, useMe } from '../api/queries';
import type { Cart, CartLine, CartProblem } from '../api/types';
import { formatMoney, type Money } from '../texts/format';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { LinePicture } from '../ui/line_picture';
import { Load, Message, Page } from '../ui/page';
import { ProblemNote, saleRefusalText } from '../ui/problem';
import { Stepper } from '../ui/forms/stepper';
import { NextDiscount, SellerDelivery, useCartDelivery } from './cart_delivery';
import { GoneReason, useDropBoughtLines } from './cart_gone';
import { SellerNote } from './seller_kind';
import { Totals } from './totals';

export default function CartPage() {
  const t = useTexts();
  useDropBoughtLines();
  return (
    <Page title={t.cart.title}>
      <Load query={useCart()}>
        {(cart) => (
          <>
            {cart?.lines.length ? <FilledCart cart={cart} /> : <EmptyCart />}
            {!!cart?.saved_for_later.length && (
              <section className="cart-saved" aria-labelledby="saved">
                <h2 id="saved">{t.cart.saved}</h2>
                <ul className="lines">
                  {cart.saved_for_later.map((line) => (
                    <Line key={line.id} cart={cart} line={line} isSaved />
                  ))}
                </ul>
              </section>
            )}
          </>
        )}
      </Load>
    </Page>
  );
}

function EmptyCart() {
  const t = useTexts();
  return (
    <Message icon="cart" title={t.cart.empty} text={t.cart.emptyText}>
      <Link className="button primary" to="/">
        {t.actions.browse}
      </Link>
    </Message>
  );
}

function FilledCart({ cart }: { cart: Cart }) {
  const t = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  const sellers = [...new Map(cart.lines.map((line) => [line.seller_id, line.seller])).entries()];
  const { data: delivery, quote } = useCartDelivery(cart) ?? {};
  const hasWay = quote?.sellers.some(({ ways }) => ways.options.length > 0);
  const checkOut = useAction(async () => {
    if (!me) return navigate('/sign-in?next=/cart');
    const started = api.POST('/v1/checkouts', { params: { header: keyed }, body: { cart_id: cart.id } });
    const checkout = await bodyOf(started).catch(async (error: unknown) => {
      if (!(error instanceof Problem) || error.status < 400 || error.status >= 500) throw error;
      await reload('cart');
      if (!queryClient.getQueryData<Cart>(['cart'])?.problems.length) throw error;
    });
    if (!checkout) return; // the lines show what has changed
    navigate(`/checkouts/${checkout.id}?from=cart`);
  });
  return (
    <div className="two-columns">
      <div>
        {sellers.map(([id, { display_name: name }]) => {
          const lines = cart.lines.filter((line) => line.seller_id === id);
          const ways = [...(quote?.sellers ?? []), ...(delivery ?? [])].find(({ seller_id }) => seller_id === id)?.ways;
          return (
            <section key={id} className="cart-seller" aria-label={t.cart.from({ name })}>
              <h2>
                <Link to={`/people/${id}`}>{name}</Link>
              </h2>
              <SellerNote seller={id} />
              <ul className="lines">
                {lines.map((line) => (
                  <Line key={line.id} cart={cart} line={line} />
                ))}
              </ul>
              {ways && <SellerDelivery lines={lines} ways={ways} name={name} />}
              <NextDiscount seller={id} lines={lines} />
            </section>
          );
        })}
      </div>
      <aside className="summary">
        <Totals
          totals={quote?.totals ?? cart.totals}
          coupons={cart.coupons}
          bundles={cart.bundle_discounts}
          shipping={hasWay ? quote?.totals.shipping : undefined}
        />
        <p className="quiet">{quote ? t.quote.inCart[quote.delivery] : t.quote.missing}</p>
        {cart.problems.length > 0 && <p className="quiet">{t.cart.solveFirst({ count: cart.problems.length })}</p>}
        <Button
          kind="primary"
          isDisabled={cart.problems.length > 0}
          isPending={checkOut.isPending}
          onPress={() => checkOut.run()}
        >
          {me ? t.cart.checkOut : t.listing.signInToBuy}
        </Button>
        <ProblemNote error={checkOut.error} />
        {cart.allowed_actions.includes('add_coupon') && <Coupons cart={cart} />}
      </aside>
    </div>
  );
}

function Coupons({ cart }: { cart: Cart }) {
  const t = useTexts();
  const path = '/v1/carts/{id}/coupons/{code}';
  const paramsOf = (code: string) => ({ path: { id: cart.id, code } });
  const remove = useAction(async (code: string) =>
    showCart(await bodyOf(api.DELETE(path, { params: paramsOf(code) }))),
  );
  const add = ({ code = '' }) =>
    bodyOf(api.POST(path, { params: paramsOf(code.trim()), body: {} })).then(showCart, (error: Problem) => {
      throw error.code === 'not_found' ? new Problem(404, 'unknown_coupon') : error;
    });
  return (
    <>
      <Form submit={t.coupons.apply} onSubmit={add} isSecondary resets>
        <Field name="code" label={t.coupons.code} autoComplete="off" maxLength={32} isRequired />
      </Form>
      {cart.coupons.map(({ code, amount }) => (
        <div key={code} className="buttons">
          <span className="row-text">
            <strong>{code}</strong>
            {amount.amount === 0 && <span className="quiet">{t.coupons.reasons.not_applicable}</span>}
          </span>
          <Button kind="plain" aria-label={t.cart.removeNamed({ title: code })} onPress={() => remove.run(code)}>
            {t.actions.remove}
          </Button>
        </div>
      ))}
      <ProblemNote error={remove.error} />
    </>
  );
}

function Line({ cart, line, isSaved }: { cart: Cart; line: CartLine; isSaved?: boolean }) {
  const t = useTexts();
  const params = { path: { id: cart.id, line_id: line.id } };
  const change = useAction(async (body: { quantity?: number; unit_price?: Money }) =>
    showCart(await bodyOf(api.PATCH('/v1/carts/{id}/items/{line_id}', { params, body }))),
  );
  const remove = useAction(async () =>
    showCart(await bodyOf(api.DELETE('/v1/carts/{id}/items/{line_id}', { params }))),
  );
  const move = useAction(async () => {
    const action = isSaved ? 'move-to-cart' : 'save-for-later';
    showCart(await bodyOf(api.POST(`/v1/carts/{id}/items/{line_id}/${action}`, { params, body: {} })));
  });
  const problems = cart.problems.filter((problem) => problem.line_id === line.id);
  return (
    <li className="line">
      <LinePicture id={line.listing_id} />
      <div className="line-text">
        <Link to={`/listings/${line.listing_id}`}>{line.title}</Link>
        <span className="quiet">{t.cart.each({ price: formatMoney(line.buyer_unit_price) })}</span>
      </div>
      <strong className="line-total">{formatMoney(line.buyer_line_total)}</strong>
      <div className="line-actions">
        {!isSaved && (
          <Stepper
            label={t.cart.quantityOf({ title: line.title })}
            value={change.isPending ? (change.input?.quantity ?? line.quantity) : line.quantity}
            max={999}
            isPending={change.isPending}
            onChange={(quantity) => change.run({ quantity })}
          />
        )}
        <Button kind="plain" onPress={() => move.run()} isPending={move.isPending}>
          {isSaved ? t.cart.moveToCart : t.cart.saveForLater}
        </Button>
        <Button
          kind="plain"
          aria-label={t.cart.removeNamed({ title: line.title })}
          onPress={() => remove.run()}
          isPending={remove.isPending}
        >
          {t.actions.remove}
        </Button>
      </div>
      {problems.map((problem) => (
        <LineProblem
          key={problem.code}
          problem={problem}
          line={line}
          pending={change.isPending ? change.input : undefined}
          change={change.run}
          remove={() => remove.run()}
        />
      ))}
      <ProblemNote error={change.error ?? remove.error ?? move.error} />
    </li>
  );
}

interface LineProblemProps {
  problem: CartProblem;
  line: CartLine;
  /** The change that is being sent. */
  pending?: { quantity?: number; unit_price?: Money };
  change: (body: { quantity?: number; unit_price?: Money }) => void;
  remove: () => void;
}

interface ProblemMeta {
  available?: number;
  /** The seller's new price. */
  new?: Money;
  old_buyer_price?: Money;
  new_buyer_price?: Money;
  reason?: string;
}

function LineProblem({ problem, line, pending, change, remove }: LineProblemProps) {
  const t = useTexts();
  const meta = problem.meta as ProblemMeta;
  const { available = 0, old_buyer_price: old, new_buyer_price: price } = meta;
  if (problem.code === 'price_changed' && price && old) {
    return (
      <ProblemNote>
        <p>{t.cart.newPrice({ old: formatMoney(old), price: formatMoney(price) })}</p>
        <Button isPending={!!pending?.unit_price} onPress={() => change({ unit_price: meta.new })}>
          {t.cart.acceptPrice({ price: formatMoney(price) })}
        </Button>
      </ProblemNote>
    );
  }
  if (problem.code === 'insufficient_stock' && available > 0) {
    return (
      <ProblemNote>
        <p>{t.cart.onlyLeft({ count: available })}</p>
        <Button isPending={!!pending?.quantity} onPress={() => change({ quantity: available })}>
          {t.cart.take({ count: available })}
        </Button>
      </ProblemNote>
    );
  }
  return (
    <ProblemNote>
      <p>
        {problem.code === 'currency_mismatch'
          ? t.problems.currency_mismatch
          : (saleRefusalText(t, meta.reason) ?? <GoneReason line={line} />)}
      </p>
      <Button onPress={remove}>{t.actions.remove}</Button>
    </ProblemNote>
  );
}
