/** The health of the nodes: a drawing of their links, and the faults that a sandbox can inject. */
import { Button } from '../ui/button';
import { pollMs, useAdmin, useCommand } from './admin';
import { Alert, words } from './parts';

interface Link {
  to: string;
  state: string;
  round_trip_us: number | null;
}
export interface Health {
  node: string;
  state: string;
  sentence: string | null;
  sync_us: number | null;
  links: Link[];
  fault: string | null;
}

export const useHealth = () => useAdmin<Health[]>('/admin/health', pollMs).data ?? [];

const milliseconds = (us: number) => `${(us / 1000).toFixed(us < 10_000 ? 1 : 0)} ms`;
/** With more nodes, only bad links have a label. */
const labelledNodesMax = 5;
/** Labels are off the middle, where diagonals cross. */
const labelShare = 0.38;

export const isSick = (health?: Health) =>
  Boolean(health?.sentence) && !['recovering', 'maintenance', 'indexing', 'draining'].includes(health?.state ?? '');

function describe({ state, round_trip_us }: Link) {
  if (state === 'missing_link') return 'down';
  if (state === 'failing_link') return 'failing';
  return round_trip_us === null ? '' : milliseconds(round_trip_us);
}

function LinkDrawing({ nodes }: { nodes: Health[] }) {
  const places = nodes.map((node, index) => {
    const angle = (2 * Math.PI * index) / nodes.length;
    return { node, x: 160 + 125 * Math.sin(angle), y: 130 - 100 * Math.cos(angle) };
  });
  const lines = places.flatMap((from, index) =>
    places.slice(index + 1).flatMap((to) => {
      const link =
        from.node.links.find((one) => one.to === to.node.node) ??
        to.node.links.find((one) => one.to === from.node.node);
      return link ? [{ from, to, link, name: `${from.node.node} to ${to.node.node}` }] : [];
    }),
  );
  const height = Math.max(...places.map((one) => one.y)) + 30;
  const summary = lines.map(({ name, link }) => `${name}: ${describe(link)}`).join(', ');
  return (
    <svg className="links" viewBox={`0 0 320 ${height}`} role="img" aria-label={summary}>
      {lines.map(({ from, to, link, name }) => (
        <line key={name} data-state={link.state} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      ))}
      {lines
        .filter(({ link }) => nodes.length <= labelledNodesMax || link.state !== 'well')
        .map(({ from, to, link, name }) => (
          <text key={name} x={from.x + labelShare * (to.x - from.x)} y={from.y + labelShare * (to.y - from.y)}>
            {describe(link)}
          </text>
        ))}
      {places.map(({ node, x, y }) => (
        <g key={node.node} data-state={isSick(node) ? node.state : 'well'}>
          <circle cx={x} cy={y} r={18} />
          <text x={x} y={y}>
            {node.node.split('.')[0]}
          </text>
        </g>
      ))}
    </svg>
  );
}

export function Links({ nodes }: { nodes: Health[] }) {
  if (nodes.length < 2) return null;
  return (
    <section className="panel" aria-label="Health">
      <h2>Health</h2>
      <div className="panels">
        <LinkDrawing nodes={nodes} />
        <ul className="panel-column">
          {nodes.map((one) => (
            <li key={one.node} className={isSick(one) ? 'problem-note' : 'quiet'}>
              {one.sentence ?? `${one.node}: ${words(one.state)}`}
              {!one.sentence && one.sync_us !== null && `, a sync takes ${milliseconds(one.sync_us)}`}
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

/** Shows nothing unless the node has the option admin.faults. */
export function NodeFaults({ health }: { health: Health }) {
  const faults = useAdmin<{ is_enabled: boolean }>('/admin/fault');
  const command = useCommand();
  if (!faults.data?.is_enabled) return null;
  const inject = (fault: object) => () => command.run([`/admin/nodes/${health.node}/fault`, 'PUT', fault]);
  return (
    <>
      {health.fault && (
        <div className="spread">
          <p role="status">Fault: {health.fault}.</p>
          <Button onPress={() => command.run(['/admin/fault', 'DELETE'])}>End all faults</Button>
        </div>
      )}
      <details>
        <summary>Inject a fault for 30 s</summary>
        <div className="buttons">
          <Button onPress={inject({ kind: 'slow_disk' })}>Slow the disk</Button>
          <Button onPress={inject({ kind: 'hang_disk' })}>Hang the disk</Button>
          {health.links.map(({ to }) => (
            <Button key={to} onPress={inject({ kind: 'cut_link', peer: to })}>
              Cut the link to {to}
            </Button>
          ))}
        </div>
      </details>
      <Alert error={command.error} />
    </>
  );
}
