import { useState } from 'react';

import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { call, useAdmin } from './admin';
import { Alert } from './parts';

interface Recovery {
  version_before: number;
  version: number;
  recovery_us: number;
}

/** Shows nothing unless the node has the option admin.faults. */
export function KillActor({ id }: { id: string }) {
  const faults = useAdmin<{ is_enabled: boolean }>('/admin/fault');
  const [recovery, setRecovery] = useState<Recovery>();
  const kill = useAction(async () => {
    setRecovery(undefined);
    setRecovery(await call<Recovery>(`/admin/entities/${id}/kill`, 'POST'));
  });
  if (!faults.data?.is_enabled) return null;
  return (
    <section className="panel" aria-label="Fault">
      <div className="spread">
        <h2>Fault</h2>
        <Button onPress={kill.run}>Kill the actor</Button>
      </div>
      <Alert error={kill.error} />
      <p role="status" className="quiet">
        {recovery
          ? `Killed at version ${recovery.version_before}. A new actor answered at version ${recovery.version} ` +
            `after ${(recovery.recovery_us / 1000).toFixed(1)} ms.`
          : 'A new actor loads the entity from its stored events.'}
      </p>
    </section>
  );
}
