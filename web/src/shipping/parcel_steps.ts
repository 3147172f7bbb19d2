import type { Order } from '../api/types';
import { useTexts } from '../texts/language';
import { type Shipment, useShipment } from './shipments';

/** The steps of an order's parcels that its own history does not have. */
export function useParcelSteps(order: Order | undefined): { at: string; text: string }[] {
  const t = useTexts().labels;
  const stepsOf = (shipment: Shipment | undefined, inHistory: string[]) => {
    if (!shipment?.bought_at) return [];
    const scans = shipment.scans.filter(({ kind }) => !inHistory.includes(kind));
    const steps = [
      { at: shipment.bought_at, text: t.created },
      ...scans.map(({ at, kind }) => ({ at, text: t.scans[kind] })),
    ];
    return shipment.is_return ? steps.map(({ at, text }) => ({ at, text: t.ofReturn({ step: text }) })) : steps;
  };
  const outbound = useShipment(order?.labels?.outbound);
  const back = useShipment(order?.labels?.return);
  return [...stepsOf(outbound, ['accepted', 'delivered']), ...stepsOf(back, ['accepted'])];
}
