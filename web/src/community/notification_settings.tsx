/** Which topic goes to which channel, and when. */
import './notifications.css';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { settingsQuery } from '../api/sign_in';
import type { NotificationPreferences } from '../api/types';
import { useTexts } from '../texts/language';
import { EmailPrompt } from '../ui/email_prompt';
import { Field, Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { PushSwitch } from '../ui/push';

const path = '/v1/me/notification-preferences';
const channels = ['inbox', 'email', 'push', 'sms'] as const;

export default function NotificationSettings() {
  const t = useTexts();
  // The form starts from what it gets first, so it must not get a cached response.
  const query = useQuery({ queryKey: [path], queryFn: () => bodyOf(api.GET(path)), gcTime: 0 });
  return (
    <Page title={t.notifications.settings} width="narrow" above={<BackLink to="/account" name={t.nav.account} />}>
      <EmailPrompt />
      <PushSwitch />
      <Load query={query}>{(saved) => <Preferences saved={saved} />}</Load>
    </Page>
  );
}

function Preferences({ saved }: { saved: NotificationPreferences }) {
  const { notifications: t, actions, account } = useTexts();
  const phone = useQuery(settingsQuery).data?.phone;
  const topics = Object.entries(t.topics);
  async function save(values: Record<string, string>) {
    const chosen = (topic: string) => channels.filter((channel) => values[`${topic}.${channel}`]);
    const { quiet_from: from, quiet_hours: until } = values;
    const body = {
      channels: { ...saved.channels, ...Object.fromEntries(topics.map(([topic]) => [topic, chosen(topic)])) },
      phone: values.phone,
      quiet_hours: from && until ? { from, until } : undefined,
      digest_at: values.digest_at,
      utc_offset_minutes: -new Date().getTimezoneOffset(),
    };
    await bodyOf(api.PUT(path, { body }));
    notify(account.saved);
  }
  return (
    <Form submit={actions.save} onSubmit={save}>
      <table className="channel-table">
        <thead>
          <tr>
            <th scope="col">{t.topic}</th>
            {channels.map((channel) => (
              <th key={channel} scope="col">
                {t.channels[channel]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {topics.map(([topic, name]) => (
            <tr key={topic}>
              <th scope="row">{name}</th>
              {channels.map((channel) => (
                <td key={channel}>
                  <input
                    type="checkbox"
                    name={`${topic}.${channel}`}
                    aria-label={`${name}: ${t.channels[channel]}`}
                    defaultChecked={saved.channels?.[topic]?.includes(channel)}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {phone ? (
        <label className="row sms-choice">
          <input type="checkbox" name="phone" value={phone} defaultChecked={saved.phone === phone} />
          <strong>{t.phone({ number: phone })}</strong>
        </label>
      ) : (
        <Link to="/account/security">{t.phoneHint}</Link>
      )}
      <Optional label={t.quiet} hint={t.quietHint} startsOn={!!saved.quiet_hours}>
        <Field
          name="quiet_from"
          type="time"
          label={t.from}
          defaultValue={saved.quiet_hours?.from ?? '22:00'}
          isRequired
        />
        <Field
          name="quiet_hours"
          type="time"
          label={t.until}
          defaultValue={saved.quiet_hours?.until ?? '07:00'}
          isRequired
        />
      </Optional>
      <Optional label={t.digest} hint={t.digestHint} startsOn={!!saved.digest_at}>
        <Field name="digest_at" type="time" label={t.at} defaultValue={saved.digest_at ?? '08:00'} isRequired />
      </Optional>
    </Form>
  );
}

interface OptionalProps {
  label: string;
  hint: string;
  startsOn: boolean;
  children: ReactNode;
}

/** Fields that are part of the form only while a box is ticked. */
function Optional({ label, hint, startsOn, children }: OptionalProps) {
  const [isOn, setOn] = useState(startsOn);
  return (
    <div className="optional-times">
      <label className="row">
        <input type="checkbox" checked={isOn} onChange={({ target }) => setOn(target.checked)} />
        <span className="row-text">
          <strong>{label}</strong>
          <span className="quiet">{hint}</span>
        </span>
      </label>
      {isOn && <div className="side-by-side">{children}</div>}
    </div>
  );
}
