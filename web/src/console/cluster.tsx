import { useState } from 'react';

import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { call, Conflict, pollMs, useAdmin, useCommand } from './admin';
import { isSick, Links, NodeFaults, useHealth, type Health } from './health';
import { Load } from './load';
import { Slots, type Partition } from './partitions';
import { Alert } from './parts';

interface ClusterNode {
  node: string;
  state: 'active' | 'draining';
  reachable: boolean;
  role: keyof typeof nodeRoles;
  region: string;
  labels: string[];
  admin: string;
  links: string;
  leaders: number;
  replicas: number;
  in_maintenance: true | null;
}
interface JoinToken {
  token: string;
  expires_at: string;
}
interface Format {
  data_format: number;
  program_format: number;
}

const nodeRoles = { all: 'gateway and data', gateway: 'gateway only', data: 'data only' };
const roles = ['leader', 'follower', 'learner', 'absent'] as const;

function roleOf(node: string, { leader, replicas, learners }: Partition): (typeof roles)[number] {
  if (leader === node) return 'leader';
  if (replicas.includes(node)) return 'follower';
  return learners.includes(node) ? 'learner' : 'absent';
}

interface NodeProps {
  node: ClusterNode;
  nodes: ClusterNode[];
  partitions: Partition[];
  health: Health | undefined;
  /** The sentences of the other nodes that are sick. */
  sickness: string[];
}

function drainQuestion({ node, nodes, partitions }: NodeProps) {
  const left = nodes.filter((one) => one !== node && one.state === 'active' && one.role !== 'gateway').length;
  const replicas = Math.max(0, ...partitions.map((one) => one.replicas.length));
  const warning =
    ` No other node can take them, so each partition keeps only ${left} of ${replicas} replicas.` +
    ' For a reboot or a repair, choose Maintenance instead.';
  return `Move all replicas off ${node.node}?${left < replicas ? warning : ''}`;
}

function NodeCard(props: NodeProps) {
  const { node, partitions, health, sickness } = props;
  const command = useCommand();
  const name = node.node;
  const path = `/admin/nodes/${name}`;
  const runIfConfirmed = (question: string, request: Parameters<typeof command.run>[0]) => () =>
    confirm(question) && command.run(request);
  const startMaintenance = () =>
    (sickness.length === 0 || confirm(`${sickness.join('. ')}. So stopping ${name} may stop the market. Continue?`)) &&
    command.run([`${path}/maintenance`, 'POST', {}]);
  return (
    <section className="panel" aria-label={name} data-unwell={!node.reachable || isSick(health) || undefined}>
      <div className="spread">
        <h2>
          <a href={`//${node.admin}/console`}>{name}</a>
        </h2>
        <span className="node-state">{node.reachable ? node.state : 'unreachable'}</span>
      </div>
      <p className="quiet">
        {[nodeRoles[node.role], node.region, ...node.labels.map((one) => `#${one}`)].filter(Boolean).join(' · ')}
        <br />
        {node.replicas} replicas, {node.leaders} leading
      </p>
      {health?.sentence && <p className="node-health">{health.sentence}</p>}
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
          <Button onPress={runIfConfirmed(drainQuestion(props), [`${path}/drain`, 'POST', {}])}>Drain</Button>
        ) : (
          <Button onPress={() => command.run([`${path}/keep`, 'POST', {}])}>Keep</Button>
        )}
        {node.in_maintenance ? (
          <Button onPress={() => command.run([`${path}/maintenance`, 'DELETE'])}>End maintenance</Button>
        ) : (
          node.state === 'active' && props.nodes.length > 1 && <Button onPress={startMaintenance}>Maintenance</Button>
        )}
        {node.state === 'draining' && node.replicas === 0 && (
          <Button onPress={runIfConfirmed(`Remove ${name}? It cannot come back with its data.`, [path, 'DELETE'])}>
            Remove
          </Button>
        )}
      </div>
      <Alert error={command.error} />
      {health && <NodeFaults health={health} />}
    </section>
  );
}

function JoinCommands({ nodes }: { nodes: ClusterNode[] }) {
  let number = nodes.length + 1;
  while (nodes.some((one) => one.node === `n${number}`)) number++;
  const name = `n${number}`;
  const join = nodes.filter((one) => one.reachable).map((one) => one.links);
  const lines = [
    '# In the folder of `resalehub cert init`; the running nodes need their certificates from it too:',
    `resalehub cert node ${name} --dir .`,
    `# On the new machine, with ca.pem, ${name}.pem, ${name}.key and the options of the other nodes:`,
    `resalehub serve --config node.toml --node.name=${name} --join=${join.join(',')} \\`,
    `  --links.address=0.0.0.0 --links.advertise="$(hostname -f):7080" \\`,
    `  --links.authority=ca.pem --links.certificate=${name}.pem --links.key=${name}.key`,
  ];
  return (
    <section className="panel" aria-label="Add a node">
      <p role="status">This cluster cannot start processes. Run these commands, and the node appears here.</p>
      <pre>{lines.join('\n')}</pre>
    </section>
  );
}

function SetupCommand({ token, expires_at }: JoinToken) {
  return (
    <section className="panel" aria-label="Add a node">
      <p role="status">
        Install the package on one new machine, and run this there before {new Date(expires_at).toLocaleTimeString()}.
        Keep the token secret: it gives access to all data.
      </p>
      <pre className="join-command">sudo resalehub setup --join {token}</pre>
    </section>
  );
}

function DataFormat() {
  const { data } = useAdmin<Format>('/admin/format', 5 * pollMs);
  return (
    data && (
      <p className="quiet">
        Data format {data.data_format}
        {data.program_format > data.data_format && `; the gate to ${data.program_format} is shut`}
      </p>
    )
  );
}

export function Cluster() {
  const [token, setToken] = useState<JoinToken>();
  // Only `resalehub up` starts processes, and only a node of `resalehub setup` makes tokens.
  const add = useAction(async () => {
    setToken(undefined);
    await call('/admin/nodes', 'POST', {}).catch(async (refusal: unknown) => {
      if (!(refusal instanceof Conflict)) throw refusal;
      setToken(await call<JoinToken>('/admin/join-tokens', 'POST'));
    });
  });
  const nodes = useAdmin<ClusterNode[]>('/admin/nodes', pollMs);
  const { data: partitions = [], error } = useAdmin<Partition[]>('/admin/partitions', pollMs);
  const health = useHealth();
  const byName = [...(nodes.data ?? [])].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
  const failure = nodes.error ?? error;
  return (
    <>
      <div className="spread">
        <h1>Cluster</h1>
        <div className="spread">
          <DataFormat />
          <Button onPress={() => add.run()}>Add a node</Button>
        </div>
      </div>
      {add.error instanceof Conflict ? <JoinCommands nodes={byName} /> : <Alert error={add.error} />}
      {token && <SetupCommand {...token} />}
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
          <NodeCard
            key={node.node}
            node={node}
            nodes={byName}
            partitions={partitions}
            health={health.find((one) => one.node === node.node)}
            sickness={health.filter((one) => one.node !== node.node && isSick(one)).map((one) => one.sentence ?? '')}
          />
        ))}
      </div>
      <Links nodes={health} />
      <Slots partitions={partitions} />
      <Load nodes={byName.map((one) => one.node)} />
    </>
  );
}
