/** How a seller connects a system of their own: webhook endpoints, and the way to the event log. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { BackLink, Load, Page } from '../ui/page';
import { EndpointForm, Secret, Status } from '../ui/webhook';

export default function Integration() {
  const { webhooks: t, nav } = useToolTexts();
  const [secret, setSecret] = useState<string | null>();
  const query = useQuery({
    queryKey: ['webhook endpoints'],
    // An account has fewer endpoints than fit on this page.
    queryFn: async () => (await bodyOf(api.GET('/v1/webhook-endpoints', { params: { query: { limit: 100 } } }))).data,
    staleTime: 0,
  });
  return (
    <Page title={t.title} width="medium" above={<BackLink to="/sell" name={nav.sell} />}>
      <div className="webhooks">
        <p>
          {t.introduction} <Link to="/account/events">{t.eventLog}</Link>
        </p>
        <section aria-labelledby="endpoints">
          <h2 id="endpoints">{t.endpoints}</h2>
          {secret && <Secret secret={secret} />}
          <Load query={query}>
            {(endpoints) =>
              endpoints.length === 0 ? (
                <p className="quiet">{t.noEndpoints}</p>
              ) : (
                <ul className="rows">
                  {endpoints.map(({ id, url, description, types, status }) => (
                    <li key={id}>
                      <Link className="row" to={`/sell/integration/${id}`}>
                        <span className="row-text">
                          <strong>{url}</strong>
                          <span className="quiet">{[description, types.join(', ')].filter(Boolean).join(' · ')}</span>
                        </span>
                        <Status status={status} />
                      </Link>
                    </li>
                  ))}
                </ul>
              )
            }
          </Load>
        </section>
        <section aria-labelledby="new-endpoint">
          <h2 id="new-endpoint">{t.newEndpoint}</h2>
          <EndpointForm
            submit={t.add}
            onSubmit={async (body) => {
              setSecret((await bodyOf(api.POST('/v1/webhook-endpoints', { params: { header: keyed }, body }))).secret);
              await query.refetch();
            }}
          />
        </section>
      </div>
    </Page>
  );
}
