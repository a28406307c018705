import { expect, test } from 'vitest';
import { O1, P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { described } from '#test/kit/trace/exampleObservation.ts';
import { reportOf, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { withheldBlocks } from './censorship.ts';

test.for([
  [P01, 45, 102, false],
  [P01, 35, 102, true],
  [P02, 45, 128, true],
  [P02, 45, 132, false],
] as const)(
  'accuses an orderer only if the peer had no fault and the next orderer helped (%#)',
  async ([peer, failedAt, resumedAt, expected]) => {
    const { records } = new Scenario()
      .blocks(60, 70)
      .blocks(resumedAt, 140)
      .report(failedAt, peer, 'chaincode_unavailable', 'failed')
      .report(100, P01, 'delivery_refused', 'block censorship detected', O1);
    expect((await incidentsOf(records)).incidents.some(({ kind }) => kind === 'peer_censored')).toBe(expected);
  },
);

const withheld = (at: number) =>
  reportOf(at, 'p', 'delivery_refused', { other: 'o', source: 'node', waitedMs: 3000 }, 'censorship');

test.for<[string, object, number]>([
  ['a restart that only the withheld block proved to be over', {}, 1],
  ['a start during the wait', { starts: [1000, 6000] }, 0],
  ['a restart without a proof of recovery', { to: 10_000 }, 0],
  ['a signal during the wait', { signals: [{ at: 0 }, { at: 6000 }] }, 0],
  ['a lag that reaches into the wait', { signals: [{ type: 'lag', at: 0, lag: { until: 6000 } }] }, 0],
  ['a freeze that reaches into the wait', { starts: [], to: 6000 }, 0],
  ['an earlier freeze', { starts: [], to: 5999 }, 1],
  ['a freeze of another orderer', { starts: [], node: 'o2' }, 1],
  ['a freeze of the peer', { starts: [], node: 'p' }, 0],
  ['a lag of the peer', { starts: [], node: 'p', lags: [{}] }, 1],
])('counts the accusations after %s', ([, fields, count]) => {
  const outage = { node: 'o', from: 0, to: 9999, starts: [5999], signals: [{ at: 0 }], lags: [], ...fields };
  const timeline = stubTimeline({ reports: [withheld(10_000)] });
  expect(withheldBlocks(stub({ timeline, outages: [{ node: 'q' }, outage] }))).toHaveLength(count);
});

test('joins reports that are at most a minute apart', () => {
  const timeline = stubTimeline({
    reports: [10_000, 70_000, 130_001].map(withheld),
    blocks: [[80_000, { p: 80_000 }]],
  });
  expect(withheldBlocks(stub({ timeline, outages: [] })).map((one) => described({ timeline }, one))).toMatchObject([
    { from: 10_000, to: 80_000, channel: 'c', title: { values: { orderer: { node: 'o' } } } },
    { from: 130_001, to: null },
  ]);
});
