/** Tells staff what fails in the market, and which change of a connected service waits. */
import './trouble_banner.css';

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';

import { api, bodyOf } from '../api/client';
import { useMe } from '../api/queries';
import { formatDate } from '../texts/format';
import { textOf, useTexts } from '../texts/language';
import { Icon } from './icons';

const pageOfProbe: Record<string, string> = {
  backup: '/owner/backups',
  rehearsal: '/owner/backups',
  disk: '/owner/disk',
  mail_server: '/owner/services#mail',
  mail_delivery: '/owner/services#mail',
  payment_provider: '/owner/services#stripe',
  payouts: '/staff/payouts?with=problem',
  carrier: '/owner/services#sendcloud',
  books: '/staff/books',
};

const formatTime = (time: string) => formatDate(time, { dateStyle: 'medium', timeStyle: 'short' });

export const troublesQuery = { queryKey: ['troubles'], queryFn: () => bodyOf(api.GET('/v1/admin/market/troubles')) };

export function TroubleBanner() {
  const t = useTexts().troubles;
  const { data } = useQuery({ ...troublesQuery, staleTime: 0, refetchInterval: 30_000 });
  if (!data || data.data.length + data.waiting_changes.length === 0) return null;
  return (
    <section aria-label={t.title} aria-live="polite">
      {data.data.map(({ probe, since, detail }) => (
        <TroubleLine
          key={probe + detail}
          title={textOf(t.probes, probe) ?? probe}
          text={t.since({ time: formatTime(since) })}
          {...(probe === 'labels' ? { path: `/staff/orders/${detail}` } : { path: pageOfProbe[probe], detail })}
        />
      ))}
      {data.waiting_changes.map(({ service, due_at }) => (
        <TroubleLine
          key={service}
          title={t.change({ service: textOf(t.services, service) ?? service })}
          text={t.changeDue({ time: formatTime(due_at) })}
          path={`/owner/services#${service.replace('_test', '')}`}
        />
      ))}
    </section>
  );
}

export function TroubleLine({
  title,
  text,
  detail,
  path,
}: {
  title: string;
  text: string;
  detail?: string;
  path?: string;
}) {
  const t = useTexts().troubles;
  const isAdministrator = useMe()?.roles.includes('administrator');
  return (
    <div className="trouble-banner">
      <Icon name="warning" />
      <div>
        <strong>{title}</strong> {text} {isAdministrator && path && <Link to={path}>{t.look}</Link>}
        {detail && <p lang="en">{detail}</p>}
      </div>
    </div>
  );
}
