import { expect, test } from 'vitest';

import { loadBetween, parseSample } from '../src/console/metrics';

const buckets = (route: string, counts: number[]) =>
  ['0.01', '0.5', '+Inf']
    .map((le, i) => `resalehub_http_request_duration_seconds_bucket{route="${route}",le="${le}"} ${counts[i]}\n`)
    .join('');

test('the load counts only the API requests between two samples', () => {
  const before = parseSample(buckets('/v1/me', [9000, 9000, 9000]), 0);
  const text =
    buckets('/v1/me', [9098, 9098, 9098]) + buckets('/v1/orders/{id}', [0, 2, 2]) + buckets('/metrics', [0, 0, 50]);
  const after = parseSample(`${text}resalehub_commits_total 8\nresalehub_members_behind 1\n`, 2000);
  expect(loadBetween(before, after)).toEqual({ requests: 50, commits: 4, p99Ms: 500, behind: 1 });
  expect(loadBetween(after, parseSample('', 3000))).toEqual({ requests: 0, commits: 0, behind: 0 });
});
