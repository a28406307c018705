import { expect, onTestFinished, test, vi } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { english } from '#trace/texts/render.ts';
import type { LimitedIncidentSource } from '../incidents/readIncidents.ts';
import { isoOf } from '../signals/time.ts';
import { readVerdict } from './readVerdict.ts';

const NOW = 9_000_000;
const EMPTY = {
  verification: [],
  incidents: { at: isoOf(NOW), isLive: false, incidents: [] },
  lag: null,
  heartbeats: new Map(),
  nodes: [],
  probes: [],
  leaders: [],
  channels: [],
  certificates: [],
  countTraces: 0,
  traces: { items: [] },
  completeness: null,
};
const beating = (...beats: object[]) => ({
  heartbeats: new Map(beats.map((beat, n) => [n, JSON.stringify({ since: 0, until: 0, ...beat })])),
});
const ERROR = 'GET_STATE failed: transaction ID: 5e0c: private data matching public hash version is not available';
const failing = (...edges: object[]) => ({
  countTraces: 1,
  traces: { items: [{ chaincode: null, findings: [] }] },
  records: [{ record: { ftl: { error: ERROR } } }],
  trace: {
    edges: edges.map((edge, n) => Object.assign({ point: 'endorse', to: `p${n}`, at: isoOf(NOW), error: ERROR }, edge)),
  },
});

test.for<[string, object, RegExp]>([
  ['a running collector', beating({}, { at: NOW - 29_999 }), /FTL is collecting/],
  ['a collector that stopped 30 s ago', beating({ at: NOW - 30_000 }), /Import files/],
  ['the furthest of two collectors', { ...beating({}, { until: NOW }), countTraces: 1 }, /up to 1970-01-01 02:30/],
  ['blocks that were left out', { completeness: { unread: [{}, { leftOut: 'since' }] } }, /^All blocks are older/],
  ['other unread blocks', { completeness: { unread: [{}] } }, /^No logs or blocks/],
  ['the last error of an endorsing peer', failing({}, {}, { point: 'commit' }, { error: 'odd' }), /^p1 reports/],
  ['an error without a time', failing({ at: null }), /^The records do not show/],
])('reads %s', async ([, answers, expected]) => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(NOW);
  onTestFinished(() => clock.mockRestore());
  const methods = Object.entries({ ...EMPTY, ...answers }).map(
    ([name, answer]) => [name, () => Promise.resolve(answer)] as const,
  );
  const { headline, detail } = await readVerdict(
    stub<LimitedIncidentSource>({ visibility: {}, ...Object.fromEntries(methods) }),
  );
  expect(`${english(headline)}. ${english(detail!)}`).toMatch(expected);
});
