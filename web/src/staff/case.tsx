/** A decision about one's own content, and the appeal against it. */
import { useQuery } from '@tanstack/react-query';
import { Navigate, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { reload } from '../api/queries';
import { useTexts } from '../texts/language';
import { caseQuery } from '../ui/moderation';
import { BackLink, Load, Page } from '../ui/page';
import { AppealForm } from './appeal_form';
import { CaseFacts } from './case_parts';

export default function OwnCase() {
  const t = useTexts().moderation;
  const { id = '' } = useParams();
  const query = useQuery({ ...caseQuery(id), refetchInterval: 15_000 });
  async function appeal(text: string) {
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
            <AppealForm id={id} until={shown.appeal_until} onAppeal={appeal} />
          </div>
        )}
      </Load>
    </Page>
  );
}
