/** The open and the decided objections to a person's content and account. */
import './case.css';

import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Case } from '../api/types';
import { colon, formatDate } from '../texts/format';
import { textOf } from '../texts/language';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { Load } from '../ui/page';
import { usePages } from '../ui/rows';
import { RestrictionSummary } from './restriction_parts';

/** `except` is the case or the restriction that the page shows already. */
export function PersonsPast({ id, except }: { id: string; except?: string }) {
  const t = useToolTexts().caseDesk;
  const cases = usePages(['past', 'cases', id], (cursor) =>
    bodyOf(api.GET('/v1/admin/users/{id}/cases', { params: { path: { id }, query: { cursor } } })),
  );
  const restrictions = usePages(['past', 'restrictions', id], (cursor) =>
    bodyOf(api.GET('/v1/admin/users/{id}/restrictions', { params: { path: { id }, query: { cursor } } })),
  );
  // A restriction of content is listed as its case.
  const ofAccount = restrictions.data?.filter((one) => !one.statement.content && one.id !== except) ?? [];
  return (
    <section aria-labelledby="past">
      <h2 id="past">{t.past}</h2>
      <Load query={cases}>
        {(all) => {
          const objected = all.filter((one) => one.id !== except && one.ruling && one.ruling.decision !== 'approve');
          if (objected.length + ofAccount.length === 0) return <p className="quiet">{t.noPast}</p>;
          return (
            <ul className="rows">
              {ofAccount.map((one) => (
                <li key={one.id}>
                  <Link className="row" to={`/staff/cases/appeals/${one.id}`}>
                    <RestrictionSummary shown={one} />
                  </Link>
                </li>
              ))}
              {objected.map((one) => (
                <CaseRow key={one.id} {...one} />
              ))}
            </ul>
          );
        }}
      </Load>
      <More query={cases} />
      <More query={restrictions} />
    </section>
  );
}

/** The reports about a person's content that no moderator has decided yet. */
export function OpenReports({ id }: { id: string }) {
  const t = useToolTexts().caseDesk;
  const cases = usePages(['case queue', 'of', id], (cursor) =>
    bodyOf(api.GET('/v1/admin/cases', { params: { query: { author_id: id, cursor } } })),
  );
  if (!cases.data?.length && !cases.hasNextPage) return null;
  return (
    <section aria-labelledby="open-reports">
      <h2 id="open-reports">{t.openReports}</h2>
      <ul className="rows">
        {cases.data?.map((one) => (
          <CaseRow key={one.id} {...one} />
        ))}
      </ul>
      <More query={cases} />
    </section>
  );
}

function CaseRow({ id, ruling, evidence, target, status, changed_at }: Case) {
  const t = useToolTexts().moderation;
  return (
    <li>
      <Link className="row" to={`/staff/cases/${id}`}>
        <span className="case-row">
          <strong>
            {ruling && `${t.decisions[ruling.decision]}${colon()} `}
            {evidence.text.split('\n')[0] || t.kinds[target.kind]}
          </strong>
          <span className="quiet">
            {ruling?.policy_ref && `${t.policies[ruling.policy_ref]} · `}
            {textOf(t.statuses, status)} · {formatDate(changed_at)}
          </span>
        </span>
      </Link>
    </li>
  );
}
