/** Computes the load of nodes from two responses of /admin/load. */

export interface Sample {
  bounds_us: number[];
  nodes: { node: string; at: string; decisions: number; members_behind: number; requests: number[] }[];
}

/** Returns the load of the named node, or that of all nodes together if the name is empty. */
export function loadBetween(before: Sample, after: Sample, name: string) {
  const byDuration: number[] = [];
  let decisions = 0;
  let behind = 0;
  for (const now of after.nodes) {
    const then = before.nodes.find((one) => one.node === now.node);
    if (!then || then.at >= now.at || (name && name !== now.node)) continue;
    // The counters of a restarted node fall.
    const perSecond = (count: number) => (Math.max(0, count) * 1000) / (Date.parse(now.at) - Date.parse(then.at));
    now.requests.forEach(
      (count, at) => (byDuration[at] = (byDuration[at] ?? 0) + perSecond(count - then.requests[at]!)),
    );
    decisions += perSecond(now.decisions - then.decisions);
    behind += now.members_behind;
  }
  let requests = 0;
  const within = byDuration.map((count) => (requests += count));
  const p99Us = after.bounds_us[within.findIndex((count) => count >= requests * 0.99)] ?? Infinity;
  return {
    requests: Math.round(requests),
    decisions: Math.round(decisions),
    p99Ms: requests > 0 ? p99Us / 1000 : undefined,
    behind,
  };
}
