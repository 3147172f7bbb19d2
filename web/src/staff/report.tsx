/** Reports a listing, a message, a person or other content. */
import { useNavigate, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import type { Policy } from '../api/types';
import { useStorefront } from '../market/storefront';
import { useTexts } from '../texts/language';
import { Button } from '../ui/button';
import { Field, Form } from '../ui/forms/form';
import { OneOf } from '../ui/next_step';
import { notify } from '../ui/notices';
import { Page } from '../ui/page';
import { NoticeForm } from './notice_form';

export default function Report() {
  const t = useTexts();
  const me = useMe();
  const { target, item } = useParams();
  const takesNotices = useStorefront().duties.notices.on;
  return (
    <Page title={t.moderation.reportTitle} width="narrow">
      {me === undefined ? null : target && (!takesNotices || me?.standing === 'good') ? (
        <MembersReport target={target} item={Number(item)} />
      ) : takesNotices ? (
        <NoticeForm target={target} item={Number(item ?? 0)} />
      ) : (
        <p>{t.notices.membersOnly}</p>
      )}
    </Page>
  );
}

function MembersReport({ target, item }: { target: string; item: number }) {
  const t = useTexts();
  const takesNotices = useStorefront().duties.notices.on;
  const navigate = useNavigate();
  const leave = () => (history.state?.idx ? navigate(-1) : navigate('/'));
  async function send({ reason, note }: Record<string, string>) {
    const body = { target_id: target, item, reason: reason as Policy, note: note || undefined };
    await bodyOf(api.POST('/v1/reports', { body }));
    notify(t.moderation.reported);
    leave();
  }
  return (
    <Form
      draft={`report ${target} ${item}`}
      needsAccount
      submit={t.moderation.sendReport}
      onSubmit={send}
      actions={<Button onPress={leave}>{t.actions.cancel}</Button>}
    >
      <OneOf name="reason" label={t.moderation.reason} choices={t.moderation.policies} />
      <Field name="note" label={t.moderation.reportNote} hint={t.moderation.reportHint} rows={3} maxLength={1000} />
      {takesNotices && <p className="quiet">{t.notices.membersPromise}</p>}
    </Form>
  );
}
