/** One's API keys, and the latest access of support. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf, keyed, Problem, serverNow } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { Checkboxes, formatMoment } from '../ui/access';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { BackLink, Load, Page } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { Secret } from '../ui/webhook';

export default function ApiKeys() {
  const { apiKeys: t, nav } = useToolTexts();
  const [secret, setSecret] = useState<string>();
  const query = useQuery({ queryKey: ['api keys'], queryFn: () => bodyOf(api.GET('/v1/api-keys')), staleTime: 0 });
  const rotate = useAction(async (id: string) => {
    const params = { path: { id }, header: keyed };
    setSecret((await bodyOf(api.POST('/v1/api-keys/{id}/rotate', { params, body: {} }))).secret);
  });
  const revoke = useAction(async (id: string) => {
    await bodyOf(api.DELETE('/v1/api-keys/{id}', { params: { path: { id } } }));
    setSecret(undefined);
    await query.refetch();
  });
  async function create({ name = '', ...checked }: Record<string, string>) {
    const body = { name, scopes: Object.keys(checked) };
    if (body.scopes.length === 0) throw new Problem(422, 'no_scope');
    setSecret((await bodyOf(api.POST('/v1/api-keys', { params: { header: keyed }, body }))).secret);
    await query.refetch();
  }
  return (
    <Page title={t.title} width="medium" above={<BackLink to="/account" name={nav.account} />}>
      <Load query={query}>
        {({ data, available_scopes }) => (
          <div className="access">
            <section>
              <p>{t.introduction}</p>
              {secret && <Secret secret={secret} texts={t} />}
              <ProblemNote error={rotate.error ?? revoke.error} />
              <ul className="rows">
                {data.map((key) => (
                  <li key={key.id} className="row">
                    <span className="row-text">
                      <strong>{key.for_support ? t.support : key.name}</strong>
                      <span>
                        {key.expires_at ? t.until({ time: formatMoment(key.expires_at) }) : key.scopes.join(', ')}
                      </span>
                      <span className="quiet">
                        {key.last_used_at ? t.lastUsed({ time: formatMoment(key.last_used_at) }) : t.neverUsed}
                      </span>
                    </span>
                    {!key.for_support && (
                      <Button
                        kind="plain"
                        onPress={() => rotate.run(key.id)}
                        isPending={rotate.isPending && rotate.input === key.id}
                      >
                        {t.rotate}
                      </Button>
                    )}
                    {(!key.expires_at || Date.parse(key.expires_at) > serverNow()) && (
                      <Button
                        kind="plain"
                        onPress={() => revoke.run(key.id)}
                        isPending={revoke.isPending && revoke.input === key.id}
                      >
                        {t.revoke}
                      </Button>
                    )}
                  </li>
                ))}
              </ul>
            </section>
            <section aria-labelledby="new-key">
              <h2 id="new-key">{t.newKey}</h2>
              <Form submit={t.create} onSubmit={create} resets>
                <Field name="name" label={t.name} maxLength={80} isRequired />
                <Checkboxes label={t.scopes} choices={available_scopes.map((id) => ({ id, name: id }))} />
              </Form>
            </section>
          </div>
        )}
      </Load>
    </Page>
  );
}
