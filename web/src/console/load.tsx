import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { call, pollMs, queryClient } from './admin';
import { loadBetween, type Sample } from './metrics';
import { Alert } from './parts';

const pointsMax = 60;
const queryKey = ['samples'];

async function addSample() {
  const sample = await call<Sample>('/admin/load');
  return [...(queryClient.getQueryData<Sample[]>(queryKey) ?? []).slice(-pointsMax), sample];
}

function Chart({ title, values }: { title: string; values: (number | undefined)[] }) {
  const top = Math.max(1, ...values.map((value = 0) => value).filter(Number.isFinite));
  const points = values.map((value = 0, index) => `${index},${1 - Math.min(1, value / top)}`);
  return (
    <section className="panel load-chart" aria-label={title}>
      <p className="quiet">{title}</p>
      <strong>{values.at(-1)?.toLocaleString('en') ?? '–'}</strong>
      <svg viewBox={`0 0 ${Math.max(1, values.length - 1)} 1`} preserveAspectRatio="none" aria-hidden>
        <polyline points={points.join(' ')} />
      </svg>
    </section>
  );
}

export function Load({ nodes }: { nodes: string[] }) {
  const [chosen, choose] = useState('');
  const name = nodes.includes(chosen) ? chosen : '';
  const { data = [], error } = useQuery({ queryKey, queryFn: addSample, refetchInterval: pollMs, gcTime: 0 });
  const loads = data.slice(1).map((sample, index) => loadBetween(data[index]!, sample, name));
  return (
    <>
      <div className="spread">
        <h2>Load</h2>
        <div>
          <select aria-label="Load of" value={name} onChange={(event) => choose(event.target.value)}>
            <option value="">All nodes</option>
            {nodes.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </div>
      </div>
      <Alert error={error} />
      <div className="panels">
        <Chart title="Requests per second" values={loads.map((one) => one.requests)} />
        <Chart title="Decisions per second" values={loads.map((one) => one.decisions)} />
        <Chart title="99% answered within, ms" values={loads.map((one) => one.p99Ms)} />
        <Chart title="Followers that lag" values={loads.map((one) => one.behind)} />
      </div>
    </>
  );
}
