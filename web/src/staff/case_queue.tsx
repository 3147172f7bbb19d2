/** The cases and appeals that wait for a moderator. */
import './case.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import type { Case } from '../api/types';
import { Table } from '../office/table';
import { formatRecent } from '../texts/format';
import { useToolTexts } from '../texts/tool_texts';
import { More } from '../ui/more';
import { ProblemNote } from '../ui/problem';
import { usePages } from '../ui/rows';
import { kindName, readableRules } from './case_names';

const polling = { refetchInterval: 5000 };

export function QueueCounts() {
  const t = useToolTexts().caseDesk;
  const { data } = useQuery({
    queryKey: ['case queue', 'counts'],
    queryFn: () => bodyOf(api.GET('/v1/admin/case-counts')),
    staleTime: 0,
    ...polling,
  });
  return (
    <p className="case-counts">
      {data && data.cases > 0 && <a href="#queue">{t.caseCount({ count: data.cases })}</a>}
      {data && data.appeals > 0 && <a href="#appeals">{t.appealCount({ count: data.appeals })}</a>}
    </p>
  );
}

export function CaseQueue() {
  const { caseDesk: t, moderation, restrictions } = useToolTexts();
  const cases = usePages(
    ['case queue', 'cases'],
    (cursor) => bodyOf(api.GET('/v1/admin/cases', { params: { query: { cursor } } })),
    polling,
  );
  const appeals = usePages(
    ['case queue', 'appeals'],
    (cursor) => bodyOf(api.GET('/v1/admin/restrictions', { params: { query: { cursor } } })),
    polling,
  );
  function causeOf({ status, reasons, reports, waiting_notices }: Case) {
    if (status === 'appealed') return moderation.appeal;
    const count = reports.length + waiting_notices;
    return (
      [
        ...(count > 0 ? [t.reportCount({ count })] : []),
        ...reasons.map((name) => readableRules(moderation, name)),
      ].join(', ') || t.openedByStaff
    );
  }
  return (
    <>
      {!!appeals.data?.length && (
        <section className="case-queue">
          <h2 id="appeals">{t.appeals}</h2>
          <Table
            label={t.appeals}
            items={appeals.data}
            keyOf={({ id }) => id}
            columns={[
              {
                name: t.author,
                kind: 'main',
                cell: ({ id, person }) => (
                  <Link to={`/staff/cases/appeals/${id}`}>{person.display_name || person.id}</Link>
                ),
              },
              { name: restrictions.measure, cell: ({ statement }) => restrictions.measures[statement.measure] },
              { name: t.since, kind: 'side', cell: ({ changed_at }) => formatRecent(changed_at) },
            ]}
          />
          <More query={appeals} />
        </section>
      )}
      {!!cases.data?.length && (
        <section className="case-queue">
          <h2 id="queue">{t.queue}</h2>
          <Table
            label={t.queue}
            items={cases.data}
            keyOf={({ id }) => id}
            columns={[
              {
                name: t.content,
                kind: 'main',
                cell: ({ id, evidence, target }) => (
                  <Link to={`/staff/cases/${id}`}>
                    {evidence.text.split('\n')[0]?.slice(0, 80) || moderation.kinds[target.kind]}
                  </Link>
                ),
              },
              { name: t.kind, cell: (one) => kindName(moderation, one) },
              { name: t.author, cell: ({ author }) => author.display_name },
              { name: t.cause, cell: causeOf },
              { name: t.since, kind: 'side', cell: ({ changed_at }) => formatRecent(changed_at) },
            ]}
          />
          <More query={cases} />
        </section>
      )}
      <ProblemNote error={cases.error ?? appeals.error} />
    </>
  );
}
