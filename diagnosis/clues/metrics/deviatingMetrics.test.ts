import { expect, test } from 'vitest';
import { readMetrics, withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { ChunkBuilder, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { english } from '#trace/texts/render.ts';
import { deviatingMetrics } from './deviatingMetrics.ts';
import type { Scene } from '../../harm/scene.ts';
import type { Signals } from '../../observations/signals.ts';

const FROM = 1_800_000_000_000;
const PLACE = { stage: null, party: null, organization: null, nodes: ['A/p0'], chaincode: null };
type Series = readonly [name: string, valueAt: (step: number) => number, labels?: Record<string, string>];

/** The fault lasts for the first four steps. */
const counter = (usual: number, faulty: number) => (step: number) =>
  (step + 20) * usual + Math.min(4, Math.max(0, step)) * (faulty - usual);
const gauge = (usual: number, faulty: number) => (step: number) => (step > 0 && step <= 4 ? faulty : usual);
const duration = (name: string, seconds: number, labels = {}): Series[] => [
  [`${name}_sum`, counter(0.01, seconds), labels],
  [`${name}_count`, counter(1, 1), labels],
];
const known = (node: string, peers: number): Series => [
  'gossip_membership_total_peers_known',
  gauge(3, peers),
  { node },
];
const COUCH_DB = 'couchdb_processing_time';

async function answers(all: readonly Series[], scene: Partial<Scene> = {}) {
  const builder = new ChunkBuilder();
  for (const [name, valueAt, labels] of all) {
    const add = builder.series({ name, labels: { node: 'A/p0', ...labels } })!;
    for (let step = -20; step < 20; step++) {
      add(FROM + step * STEP_MS, valueAt(step));
    }
  }
  const { checkpoints: saved } = await withMetrics({ checkpoints: async () => new Map() }, builder.chunks);
  const evidence = { metrics: await readMetrics({ checkpoints: async () => saved }), nodes: [] };
  const ask = deviatingMetrics({ timeline: { evidence } } as unknown as Signals);
  const base = {
    from: FROM,
    to: FROM + 3 * STEP_MS,
    channel: 'trade',
    place: PLACE,
    involved: new Set<string>(),
    transactions: [],
  };
  return ask({ ...base, ...scene }).map((one) =>
    Object.assign(one, { words: english(one.text), score: Number(one.score.toFixed(2)) }),
  );
}

test('names and suspects a slow component, with the series of its siblings', async () => {
  const [answer] = await answers([...duration(COUCH_DB, 2), ...duration(COUCH_DB, 0.01, { node: 'B/p1' })]);
  expect(answer).toMatchObject({
    words: `On A/p0, the response time of CouchDB was 2 s instead of the usual 10 ms (\`${COUCH_DB}\`). It was as usual on another node.`,
    score: 0.76,
    at: FROM + STEP_MS,
    series: [{ node: 'A/p0' }, { node: 'B/p1' }],
  });
  expect(answer?.series?.[0]?.points).toHaveLength(22);
  expect(english(answer!.suspicion!.name!)).toBe('On A/p0, the response time of CouchDB rose');
});

test('suspects no metric if nodes refused the calls with an error', async () => {
  const [answer] = await answers(duration(COUCH_DB, 2), { isRefused: true });
  expect(answer!.score).toBeLessThan(0.5);
  expect(answer).not.toHaveProperty('suspicion');
});

test('names a metric that deviates on several nodes once, at the node with the greatest change', async () => {
  const found = await answers([known('A/p0', 2), known('A/p1', 0)], {
    place: { ...PLACE, nodes: [], organization: 'A' },
  });
  expect(found).toMatchObject([
    { node: 'A/p1', score: 0.66, words: expect.stringContaining('also deviated on another') },
  ]);
  expect(english(found[0]!.suspicion!.name!)).toContain('fell');
});

const SLOW_CALLS = { transactions: [{ summary: { durationUs: 10e6 } }] } as unknown as Scene;
const NOWHERE = { ...PLACE, nodes: [] };

test.for<[string, Series[], Partial<Scene>, number, boolean]>([
  ['a node elsewhere', duration(COUCH_DB, 2, { node: 'A/p1' }), { involved: new Set(['A/p1']) }, 0.46, false],
  ['an unknown node', duration(COUCH_DB, 2, { node: 'p' }), { place: NOWHERE }, 0.46, false],
  ['an involved node', duration(COUCH_DB, 2), { place: NOWHERE, involved: new Set(['A/p0']) }, 0.66, true],
  ['a tenth of the delay', duration('ledger_blockstorage_commit_time', 1.1), SLOW_CALLS, 0.66, true],
  ['less of the delay', duration('ledger_blockstorage_commit_time', 1), SLOW_CALLS, 0.2, false],
  ['a step for each key', duration(COUCH_DB, 0.22), SLOW_CALLS, 0.66, true],
  ['a short step for each key', duration(COUCH_DB, 0.2), SLOW_CALLS, 0.2, false],
  ['a commit that may wait for chaincode', duration('ledger_statedb_commit_time', 2), {}, 0.4, false],
  ['the harm itself', duration('endorser_proposal_duration', 2), {}, 0.3, false],
  ['failed calls', [['broadcast_processed_count', counter(0, 1), { status: 'FORBIDDEN' }]], {}, 0.3, false],
  [
    'the load',
    [['ledger_transaction_count', counter(1, 50), { chaincode: 'basic', validation_code: 'VALID' }]],
    {},
    0.2,
    false,
  ],
  ['missing work', [['gossip_comm_messages_sent', counter(50, 1)]], {}, 0.2, false],
  ['more peers', [['gossip_membership_total_peers_known', gauge(1, 30)]], {}, 0.4, false],
])('weighs %s', async ([, series, scene, score, isSuspected]) => {
  const found = await answers(series, scene);
  expect(found.map((one) => [one.score, 'suspicion' in one])).toEqual([[score, isSuspected]]);
});

test('counts a new counter from zero, and words an unknown metric', async () => {
  const found = await answers([
    ['gossip_novel_failures', (step) => (step > 0 ? step : NaN)],
    ['gossip_novel_size', gauge(1, 50)],
    ['process_cpu_seconds_total', counter(1, 20)],
  ]);
  expect(found.map(({ words }) => words).toSorted()).toEqual([
    'On A/p0, the number of busy CPU cores was 2 instead of the usual 0.1 (`process_cpu_seconds_total`).',
    'On A/p0, the rate of gossip novel failures was 6 a minute instead of the usual 0 a minute (`gossip_novel_failures`).',
    'On A/p0, the value of gossip novel size was 50 instead of the usual 1 (`gossip_novel_size`).',
  ]);
});

test.for([
  [
    'grpc_server_unary_requests_completed',
    { method: 'Endorse', code: 'Aborted' },
    ['Endorse calls that ended with Aborted'],
  ],
  ['logging_entries_written', { level: 'debug' }, ['log lines at the level debug']],
  ['logging_entries_written', { level: 'warn' }, []],
  ['chaincode_shim_requests_completed', { chaincode: '_lifecycle.syscc' }, []],
] as const)('words or ignores %s %j', async ([name, labels, expected]) => {
  const found = await answers([[name, counter(1, 500), labels], known('A/p0', 3)]);
  expect(found.map(({ words }) => /rate of (.*) was/.exec(words)?.[1])).toEqual(expected);
});

test('offers durations, but no rates, as clues for invalid transactions', async () => {
  const invalid = { transactions: [{ summary: { state: 'invalid', durationUs: 1e6 } }] } as unknown as Scene;
  const series: Series[] = [
    ['chaincode_shim_requests_completed', counter(1, 500), { type: 'PUT_STATE' }],
    ['endorser_proposal_acl_failures', counter(1, 500)],
    ...duration(COUCH_DB, 2),
  ];
  expect(await answers(series)).toHaveLength(3);
  expect(await answers(series, invalid)).toMatchObject([{ words: expect.stringContaining('CouchDB') }]);
});

test('ignores counter resets and other channels', async () => {
  const other = duration(COUCH_DB, 2, { channel: 'audit' });
  expect(
    await answers([...other, ['gossip_comm_messages_sent', (step) => 100 * (step > 0 ? step % 2 : step + 20)]]),
  ).toEqual([]);
  expect(await answers(other, { channel: null })).toMatchObject([{ about: { channel: 'audit' } }]);
});
