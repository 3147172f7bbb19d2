export interface Timed {
  at: string;
}

/**
 * Returns messages and steps as one list by time. The messages keep their order, although the clocks of two
 * servers may have given them times that disagree with it.
 */
export function mergeByTime<Entry extends Timed>(messages: Entry[], steps: Entry[]): Entry[] {
  const timeOf = ({ at }: Timed) => Date.parse(at);
  const waiting = [...steps].sort((one, other) => timeOf(one) - timeOf(other));
  const merged: Entry[] = [];
  for (const message of messages) {
    const later = waiting.findIndex((step) => timeOf(step) > timeOf(message));
    merged.push(...waiting.splice(0, later < 0 ? waiting.length : later), message);
  }
  return [...merged, ...waiting];
}
