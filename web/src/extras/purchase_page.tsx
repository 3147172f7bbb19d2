/** One purchased extra, from its payment to its end. The bank and the mails link here. */
import '../trade/checkout.css';

import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate, useParams, useSearchParams } from 'react-router';

import { api, bodyOf, serverNow } from '../api/client';
import { queryClient, useListing } from '../api/queries';
import { listingPath } from '../catalog/addresses';
import { formatDeadline, formatMoney } from '../texts/format';
import { textOf } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { SecondStep } from '../trade/checkout_second_step';
import { ActionButton } from '../ui/action_button';
import { BackLink, Load, Message, Page } from '../ui/page';
import { type Extra, extraFacts, extraName } from './names';
import { ExtraWithdrawal } from './withdrawal';

const passing: Extra['status'][] = ['paying', 'action_required', 'granting'];

export default function PurchasePage() {
  const t = useToolTexts();
  const { id = '' } = useParams();
  const query = useQuery({
    queryKey: ['extra', id],
    queryFn: () => bodyOf(api.GET('/v1/extras/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state: { data } }) =>
      !!data && passing.includes(data.status) && (data.is_payment_clearing ? 5000 : 1000),
  });
  const title = query.data ? extraName(t, query.data) : t.extras.title;
  return (
    <Page title={title} width="narrow" above={<BackLink to="/sell" name={t.nav.sell} />}>
      <Load query={query}>
        {(extra) => (
          <>
            <p className="quiet" role="status">
              {extraFacts(t, extra)}
            </p>
            <Outcome extra={extra} />
            <ExtraWithdrawal extra={extra} />
          </>
        )}
      </Load>
    </Page>
  );
}

function Outcome({ extra }: { extra: Extra }) {
  const t = useToolTexts().extras;
  const [address] = useSearchParams();
  const listingId = extra.listing_id ?? address.get('listing');
  const { status, payment_id, ends_at } = extra;
  const title = textOf(t.statuses, status) ?? status;
  if (status === 'action_required' && payment_id)
    return <SecondStep id={payment_id} onChange={() => queryClient.invalidateQueries({ queryKey: ['extra'] })} />;
  if (passing.includes(status))
    return <Message icon="clock" title={title} text={extra.is_payment_clearing ? t.clearing : undefined} />;
  if (status === 'failed')
    return (
      <Message icon="warning" title={title} text={textOf(t.declines, extra.decline_code ?? '') ?? t.declines.other}>
        <Link className="button primary" to={listingId ? `/sell/extras?listing=${listingId}` : '/sell/extras'}>
          {t.again}
        </Link>
        {extra.decline_code === 'payment_open' && (
          <Link className="button secondary" to="/sell/extras">
            {t.purchases}
          </Link>
        )}
      </Message>
    );
  if (status === 'revoked') {
    const returned = extra.returned.amount > 0 ? t.returned({ amount: formatMoney(extra.returned) }) : '';
    return (
      <Message icon="warning" title={title} text={`${textOf(t.reasons, extra.end_reason ?? '') ?? ''} ${returned}`} />
    );
  }
  const end = ends_at && t[Date.parse(ends_at) > serverNow() ? 'until' : 'ended']({ date: formatDeadline(ends_at) });
  return (
    <Message icon="check" title={t.thanks} text={end ?? undefined}>
      {listingId && <NextStep id={listingId} hasPass={extra.kind === 'pass'} />}
    </Message>
  );
}

/** A payment does not publish a listing, because the seller may have changed it meanwhile. */
function NextStep({ id, hasPass }: { id: string; hasPass: boolean }) {
  const t = useToolTexts();
  const navigate = useNavigate();
  const listing = useListing(id).data;
  if (!listing) return null;
  const isWaiting = hasPass ? listing.extras?.is_fee_due : listing.extras?.has_unused_fee;
  const action = (['publish', 'renew', 'resume'] as const).find((one) => listing.allowed_actions.includes(one));
  if (!isWaiting || !action)
    return (
      <Link className="button primary" to={listingPath(listing)}>
        {t.checkout.toListing}
      </Link>
    );
  const putOnSale = async () => {
    const changed = await bodyOf(api.POST(`/v1/listings/{id}/${action}`, { params: { path: { id } } }));
    queryClient.setQueryData(['listing', id], changed);
    void queryClient.invalidateQueries({ queryKey: ['my listings'] });
    navigate(changed.status === 'published' ? listingPath(changed) : `/sell/${id}`);
  };
  return (
    <ActionButton kind="primary" action={putOnSale}>
      {action === 'renew' ? t.classified.renew : t.extras.putOnSale}
    </ActionButton>
  );
}
