/** A moderation case, as far as the server shows it to the viewer. */
import './case.css';

import type { ReactNode } from 'react';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Case } from '../api/types';
import { colon, formatRecent } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { Rows, usePages } from '../ui/rows';
import { kindName, readableContent, readableRules } from './case_names';

/** `children` follow the content. In a common case they replace it, since it is only the first of the copies. */
export function CaseFacts({ shown, children }: { shown: Case; children?: ReactNode }) {
  const t = useTexts().moderation;
  const { evidence, target, ruling, appeal_ruling } = shown;
  return (
    <>
      <p className="quiet">
        {target.link && shown.copies === 0 ? <Link to={target.link}>{kindName(t, shown)}</Link> : kindName(t, shown)} ·{' '}
        {textOf(t.statuses, shown.status)} · {formatRecent(shown.changed_at)}
      </p>
      {shown.copies === 0 && (
        <blockquote className="case-quote written">
          {evidence.picture_url && <img src={evidence.picture_url} alt={t.kinds.picture} />}
          {readableContent(target.kind, evidence.text)}
        </blockquote>
      )}
      {children}
      {(evidence.has_changed || evidence.earlier_text) && <EarlierContents shown={shown} />}
      {shown.reasons.length > 0 && (
        <Statement title={t.matchedRules} text={readableRules(t, shown.reasons.join('\n'))} />
      )}
      {shown.reports.map(({ reporter, reason, note }) => (
        <Statement
          key={reporter.id}
          title={`${t.reportedBy({ name: reporter.display_name })}${colon()} ${t.policies[reason]}`}
          text={note}
        />
      ))}
      {ruling && (
        <Statement
          title={t.decisions[ruling.decision] + (ruling.policy_ref ? `: ${t.policies[ruling.policy_ref]}` : '')}
          text={ruling.note}
        />
      )}
      {shown.appeal_text && <Statement title={t.appeal} text={shown.appeal_text} />}
      {appeal_ruling && <Statement title={textOf(t.statuses, shown.status)!} text={appeal_ruling.note} />}
    </>
  );
}

function EarlierContents({ shown: { id, version, evidence, target } }: { shown: Case }) {
  const t = useTexts().moderation;
  const contents = usePages(['case evidence', id, version], (cursor) =>
    bodyOf(api.GET('/v1/admin/cases/{id}/evidence', { params: { path: { id }, query: { cursor } } })),
  );
  return (
    <div>
      <strong>{t.earlierText}</strong>
      <Rows query={contents} none={evidence.earlier_text}>
        {({ text, picture_url }, index) => (
          <li key={index} className="case-quote written">
            {picture_url && picture_url !== evidence.picture_url && <img src={picture_url} alt={t.kinds.picture} />}
            {readableContent(target.kind, text)}
          </li>
        )}
      </Rows>
    </div>
  );
}

function Statement({ title, text }: { title: string; text?: string | null }) {
  return (
    <div>
      <strong>{title}</strong>
      {text && <p className="written">{text}</p>}
    </div>
  );
}
