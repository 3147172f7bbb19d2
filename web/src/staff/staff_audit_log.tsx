/** The audit log, newest first. */
import './desks/desks.css';

import { useSearchParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment, useFilter } from '../ui/access';
import { Field, Form } from '../ui/forms/form';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';
import { AuditSentence } from './desks/audit_sentence';

export default function StaffAuditLog() {
  const t = useToolTexts().staff;
  const [search, setSearch] = useSearchParams();
  const about = search.get('about') || undefined;
  const [topic, topics] = useFilter('topic', t.topics);
  const blocks = usePages(['audit log', topic, about], (cursor) =>
    bodyOf(api.GET('/v1/admin/audit-log', { params: { query: { topic, about, cursor } } })),
  );
  return (
    <StaffPage title={t.auditLog}>
      <div className="access audit-log">
        <Form
          key={about}
          submit={t.find}
          isSecondary
          onSubmit={async ({ id = '' }) => setSearch({ topic, about: id.trim() })}
        >
          <Field name="id" label={t.about} defaultValue={about} />
        </Form>
        <section>
          {topics}
          <Rows query={blocks} none={t.nothing}>
            {({ hash, entries }) =>
              [...entries].reverse().map((entry, index) => (
                <li key={hash + index} className="row">
                  <span className="row-text">
                    <AuditSentence entry={entry} />
                  </span>
                  <time className="quiet" dateTime={entry.at}>
                    {formatMoment(entry.at)}
                  </time>
                </li>
              ))
            }
          </Rows>
        </section>
      </div>
    </StaffPage>
  );
}
