/** Shows the use of the server's disk, about when it will be full, and the move of the pictures to a bucket. */
import './page.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../../../api/client';
import { formatDate } from '../../../texts/format';
import { currentLanguage } from '../../../texts/language';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Load } from '../../../ui/page';
import { ProblemNote } from '../../../ui/problem';
import { OwnerPage, Panel } from '../owner_page';

const loadUsage = () => bodyOf(api.GET('/v1/admin/market/disk'));
type Usage = Awaited<ReturnType<typeof loadUsage>>;

const parts = ['picture', 'data', 'backup', 'other', 'free'] as const;
const dayMs = 86_400_000;
/** A nearer end is a problem, and is named by its day. */
const urgentDays = 60;

function formatBytes(bytes: number): string {
  const [unit, value] = bytes >= 1e9 ? ['gigabyte', bytes / 1e9] : ['megabyte', bytes / 1e6];
  const maximumFractionDigits = value < 100 ? 1 : 0;
  return new Intl.NumberFormat(currentLanguage(), { style: 'unit', unit, maximumFractionDigits }).format(value);
}

export default function DiskPage() {
  const t = useOwnerTexts().owner;
  const query = useQuery({ queryKey: ['disk'], queryFn: loadUsage, staleTime: 0, refetchInterval: 15_000 });
  return (
    <OwnerPage title={t.nav.disk} intro={t.disk.intro}>
      <Load query={query}>
        {(usage) => (
          <>
            <Panel
              title={t.disk.size({ size: formatBytes(usage.capacity_bytes) })}
              hint={t.disk.server({ name: usage.node })}
            >
              <Parts {...usage} />
              <Forecast {...usage} readAt={query.dataUpdatedAt} />
            </Panel>
            <Pictures {...usage} />
          </>
        )}
      </Load>
    </OwnerPage>
  );
}

function Parts(usage: Usage) {
  const t = useOwnerTexts().owner.disk;
  const shown = parts.filter((part) => part !== 'backup' || usage.backup_bytes > 0);
  return (
    <>
      <div className="disk-bar" aria-hidden>
        {shown.map((part) => (
          <span key={part} className={`disk-${part}`} style={{ flexGrow: usage[`${part}_bytes`] }} />
        ))}
      </div>
      <dl className="disk-parts">
        {shown.map((part) => (
          <div key={part}>
            <dt>
              <span className={`disk-${part}`} /> {t.parts[part]}
            </dt>
            <dd>{formatBytes(usage[`${part}_bytes`])}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function Forecast({ growth_bytes_per_day: growth, full_at, readAt }: Usage & { readAt: number }) {
  const t = useOwnerTexts().owner.disk;
  const pace = growth ? t.growth({ size: formatBytes(growth) }) : '';
  if (!full_at) return <p>{typeof growth === 'number' ? `${pace} ${t.lasts}` : t.tooEarly}</p>;
  const days = (Date.parse(full_at) - readAt) / dayMs;
  if (days >= urgentDays)
    return <p>{`${pace} ${t.fullIn({ month: formatDate(full_at, { month: 'long', year: 'numeric' }) })}`}</p>;
  const end = days < 0.5 ? t.fullNow : t.fullOn({ day: formatDate(full_at) });
  return <ProblemNote>{`${pace} ${end} ${t.advice}`}</ProblemNote>;
}

function Pictures({ has_picture_bucket, picture_move: move }: Usage) {
  const t = useOwnerTexts().owner.disk;
  if (!has_picture_bucket)
    return (
      <Panel title={t.onDisk} hint={t.onDiskHint}>
        <div className="buttons">
          <Link className="button primary" to="/owner/services#pictures">
            {t.connect}
          </Link>
        </div>
      </Panel>
    );
  return (
    <Panel title={t.inBucket}>
      <p role="status">{!move ? t.onlyNew : move.is_complete ? t.complete : t.moving({ count: move.moved })}</p>
      {move?.failure && (
        <ProblemNote>
          {t.failure} <span lang="en">{move.failure}</span>
        </ProblemNote>
      )}
    </Panel>
  );
}
