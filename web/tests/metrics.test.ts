import { expect, test } from 'vitest';

import { loadBetween, type Sample } from '../src/console/metrics';

const sample = (second: number, requestsByNode: Record<string, number[]>): Sample => ({
  bounds_us: [10_000, 500_000],
  nodes: Object.entries(requestsByNode).map(([node, requests]) => ({
    node,
    at: new Date(second * 1000).toISOString(),
    decisions: 4 * second,
    members_behind: 1,
    requests,
  })),
});
const before = sample(0, { n1: [9000, 0, 0], n2: [0, 0, 0] });

test('the load counts the requests between two samples, of all nodes or of one', () => {
  const after = sample(2, { n1: [9098, 0, 0], n2: [0, 2, 0], joined: [0, 0, 50] });
  expect(loadBetween(before, after, '')).toEqual({ requests: 50, decisions: 8, p99Ms: 500, behind: 2 });
  expect(loadBetween(before, after, 'n1')).toEqual({ requests: 49, decisions: 4, p99Ms: 10, behind: 1 });
});

test('restarted and silent nodes add no requests', () => {
  expect(loadBetween(before, sample(1, { n1: [0, 0, 0] }), '').requests).toBe(0);
  expect(loadBetween(before, before, '').requests).toBe(0);
});
