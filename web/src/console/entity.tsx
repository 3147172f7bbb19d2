import { useInfiniteQuery } from '@tanstack/react-query';

import { Button } from '../ui/button';
import { call, useAdmin } from './admin';
import { KillActor } from './kill_actor';
import { Alert, utcTime, words } from './parts';

interface Inspected {
  kind: string;
  version: number;
  partition: number;
  state: unknown;
  timers: { name: string; due: string }[];
  events: { version: number; at: string; type: string; fields: unknown }[];
  more: boolean;
}
interface Decision {
  depth: number;
  entity: string;
  kind: string;
  version: number;
  at: string;
  by?: string | null;
  events: string[];
}

const Json = ({ value }: { value: unknown }) => <pre tabIndex={0}>{JSON.stringify(value, null, 2)}</pre>;

function Trace({ id }: { id: string }) {
  const { data, error } = useAdmin<{ decisions: Decision[]; incomplete: string[] }>(`/admin/entities/${id}/trace`);
  let rootMs = 0;
  return (
    <section className="panel" aria-label="Causes and effects">
      <h2>Causes and effects</h2>
      <Alert error={error} />
      <ol className="causal-tree">
        {data?.decisions.map(({ depth, entity, kind, version, at, by, events }) => {
          if (depth === 0) rootMs = Date.parse(at);
          return (
            <li
              key={`${entity}/${version}`}
              className="spread"
              aria-level={depth + 1}
              style={{ marginLeft: `min(${depth}rem, 50%)` }}
            >
              <a href={`#entities/${entity}/${version}`} title={entity} aria-current={entity === id}>
                {words(`${kind}: ${events.join(', ')}`)}
              </a>
              <span className="quiet" title={`by ${by ?? 'the system'}`}>
                {depth === 0 ? utcTime(at) : `${Date.parse(at) - rootMs} ms`}
              </span>
            </li>
          );
        })}
      </ol>
      {!!data?.incomplete.length && <p className="quiet">Not read completely: {data.incomplete.join(', ')}</p>}
    </section>
  );
}

function State({ id, asOf }: { id: string; asOf: number }) {
  const { data, error } = useAdmin<Inspected>(`/admin/entities/${id}?as_of=${asOf}`);
  return (
    <section className="panel" aria-label="State">
      <div className="spread">
        <h2>{asOf ? `State after event ${asOf}` : 'State now'}</h2>
        {asOf > 0 && <a href={`#entities/${id}`}>Show the present</a>}
      </div>
      <Alert error={error} />
      {data?.timers.map(({ name, due }) => (
        <p key={name} className="quiet">
          Timer {name} is due {utcTime(due)}
        </p>
      ))}
      <Json value={data?.state} />
    </section>
  );
}

export function Entity({ id, asOf }: { id: string; asOf: number }) {
  const history = useInfiniteQuery({
    queryKey: ['history', id],
    queryFn: ({ pageParam }) => call<Inspected>(`/admin/entities/${id}?history=1&after=${pageParam}`),
    initialPageParam: 0,
    getNextPageParam: (last) => (last.more ? last.events.at(-1)?.version : undefined),
  });
  const pages = history.data?.pages;
  if (!pages?.[0]) return <Alert error={history.error} />;
  return (
    <>
      <h1>{id}</h1>
      <p className="quiet">
        {words(pages[0].kind)}, version {pages[0].version}, partition {pages[0].partition}
      </p>
      <div className="panels wide">
        <div className="panel-column">
          <KillActor key={id} id={id} />
          <Trace id={id} />
          <section className="panel" aria-label="History">
            <h2>History</h2>
            <ol>
              {pages
                .flatMap((page) => page.events)
                .map(({ version, at, type, fields }) => (
                  <li key={version} className="spread">
                    <a href={`#entities/${id}/${version}`} aria-current={version === asOf}>
                      {version}. {words(type)}
                    </a>
                    <span className="quiet">{utcTime(at)}</span>
                    {version === asOf && <Json value={fields} />}
                  </li>
                ))}
            </ol>
            <Alert error={history.error} />
            {history.hasNextPage && <Button onPress={history.fetchNextPage}>Later events</Button>}
          </section>
        </div>
        <State id={id} asOf={asOf} />
      </div>
    </>
  );
}
