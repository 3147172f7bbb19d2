/** The restriction of an account or its payouts, and the decision on its appeal. */
import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';

import { api, bodyOf, keyed } from '../api/client';
import { reload, useMe } from '../api/queries';
import { textOf } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { Field, Form } from '../ui/forms/form';
import { OneOf } from '../ui/next_step';
import { BackLink, Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';
import { useHasRole } from '../ui/staff_roles';
import { PersonsPast } from './past';
import { StatementOfReasons } from './restriction_parts';

export default function StaffAppeal() {
  const { caseDesk: t, moderation, restrictions } = useToolTexts();
  const { id = '' } = useParams();
  const me = useMe();
  const isAdministrator = useHasRole()('administrator');
  const path = { id };
  const query = useQuery({
    queryKey: ['past', 'restriction', id],
    queryFn: () => bodyOf(api.GET('/v1/admin/restrictions/{id}', { params: { path } })),
    staleTime: 0,
  });
  async function decide({ decision, note = '' }: Record<string, string>) {
    const body = { decision: decision as 'uphold' | 'reverse', note };
    await bodyOf(api.POST('/v1/admin/restrictions/{id}/decide', { params: { path, header: keyed }, body }));
    await reload('past');
  }
  return (
    <StaffPage
      title={query.data ? restrictions.measures[query.data.statement.measure] : restrictions.title}
      width="wide"
      above={<BackLink to="/staff/cases" name={moderation.queue} />}
    >
      <Load query={query}>
        {(shown) => (
          <div className="two-columns">
            <div className="case-file">
              <p role="status">
                <Link to={`/staff/people/${shown.person.id}`}>{shown.person.display_name || shown.person.id}</Link> ·{' '}
                <strong>{textOf(restrictions.statuses, shown.status)}</strong>
              </p>
              <StatementOfReasons shown={shown} />
              <PersonsPast id={shown.person.id} except={id} />
            </div>
            {shown.status === 'appealed' &&
              (shown.statement.moderator_id === me?.id && !isAdministrator ? (
                <ProblemNote>{t.forColleague}</ProblemNote>
              ) : (
                <div className="case-decision">
                  <Form submit={t.decide} onSubmit={decide}>
                    <OneOf name="decision" label={t.decision} choices={t.decisions} />
                    <Field name="note" label={t.answer} rows={4} maxLength={1000} isRequired />
                  </Form>
                </div>
              ))}
          </div>
        )}
      </Load>
    </StaffPage>
  );
}
