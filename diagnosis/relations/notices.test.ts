import { describe, expect, test } from 'vitest';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { observationOf, signalsOf } from '#test/kit/trace/exampleObservation.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { readMetrics, withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { ChunkBuilder, STEP_MS } from '#trace/metrics/metricChunk.ts';
import { english } from '#trace/texts/render.ts';
import { withNovelties } from './notices.ts';
import type { Observation } from '../observations/observation.ts';
import { noveltiesOf } from '../observations/ofErrors/novelty.ts';
import { risingRefusals } from '../observations/ofErrors/risingRefusals.ts';

const every = (step: number, from: number, to: number) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, n) => from + n * step);

test.for<[string, number[], number, (number | null)[][]]>([
  ['is open while it repeats', every(5, 200, 260), 300, [[200, null]]],
  ['ends with its last occurrence after two quiet minutes', every(5, 200, 260), 381, [[200, 260]]],
  ['needs eight occurrences', every(10, 200, 260), 999, []],
  ['needs half a minute', every(1, 200, 220), 999, []],
  ['is not new if it was there from the beginning', every(5, 60, 600), 999, []],
  ['is not new again within an hour', [...every(5, 200, 260), ...every(5, 900, 960)], 2000, [[200, 260]]],
  ['stops being new after an hour', every(60, 200, 9000), 9000, [[200, 3800]]],
])('what recurs %s', ([, seconds, now, expected]) => {
  const all = seconds.map((second) => ({ at: second * 1000, count: 1 }));
  const found = noveltiesOf(all, { from: 0, to: now * 1000 });
  expect(found.map(({ from, to }) => [from / 1000, to && to / 1000])).toEqual(expected);
});

test('a warning that no rule knows becomes one notice for all nodes that repeat it', async () => {
  const scenario = new Scenario().blocks(0, 200);
  for (const second of every(5, 140, 195)) {
    [P01, P02].forEach((node) => scenario.report(second, node, 'unrecognised', `WARN [x] the frob ${second} is odd`));
  }
  const { incidents } = await incidentsOf(scenario.records);
  expect(incidents).toMatchObject([{ kind: 'repeated_warning', isNotice: true, to: null, nodes: [P01.id, P02.id] }]);
  expect(english(incidents[0]!.cause)).toContain('at least 12 messages like “WARN [x] the frob 140 is odd”');
});

test.for<[string, Record<string, string>, boolean]>([
  ['deliver_sessions_rejected', { pool: 'block' }, true],
  ['gossip_comm_receive_budget_drops', {}, true],
  ['plugin_requests_refused_total', {}, true],
  ['grpc_server_stream_requests_completed', { code: 'ResourceExhausted' }, true],
  ['grpc_server_stream_requests_completed', { code: 'Canceled' }, false],
  ['deliver_sessions_held', { pool: 'block' }, false],
  ['plugin_dropped_now', { __type__: 'gauge' }, false],
])('a rise of %s %j is a notice: %s', async ([name, labels, isNotice]) => {
  const builder = new ChunkBuilder();
  const [other, add] = ['gossip_size', name].map(
    (one) => builder.series({ name: one, labels: { ...labels, node: 'A/p' } })!,
  );
  for (let step = 0; step < 60; step++) {
    other!(step * STEP_MS, 1);
    // Fabric omits a counter until it counts.
    if (step > 20) {
      add!(step * STEP_MS, Math.min(step - 20, 10));
    }
  }
  const { checkpoints } = await withMetrics({ checkpoints: async () => new Map() }, builder.chunks);
  const metrics = await readMetrics({ checkpoints: async () => checkpoints });
  const found = risingRefusals(signalsOf(stubTimeline({ at: 600_000, evidence: { metrics } })));
  expect(found).toMatchObject(isNotice ? [{ nodes: ['A/p'], from: 210_000, to: 300_000, ifHarmless: 'notice' }] : []);
});

describe('beside a fault', () => {
  const fact = { lines: [{ at: 400_000, report: {} }], hasBecomeUsual: false };
  const warning = observationOf('repeated_warning', [P01], {
    type: 'warnings',
    fact,
    from: 200_000,
    to: 400_000,
  } as never);
  const failing = { type: 'untraced', from: 300_000, to: 390_000 } as const;

  test.for<[string, Partial<Observation>, string[]]>([
    ['joins the later failures at its node', failing, ['preceded']],
    ['stays apart from failures elsewhere', { ...failing, nodes: [P02.id] }, ['', '']],
    ['stays a notice if it outlasts the failures', { ...failing, from: 250_000, to: 260_000 }, ['', '']],
    ['is left to the clues if it comes and goes with the fault', { ...failing, from: 190_000 }, ['']],
    [
      'outlives the restart that began it',
      { type: 'outage', from: 195_000, to: 199_000, ifHarmless: 'drop' },
      ['', ''],
    ],
    ['is not hidden by an old fault', { type: 'outage', from: -900_000, to: null }, ['', '']],
  ])('a new warning %s', ([, fields, relations]) => {
    const groups = withNovelties([observationOf('transactions_failing', [P01], fields)], [warning]);
    expect(groups.map(({ members }) => members.map(({ relation }) => relation).join())).toEqual(relations);
  });
});
