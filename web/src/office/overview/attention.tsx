/** The queues in which something waits for staff. */
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router-dom';

import { api, bodyOf } from '../../api/client';
import { useToolTexts } from '../../texts/tool_texts';
import { Icon } from '../../ui/icons';
import { Load } from '../../ui/page';

const queues = [
  ['disputes', '/staff/disputes'],
  ['cases', '/staff/cases'],
  ['appeals', '/staff/cases'],
  ['tickets', '/staff/tickets'],
  ['approvals', '/staff/approvals'],
  ['payouts', '/staff/payouts?with=problem'],
  ['payments', '/staff/money'],
  ['debts', '/staff/debts'],
] as const;

export function Attention() {
  const t = useToolTexts().overview;
  const query = useQuery({
    queryKey: ['attention'],
    queryFn: () => bodyOf(api.GET('/v1/admin/overview/attention')),
    staleTime: 0,
    refetchInterval: 60_000,
  });
  return (
    <section className="attention" aria-labelledby="attention">
      <h2 id="attention">{t.attention}</h2>
      <Load query={query} ghost={<p />}>
        {(counts) => {
          const waiting = queues.filter(([name]) => counts[name] > 0);
          return waiting.length === 0 ? (
            <p className="quiet">
              <Icon name="check" />
              {t.nothingWaits}
            </p>
          ) : (
            <ul>
              {waiting.map(([name, path]) => (
                <li key={name}>
                  <Link to={path}>
                    <strong>
                      {counts[name]}
                      {counts[name] === counts.count_max && '+'}
                    </strong>{' '}
                    {t.waiting[name]({ count: counts[name] })}
                  </Link>
                </li>
              ))}
            </ul>
          );
        }}
      </Load>
    </section>
  );
}
