import { expect, test } from 'vitest';
import type { NodeHealth } from '../api/types.ts';
import { whyNothing } from './whyNothing.ts';

const now = Date.parse('2026-11-21T12:00:00Z');
const at = (minutes: number) => ({ from: now + (minutes - 10) * 60_000, to: now + minutes * 60_000 });
const id = 'Org1MSP/peer0';
const items: NodeHealth[] = [
  {
    id,
    node: 'peer0',
    msp: 'Org1MSP',
    kind: 'peer',
    health: 'ok',
    failedChecks: [],
    problem: null,
    version: '',
    checkedAt: '',
    heights: [],
    heightsProblem: null,
    logSpecChange: null,
  },
];

test.each([
  ['nobody was told of them', { metrics: 'scraper', items: [] }, at(-5), null, /--operations/],
  [
    'too long ago for FTL',
    { metrics: 'scraper', items },
    at(-90),
    '2026-11-21T11:00:00Z',
    /1 h 30 min ago.*--prometheus-url/,
  ],
  ['before FTL began', { metrics: 'scraper', items }, at(-30), '2026-11-21T11:50:00Z', /later, at /],
  [
    'they told none',
    { metrics: 'scraper', items },
    at(-1),
    '2026-11-21T11:50:00Z',
    /no metrics then: it hangs\. .*health/,
  ],
  ['Prometheus has none', { metrics: 'prometheus', items: [] }, at(-90), null, /^it hangs\. .*labels/],
] as const)('explains why there are no metrics: %s', (_, { metrics, items: known }, window, since, says) => {
  const { why, help } = whyNothing(
    { metrics, items: [...known] },
    { nodes: [id], window, since, problem: 'it hangs', now },
  );
  expect(`${why} ${help}`).toMatch(says);
});
