/** Computes a node's load from two readings of its Prometheus metrics. */

export interface Sample {
  atMs: number;
  commits: number;
  behind: number;
  /** The number of API requests that took at most so many seconds. */
  requests: Map<number, number>;
}

export function parseSample(text: string, atMs: number): Sample {
  const valueOf = (name: string) => Number(text.match(new RegExp(`^resalehub_${name} (.+)`, 'm'))?.[1] ?? 0);
  const requests = new Map<number, number>();
  for (const [, le, count] of text.matchAll(
    /^resalehub_http_request_duration_seconds_bucket.*"\/v1\/.*le="(.+)"} (.+)/gm,
  )) {
    const bound = le === '+Inf' ? Infinity : Number(le);
    requests.set(bound, (requests.get(bound) ?? 0) + Number(count));
  }
  return { atMs, commits: valueOf('commits_total'), behind: valueOf('members_behind'), requests };
}

export function loadBetween(before: Sample, after: Sample) {
  // The counters of a restarted node fall.
  const perSecond = (count: number) => Math.round((Math.max(0, count) * 1000) / (after.atMs - before.atMs));
  const within = (bound: number) => (after.requests.get(bound) ?? 0) - (before.requests.get(bound) ?? 0);
  const all = within(Infinity);
  const p99 = Math.min(...[...after.requests.keys()].filter((bound) => within(bound) >= all * 0.99));
  return {
    requests: perSecond(all),
    commits: perSecond(after.commits - before.commits),
    p99Ms: all > 0 ? p99 * 1000 : undefined,
    behind: after.behind,
  };
}
