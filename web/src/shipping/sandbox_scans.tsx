/** Lets the two people of an order play the carrier of the sandbox. */
import './sandbox_scans.css';

import { api, bodyOf } from '../api/client';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { ProblemNote } from '../ui/problem';

export const SANDBOX_CARRIER = 'Sandbox Post';

const usualScans = ['accepted', 'in_transit', 'out_for_delivery', 'ready_for_pickup', 'delivered'] as const;
const otherScans = ['delivery_failed', 'returned_to_sender'] as const;
type Scan = (typeof usualScans)[number] | (typeof otherScans)[number];

interface SandboxScansProps {
  shipmentId: string;
  /** The kinds of the scans so far. */
  done: readonly string[];
  onPlayed: () => unknown;
}

export function SandboxScans({ shipmentId, done, onPlayed }: SandboxScansProps) {
  const t = useTexts().sandbox_scans;
  const play = useAction(async (kind: Scan) => {
    const params = { path: { id: shipmentId } };
    await bodyOf(api.POST('/v1/sandbox/shipments/{id}/scans', { params, body: { kind } }));
    await onPlayed();
  });
  if (done.includes('delivered') || done.includes('returned_to_sender')) return null;
  const later = usualScans.filter((_, index) => !usualScans.slice(index).some((kind) => done.includes(kind)));
  const offered =
    done.length === 0 ? later.slice(0, 1) : [...later, ...otherScans.filter((one) => !done.includes(one))];
  return (
    <div className="sandbox-scans" role="group" aria-label={t.title}>
      <p>
        <strong>{t.title}</strong> <span className="quiet">{t.text}</span>
      </p>
      <div className="buttons">
        {offered.map((kind) => (
          <Button key={kind} isPending={play.isPending && play.input === kind} onPress={() => play.run(kind)}>
            {t.kinds[kind]}
          </Button>
        ))}
      </div>
      <ProblemNote error={play.error} />
    </div>
  );
}
