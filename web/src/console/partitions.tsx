import { useState } from 'react';

import { Button } from '../ui/button';
import { pollMs, useAdmin, useCommand } from './admin';
import { Alert } from './parts';

export interface Partition {
  partition: number;
  leader?: string | null;
  replicas: string[];
  learners: string[];
  home?: string | null;
  first_slot: number;
  slots: number;
}
interface Move {
  source: number;
  target: number;
  slots: number;
  phase: string;
}

interface Resizing {
  automatic: boolean;
  phase: keyof typeof phases;
  last_move?: { reason: keyof typeof reasons; at: string } | null;
}

const phases = {
  off: 'Automatic splits and merges are off.',
  settled: 'Splits and merges are automatic, and none is due.',
  measuring: 'The cluster is measuring its partitions before it splits or merges one.',
  moving: 'Automatic splits and merges continue after the running one.',
  placing: 'Automatic splits and merges wait until the replicas are in place.',
  held: 'Automatic splits and merges pause, because an operator has made one.',
  node_unavailable: 'Automatic splits and merges wait for a node.',
  draining: 'Automatic splits and merges wait until the drained node is removed.',
  upgrading: 'Automatic splits and merges wait for the end of the upgrade.',
};
const reasons = {
  manual: 'by an operator',
  workers: 'to give each worker an equal share',
  placement: 'to follow a home or a label',
  load: 'because a partition was busy',
  size: 'because a partition was large',
  surplus: 'because a partition was not needed',
};

/** Shows whether the cluster splits and merges by itself, and turns that on or off. */
function AutomaticResizing() {
  const command = useCommand();
  const status = useAdmin<Resizing>('/admin/resizing', pollMs).data;
  if (!status) return null;
  const last = status.last_move;
  const wanted = status.automatic ? 'off' : 'on';
  return (
    <>
      <div className="spread">
        <p className="quiet">
          {phases[status.phase]}
          {last && ` The last move began on ${new Date(last.at).toLocaleString()}, ${reasons[last.reason]}.`}
        </p>
        <Button
          onPress={() =>
            confirm(`Turn automatic splits and merges ${wanted}?`) &&
            command.run([`/admin/resizing/${wanted}`, 'POST', {}])
          }
        >
          Turn {wanted}
        </Button>
      </div>
      <Alert error={command.error} />
    </>
  );
}

/** Shows the partitions in the order of their slots, and splits or merges the chosen one. */
export function Slots({ partitions }: { partitions: Partition[] }) {
  const [number, choose] = useState(0);
  const command = useCommand();
  const move = useAdmin<Move[]>('/admin/moves', pollMs).data?.[0];
  const bySlot = partitions.filter((one) => one.slots > 0).sort((a, b) => a.first_slot - b.first_slot);
  const chosen = bySlot.find((one) => one.partition === number) ?? bySlot[0];
  if (!chosen) return null;
  const below = bySlot[bySlot.indexOf(chosen) - 1];
  const start = (action: string, question: string) => () =>
    confirm(question) && command.run([`/admin/partitions/${chosen.partition}/${action}`, 'POST', {}]);
  return (
    <section className="panel" aria-label="Slots">
      <div className="slot-map">
        {bySlot.map((one) => (
          <button
            key={one.partition}
            style={{ flexGrow: one.slots }}
            aria-label={`Partition ${one.partition}`}
            aria-pressed={one === chosen}
            onClick={() => choose(one.partition)}
          >
            {one.partition}
          </button>
        ))}
      </div>
      <div className="spread">
        <p className="quiet" role="status">
          {move
            ? `${move.slots} slots move from partition ${move.source} to ${move.target}: ${move.phase}.`
            : `Partition ${chosen.partition}${chosen.home ? `, at home in ${chosen.home},` : ''} has the slots ${chosen.first_slot} to ${chosen.first_slot + chosen.slots - 1}.`}
        </p>
        <div className="spread">
          <Button
            isDisabled={!!move || chosen.slots < 2}
            onPress={start('split', `Split partition ${chosen.partition} in half?`)}
          >
            Split
          </Button>
          <Button
            isDisabled={!!move || !below}
            onPress={start('merge', `Merge partition ${chosen.partition} into ${below?.partition}?`)}
          >
            Merge
          </Button>
        </div>
      </div>
      <Alert error={command.error} />
      <AutomaticResizing />
    </section>
  );
}
