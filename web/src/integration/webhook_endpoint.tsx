/** One webhook endpoint: its deliveries with their attempts, and its settings. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useNavigate, useParams, useSearchParams } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { queryClient } from '../api/queries';
import type { WebhookDeliveryPage, WebhookEndpoint } from '../api/types';
import { formatDate } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { Icon } from '../ui/icons';
import { More } from '../ui/more';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { usePages } from '../ui/rows';
import { EndpointForm, Secret, Status } from '../ui/webhook';

interface Props {
  endpoint: WebhookEndpoint;
}

const tabs = ['deliveries', 'exhausted', 'settings'] as const;
const refetchInterval = 3000; // deliveries have no live channel
const reload = (id: string) => queryClient.invalidateQueries({ queryKey: ['webhook endpoint', id] });
const formatTime = (time: string) => formatDate(time, { dateStyle: 'medium', timeStyle: 'medium' });

export default function Endpoint() {
  const t = useToolTexts().webhooks;
  const id = useParams().id!;
  const [address] = useSearchParams();
  const tab = tabs.find((one) => one === address.get('show')) ?? 'deliveries';
  const query = useQuery({
    queryKey: ['webhook endpoint', id],
    queryFn: () => bodyOf(api.GET('/v1/webhook-endpoints/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => state.data && refetchInterval,
  });
  return (
    <Page title={t.endpoint} width="medium" above={<BackLink to="/sell/integration" name={t.title} />}>
      <Load query={query}>
        {(endpoint) => (
          <div className="webhooks" key={id}>
            <Overview endpoint={endpoint} />
            <div>
              <nav className="tabs" aria-label={t.endpoint}>
                {tabs.map((one) => (
                  <Link key={one} to={`?show=${one}`} aria-current={one === tab ? 'true' : undefined}>
                    {t.tabs[one]}
                  </Link>
                ))}
              </nav>
              {tab === 'settings' ? (
                <Settings endpoint={endpoint} />
              ) : (
                <Deliveries endpoint={endpoint} status={tab === 'exhausted' ? tab : undefined} />
              )}
            </div>
          </div>
        )}
      </Load>
    </Page>
  );
}

function Overview({ endpoint }: Props) {
  const t = useToolTexts().webhooks;
  const { id, status, disabled_reason, open_deliveries } = endpoint;
  const act = useAction(async (action: 'ping' | 'enable' | 'disable') => {
    await bodyOf(api.POST(`/v1/webhook-endpoints/{id}/${action}`, { params: { path: { id } }, body: {} }));
    if (action === 'ping') notify(t.queued);
    await reload(id);
  });
  const button = (action: 'ping' | 'enable' | 'disable', name: string) => (
    <Button onPress={() => act.run(action)} isPending={act.isPending && act.input === action}>
      {name}
    </Button>
  );
  return (
    <div>
      <div className="row">
        <span className="row-text">
          <strong>{endpoint.url}</strong>
          <span className="quiet">{disabled_reason ? t.reasons[disabled_reason] : endpoint.description}</span>
        </span>
        <Status status={status} />
      </div>
      <div className="buttons">
        {status !== 'disabled' && button('ping', t.ping)}
        {status === 'failing' && open_deliveries > 0 && button('enable', t.retryNow)}
        {status === 'disabled' ? button('enable', t.enable) : button('disable', t.disable)}
      </div>
      <ProblemNote error={act.error} />
    </div>
  );
}

function Deliveries({ endpoint, status }: Props & { status?: 'exhausted' }) {
  const t = useToolTexts().webhooks;
  const { id } = endpoint;
  const query = usePages(
    ['webhook endpoint', id, 'deliveries', status],
    (cursor): Promise<WebhookDeliveryPage> =>
      bodyOf(
        api.GET('/v1/webhook-endpoints/{id}/deliveries', {
          params: { path: { id }, query: { status, cursor } },
        }),
      ),
    {
      // A filtered list may read many rows, so it is not polled.
      refetchInterval: status ? false : refetchInterval,
    },
  );
  return (
    <>
      <Load query={query}>
        {(deliveries) =>
          deliveries.length === 0 ? (
            <p className="quiet">{status ? t.noneExhausted : t.noDeliveries}</p>
          ) : (
            <ul className="rows">
              {deliveries.map((delivery) => (
                <li key={delivery.id}>
                  <Delivery endpoint={endpoint} delivery={delivery} />
                </li>
              ))}
            </ul>
          )
        }
      </Load>
      <More query={query} />
    </>
  );
}

function Delivery({ endpoint, delivery }: Props & { delivery: WebhookDeliveryPage['data'][number] }) {
  const t = useToolTexts().webhooks;
  const { event, attempts, next_attempt_at } = delivery;
  const redeliver = useAction(async () => {
    const path = { id: endpoint.id, number: String(delivery.id) };
    await bodyOf(api.POST('/v1/webhook-endpoints/{id}/deliveries/{number}/redeliver', { params: { path }, body: {} }));
    notify(t.queued);
    await reload(endpoint.id);
  });
  return (
    <details className="webhook-delivery">
      <summary className="row">
        <span className="row-text">
          <strong>{event.type}</strong>
          <span className="quiet">
            {t.number({ number: event.seq })} · {formatTime(event.occurred_at)}
          </span>
        </span>
        <Status status={delivery.status} />
        <Icon name="down" />
      </summary>
      <div>
        {attempts.map(({ started_at, duration_ms, response_status, response_body, error }, index) => (
          <p key={index} className="row-text">
            <strong lang="en">{error ?? `HTTP ${response_status}`}</strong>
            <span className="quiet">
              {formatTime(started_at)} · {duration_ms} ms
            </span>
            {response_body && <samp>{response_body}</samp>}
          </p>
        ))}
        {next_attempt_at && !endpoint.disabled_reason && <p>{t.nextAttempt({ time: formatTime(next_attempt_at) })}</p>}
        <pre>{JSON.stringify(event, null, 2)}</pre>
        {endpoint.allowed_actions.includes('redeliver') && (
          <Button onPress={() => redeliver.run()} isPending={redeliver.isPending}>
            {t.redeliver}
          </Button>
        )}
        <ProblemNote error={redeliver.error} />
      </div>
    </details>
  );
}

function Settings({ endpoint }: Props) {
  const { webhooks: t, actions } = useToolTexts();
  const navigate = useNavigate();
  const [secret, setSecret] = useState<string | null>();
  const params = { path: { id: endpoint.id } };
  const rotate = useAction(async () => {
    const request = { params: { ...params, header: keyed }, body: {} };
    setSecret((await bodyOf(api.POST('/v1/webhook-endpoints/{id}/rotate-secret', request))).secret);
  });
  const remove = useAction(async () => {
    await bodyOf(api.DELETE('/v1/webhook-endpoints/{id}', { params }));
    navigate('/sell/integration', { replace: true });
  });
  return (
    <div className="webhooks">
      <EndpointForm
        submit={actions.save}
        endpoint={endpoint}
        onSubmit={async (body) => {
          await bodyOf(api.PATCH('/v1/webhook-endpoints/{id}', { params, body }));
          notify(t.saved);
          await reload(endpoint.id);
        }}
      />
      <section aria-labelledby="secret">
        <h2 id="secret">{t.secret}</h2>
        <p className="quiet">{t.rotateHint}</p>
        {secret ? (
          <Secret secret={secret} />
        ) : (
          <Button onPress={() => rotate.run()} isPending={rotate.isPending}>
            {t.rotate}
          </Button>
        )}
        <ProblemNote error={rotate.error} />
      </section>
      {endpoint.allowed_actions.includes('replay') && (
        <section aria-labelledby="replay">
          <h2 id="replay">{t.replay}</h2>
          <Form
            submit={t.redeliver}
            isSecondary
            resets
            onSubmit={async ({ from, to }) => {
              const body = { from: Number(from), to: Number(to) };
              await bodyOf(api.POST('/v1/webhook-endpoints/{id}/replay', { params, body }));
              notify(t.queued);
            }}
          >
            <div className="side-by-side">
              <Field name="from" label={t.from} inputMode="numeric" pattern="[0-9]+" isRequired />
              <Field name="to" label={t.to} inputMode="numeric" pattern="[0-9]+" isRequired />
            </div>
          </Form>
        </section>
      )}
      <div>
        <Button onPress={() => confirm(t.confirmDelete) && remove.run()} isPending={remove.isPending}>
          {t.delete}
        </Button>
        <ProblemNote error={remove.error} />
      </div>
    </div>
  );
}
