/** A decision about one's own content, and the appeal against it. */
import { useQuery } from '@tanstack/react-query';
import { Navigate, useParams } from 'react-router-dom';

import { api, bodyOf, serverNow } from '../api/client';
import { reload } from '../api/queries';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { CaseFacts } from './case_parts';
import { Field, Form } from '../ui/forms/form';
import { caseQuery } from '../ui/moderation';
import { BackLink, Load, Page } from '../ui/page';

export default function OwnCase() {
  const t = useTexts().moderation;
  const { id = '' } = useParams();
  const query = useQuery({ ...caseQuery(id), refetchInterval: 15_000 });
  async function appeal({ text = '' }: Record<string, string>) {
    await bodyOf(api.POST('/v1/cases/{id}/appeal', { params: { path: { id } }, body: { text } }));
    await reload('cases');
  }
  if (query.data?.restriction_id) return <Navigate to={`/restrictions/${query.data.restriction_id}`} replace />;
  return (
    <Page title={t.caseTitle} width="narrow" above={<BackLink to="/cases" name={t.title} />}>
      <Load query={query}>
        {(shown) => (
          <div className="case-file">
            <CaseFacts shown={shown} />
            {shown.appeal_until && Date.parse(shown.appeal_until) > serverNow() && (
              <Form draft={`appeal ${id}`} submit={t.sendAppeal} onSubmit={appeal}>
                <Field
                  name="text"
                  label={t.appealText}
                  hint={t.appealHint({ day: formatDate(shown.appeal_until) })}
                  rows={3}
                  maxLength={1000}
                  isRequired
                />
              </Form>
            )}
          </div>
        )}
      </Load>
    </Page>
  );
}
