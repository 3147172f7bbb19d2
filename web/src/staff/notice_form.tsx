/** The report of a person without an account, with the elements of Article 16(2) of the Digital Services Act. */
import { useState } from 'react';
import { useNavigate } from 'react-router';

import { api, bodyOf, keyed, Problem } from '../api/client';
import { useMe } from '../api/queries';
import type { Policy } from '../api/types';
import { currentLanguage, useTexts } from '../texts/language';
import { Checkbox } from '../ui/forms/checkbox';
import { Field, Form } from '../ui/forms/form';
import { OneOf } from '../ui/next_step';

const targetIn = (address: string) => /\b(?:lst|usr|pic)_[0-9A-Z]{29}\b/.exec(address)?.[0];

/** Without a `target`, the person enters the address of the content. */
export function NoticeForm({ target, item }: { target?: string; item: number }) {
  const { notices: t, moderation, account } = useTexts();
  const me = useMe();
  const navigate = useNavigate();
  const [isChildAbuse, setChildAbuse] = useState(false);
  async function send({ content_address = '', reason, explanation = '', name, email }: Record<string, string>) {
    const body = {
      target_id: target ?? targetIn(content_address) ?? '',
      item,
      reason: reason as Policy,
      explanation,
      name: name?.trim() || undefined,
      email: email?.trim() || undefined,
      locale: currentLanguage(),
      is_child_abuse: isChildAbuse,
      good_faith: true,
    };
    const { notice, secret } = await bodyOf(api.POST('/v1/notices', { params: { header: keyed }, body })).catch(
      (error: unknown) => {
        if (target || !(error instanceof Problem) || error.status !== 404) throw error;
        throw new Problem(422, 'validation_failed', '', [
          { pointer: '/content_address', code: 'not_found', detail: '' },
        ]);
      },
    );
    navigate(`/notices/${notice.id}#${secret}`, { replace: true });
  }
  return (
    <Form draft={`notice ${target} ${item}`} submit={moderation.sendReport} onSubmit={send}>
      <p className="quiet">{t.intro}</p>
      {!target && <Field name="content_address" label={t.address} hint={t.addressHint} inputMode="url" isRequired />}
      <OneOf name="reason" label={moderation.reason} choices={moderation.policies} />
      <Field name="explanation" label={t.explanation} hint={t.explanationHint} rows={4} maxLength={2000} isRequired />
      <Field
        name="name"
        label={t.name}
        hint={moderation.reportHint}
        defaultValue={me?.display_name}
        autoComplete="name"
        maxLength={120}
        isRequired={!isChildAbuse}
      />
      <Field
        name="email"
        type="email"
        label={account.email}
        hint={t.emailHint}
        defaultValue={me?.email}
        autoComplete="email"
        isRequired={!isChildAbuse}
      />
      <Checkbox checked={isChildAbuse} onChange={(event) => setChildAbuse(event.target.checked)}>
        {t.childAbuse}
      </Checkbox>
      <Checkbox required>{t.goodFaith}</Checkbox>
    </Form>
  );
}
