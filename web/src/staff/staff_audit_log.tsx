/** The audit log, newest first. It has only ids; the names are looked up here. */
import { useQuery } from '@tanstack/react-query';
import { Link, useSearchParams } from 'react-router-dom';

import { api, bodyOf } from '../api/client';
import { useToolTexts } from '../texts/tool_texts';
import { formatMoment, useFilter } from '../ui/access';
import { Field, Form } from '../ui/forms/form';
import { Rows, usePages } from '../ui/rows';
import { StaffPage } from '../ui/staff';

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
      <div className="access">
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
              [...entries].reverse().map(({ at, action, actor_id, subject_id, detail }, index) => (
                <li key={hash + index} className="row">
                  <span className="row-text">
                    <strong>{action}</strong>
                    <span>
                      {actor_id && actor_id !== subject_id && (
                        <>
                          <Named id={actor_id} /> →{' '}
                        </>
                      )}
                      {!actor_id && topic === 'staff' && `${t.operator} → `}
                      <Named id={subject_id} />
                    </span>
                    <span className="quiet">{detail}</span>
                  </span>
                  <time className="quiet" dateTime={at}>
                    {formatMoment(at)}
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

function Named({ id }: { id: string }) {
  const person = useQuery({
    queryKey: ['audited person', id],
    queryFn: () => bodyOf(api.GET('/v1/users/{id}', { params: { path: { id } } })),
    enabled: id.startsWith('usr_'),
  }).data;
  return person ? <Link to={`/staff/people/${id}`}>{person.display_name}</Link> : id;
}
