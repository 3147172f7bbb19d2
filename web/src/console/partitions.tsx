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
    </section>
  );
}
