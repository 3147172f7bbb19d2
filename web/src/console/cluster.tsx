import { Button } from '../ui/button';
import { pollMs, useAdmin, useCommand } from './admin';
import { Load } from './load';
import { Alert } from './parts';

interface ClusterNode {
  node: string;
  state: 'active' | 'draining';
  reachable: boolean;
  admin: string;
  leaders: number;
  replicas: number;
}
interface Partition {
  partition: number;
  leader?: string | null;
  replicas: string[];
  learners: string[];
}

const roles = ['leader', 'follower', 'learner', 'absent'] as const;

function roleOf(node: string, { leader, replicas, learners }: Partition): (typeof roles)[number] {
  if (leader === node) return 'leader';
  if (replicas.includes(node)) return 'follower';
  return learners.includes(node) ? 'learner' : 'absent';
}

function NodeCard({ node, partitions }: { node: ClusterNode; partitions: Partition[] }) {
  const command = useCommand();
  const name = node.node;
  const path = `/admin/nodes/${name}`;
  const runIfConfirmed = (question: string, request: Parameters<typeof command.run>[0]) => () =>
    confirm(question) && command.run(request);
  return (
    <section className="panel" aria-label={name} data-unreachable={!node.reachable || undefined}>
      <div className="spread">
        <h2>
          <a href={`//${node.admin}/console`}>{name}</a>
        </h2>
        <span className="node-state">{node.reachable ? node.state : 'unreachable'}</span>
      </div>
      <p className="quiet">
        {node.replicas} replicas, {node.leaders} leading
      </p>
      <div className="partition-map">
        {partitions.map((one) => {
          const role = roleOf(name, one);
          return (
            <button
              key={one.partition}
              data-role={role}
              aria-label={`Partition ${one.partition}: ${role}`}
              disabled={role !== 'follower' || !node.reachable}
              onClick={runIfConfirmed(`Make ${name} the leader of partition ${one.partition}?`, [
                `/admin/partitions/${one.partition}/transfer`,
                'POST',
                { to: name },
              ])}
            >
              {one.partition}
            </button>
          );
        })}
      </div>
      <div className="spread">
        {node.state === 'active' ? (
          <Button onPress={runIfConfirmed(`Move all replicas off ${name}?`, [`${path}/drain`, 'POST', {}])}>
            Drain
          </Button>
        ) : (
          <Button onPress={() => command.run([`${path}/keep`, 'POST', {}])}>Keep</Button>
        )}
        {node.state === 'draining' && node.replicas === 0 && (
          <Button onPress={runIfConfirmed(`Remove ${name}? It cannot come back with its data.`, [path, 'DELETE'])}>
            Remove
          </Button>
        )}
      </div>
      <Alert error={command.error} />
    </section>
  );
}

export function Cluster() {
  const nodes = useAdmin<ClusterNode[]>('/admin/nodes', pollMs);
  const { data: partitions = [], error } = useAdmin<Partition[]>('/admin/partitions', pollMs);
  const byName = [...(nodes.data ?? [])].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
  const failure = nodes.error ?? error;
  return (
    <>
      <h1>Cluster</h1>
      <Alert error={failure && new Error(`The map is out of date. ${failure.message}`)} />
      <div className="spread quiet">
        <p>
          {partitions.filter((one) => one.leader).length} of {partitions.length} partitions have a leader. Press a
          follower to make it the leader.
        </p>
        <ul className="spread">
          {roles.map((role) => (
            <li key={role}>
              <i data-role={role} /> {role}
            </li>
          ))}
        </ul>
      </div>
      <div className="panels">
        {byName.map((node) => (
          <NodeCard key={node.node} node={node} partitions={partitions} />
        ))}
      </div>
      <Load />
    </>
  );
}
