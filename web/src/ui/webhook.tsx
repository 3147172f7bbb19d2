/** Components that the list of webhook endpoints and the page of one endpoint share. */
import './webhook.css';

import { useEffect, useRef } from 'react';

import type { WebhookEndpoint } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { Button } from './button';
import { Field, Form } from './forms/form';
import { notify } from './notices';

type Settings = Pick<WebhookEndpoint, 'url' | 'types' | 'description'>;

interface EndpointFormProps {
  submit: string;
  endpoint?: Settings;
  onSubmit: (settings: Settings) => Promise<unknown>;
}

export function EndpointForm({ submit, endpoint, onSubmit }: EndpointFormProps) {
  const t = useToolTexts().webhooks;
  return (
    <Form
      submit={submit}
      resets={!endpoint}
      onSubmit={({ url = '', types = '', description = '' }) =>
        onSubmit({ url, types: types.split(/[\s,]+/).filter(Boolean), description })
      }
    >
      <Field name="url" type="url" label={t.url} hint={t.urlHint} defaultValue={endpoint?.url} isRequired />
      <Field
        name="types"
        label={t.types}
        hint={t.typesHint}
        defaultValue={endpoint?.types.join(', ') ?? '*'}
        isRequired
      />
      <Field name="description" label={t.description} defaultValue={endpoint?.description ?? ''} maxLength={200} />
    </Form>
  );
}

/** A new secret. It takes the focus, because the API shows it only once. */
export function Secret({ secret, texts }: { secret: string; texts?: { secret: string; secretOnce: string } }) {
  const t = { ...useToolTexts().webhooks, ...texts };
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => panel.current?.focus(), [secret]);
  return (
    <div ref={panel} className="webhook-secret" role="group" aria-label={t.secret} tabIndex={-1}>
      <strong>{t.secretOnce}</strong>
      <code>{secret}</code>
      {navigator.clipboard && (
        <Button onPress={() => navigator.clipboard.writeText(secret).then(() => notify(t.copied))}>{t.copy}</Button>
      )}
    </div>
  );
}

export function Status({ status }: { status: string }) {
  const names: Record<string, string> = useToolTexts().webhooks.statuses;
  return (
    <span className="webhook-status" data-status={status}>
      {names[status]}
    </span>
  );
}
