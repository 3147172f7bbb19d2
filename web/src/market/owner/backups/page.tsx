/** The backups of the market, the last rehearsal of a restore, and the recovery sheet. */
import './backups.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../../../api/client';
import { formatDate } from '../../../texts/format';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Load } from '../../../ui/page';
import { ProblemNote } from '../../../ui/problem';
import { Badge } from '../badge';
import { OwnerPage, Panel } from '../owner_page';
import { RecoverySheet } from './recovery_sheet';
import { SheetConfirmation } from './sheet_confirmation';

const loadBackups = () => bodyOf(api.GET('/v1/admin/market/backups'));
type Overview = Awaited<ReturnType<typeof loadBackups>>;

const formPath = '/owner/services#backups';
const formatMoment = (time: string) => formatDate(time, { dateStyle: 'medium', timeStyle: 'short' });

export default function Backups() {
  const t = useOwnerTexts().owner;
  const query = useQuery({ queryKey: ['backups'], queryFn: loadBackups, staleTime: 0, refetchInterval: 15_000 });
  return (
    <OwnerPage title={t.nav.backups} intro={t.backups.intro}>
      <Load query={query}>
        {(overview) =>
          overview.location ? (
            <>
              <SheetConfirmation />
              <BackupList {...overview} />
              <Rehearsal {...overview} />
              <RecoverySheet location={overview.is_set_in_browser ? overview : undefined} />
            </>
          ) : (
            <Panel title={t.backups.off} hint={t.backups.offHint}>
              <div className="buttons">
                <Link className="button primary" to={formPath}>
                  {t.backups.connect}
                </Link>
              </div>
            </Panel>
          )
        }
      </Load>
    </OwnerPage>
  );
}

function BackupList({ location, s3_url, count, backups, failure }: Overview) {
  const t = useOwnerTexts().owner.backups;
  return (
    <Panel
      title={t.kept}
      hint={<span className="backup-detail">{s3_url ?? location}</span>}
      actions={
        <Link className="button plain" to={formPath}>
          {t.connection}
        </Link>
      }
    >
      {failure && (
        <ProblemNote>
          <span className="backup-detail">
            {t.failure({ time: formatMoment(failure.at) })} <span lang="en">{failure.detail}</span>
          </span>
        </ProblemNote>
      )}
      {count === 0 && !failure && <p>{t.none}</p>}
      {count > 0 && (
        <ul className="backup-list">
          {backups.map(({ moment, bytes, is_full }) => (
            <li key={moment}>
              <time dateTime={moment}>{formatMoment(moment)}</time>
              {is_full && <Badge>{t.full}</Badge>}
              <span className="quiet">{t.size({ megabytes: Math.ceil(bytes / 1e5) / 10 })}</span>
            </li>
          ))}
        </ul>
      )}
      {count > backups.length && <p className="quiet">{t.more({ count: count - backups.length })}</p>}
    </Panel>
  );
}

function Rehearsal({ rehearsal, failure }: Overview) {
  const t = useOwnerTexts().owner.backups;
  // The result is stored with the backups, so it is unknown while they cannot be read.
  if (!rehearsal && failure) return null;
  return (
    <Panel title={t.rehearsal} hint={t.rehearsalHint}>
      <p>{rehearsal ? t.outcomes[rehearsal.outcome]({ time: formatMoment(rehearsal.at) }) : t.noRehearsal}</p>
      {rehearsal && rehearsal.outcome !== 'passed' && (
        <ProblemNote>
          <span className="backup-detail" lang="en">
            {rehearsal.detail}
          </span>
        </ProblemNote>
      )}
    </Panel>
  );
}
