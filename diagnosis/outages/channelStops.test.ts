import { expect, test } from 'vitest';
import { CHANNEL, type ExampleNode, O1, O2, O3, P01 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario, secondOf } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { render } from '#trace/texts/render.ts';
import { reportOf, type Sketch, stubTimeline, viewOf } from '#test/kit/trace/stubTimeline.ts';
import { stoppedUntil } from './channelStops.ts';
import { REPORT_HOLDS_MS } from '../signals/durations.ts';

const MISMATCH = 'the chain stopped: block 4 of the Raft log does not match the ledger, whose height is 2';
const OWN = { point: 'node.event', source: 'record', stage: 'began' } as const;

const stop = (scenario: Scenario, second: number, node: ExampleNode, fields = {}) =>
  scenario.add(second, node, { ...OWN, event: 'channel_stopped', channel: CHANNEL, error: MISMATCH, ...fields });

async function told({ records }: Scenario) {
  const { incidents } = await incidentsOf(records);
  return incidents.map(({ kind, channel, to, title, cause, remedy }) => ({
    kind,
    channel,
    to: secondOf(to),
    title: render(title).en,
    cause: render(cause).en,
    remedy: render(remedy).en,
  }));
}

const withoutO3 = () => new Scenario().blocks(0, 20).blocks(20, 60, { without: [O3] });

test("reports the cause and remedy of a channel that FTL's orderer stopped after a restart", async () => {
  expect(await told(stop(withoutO3().start(28, O3), 30, O3))).toMatchObject([
    {
      kind: 'channel_stopped',
      to: null,
      title: `The channel ${CHANNEL} has stopped on ${O3.name}`,
      cause: expect.stringContaining('from different times'),
      remedy: expect.stringContaining('from the same backup'),
    },
  ]);
});

test('quotes an unknown cause of a stopped channel, and ends the incident when the channel resumes', async () => {
  const scenario = stop(new Scenario().blocks(0, 20), 21, O3, { error: 'something new' });
  expect(await told(stop(scenario, 40, O3, { stage: 'ended' }).blocks(50, 60))).toMatchObject([
    { kind: 'channel_stopped', to: 40, cause: expect.stringContaining('“something new”') },
  ]);
});

test('keeps one incident open for a stopped channel while the orderer writes blocks of another', async () => {
  const scenario = stop(new Scenario().blocks(0, 100), 21, O3, { channel: 'other' });
  expect(await told(stop(scenario, 81, O3, { channel: 'other', stage: 'lasts' }))).toMatchObject([
    { kind: 'channel_stopped', channel: 'other', to: null },
  ]);
});

test('ends the incident of a stopped channel when its orderer is removed and stopped', async () => {
  const receiver = { kind: O3.kind, name: O3.name };
  const scenario = stop(withoutO3(), 21, O3)
    .add(40, O1, { ...OWN, event: 'consenter_removed', channel: CHANNEL, receiver })
    .add(45, O3, { ...OWN, event: 'stopped' });
  expect(await told(scenario.blocks(60, 120, { without: [O3] }))).toMatchObject([
    { kind: 'orderer_removed' },
    { kind: 'channel_stopped', to: 45 },
  ]);
});

test('does not advise starting orderers that are running when their stopped channel broke the quorum', async () => {
  const incidents = await told(stop(stop(new Scenario().blocks(0, 20), 21, O1), 30, O2));
  expect(incidents.map(({ kind }) => kind)).toEqual(['quorum_lost', 'channel_stopped']);
  expect(incidents[0]!.remedy).toMatch(/^Repair the channel on .* No record proves this cause.$/);
});

test("does not take the same event in a Go orderer's log for a failure of FTL's orderer", async () => {
  const incidents = await told(withoutO3().report(21, O3, 'channel_stopped', 'Halting chain.'));
  expect(incidents.map(({ kind }) => kind)).toEqual(['peer_behind']);
});

test.each([2, 40])(
  'has no open incident for an orderer stopped after its removal, %i s after its start',
  async (age) => {
    const error = 'Detected our own eviction from the channel: its configuration no longer lists this orderer';
    const scenario = new Scenario()
      .start(60 - age, O3)
      .blocks(0, 60)
      .add(60, O3, { ...OWN, event: 'configuration', channel: CHANNEL, error })
      .add(61, O3, { ...OWN, event: 'stopped' })
      .report(62, P01, 'orderer_unreachable', 'connect: connection refused', O3)
      .blocks(62, 120, { without: [O3] });
    expect(await told(scenario)).toMatchObject([{ kind: 'orderer_removed', to: expect.any(Number) }]);
  },
);

test('keeps the incident of a Go peer that aborted a channel open while it commits blocks of another', async () => {
  const error = "Failed executing VSCC due to plugin with name x wasn't found. Aborting chain processing";
  const scenario = new Scenario().blocks(0, 90).add(21, P01, {
    point: 'node.event',
    event: 'channel_stopped',
    stage: 'began',
    source: 'log',
    channel: undefined,
    error,
  });
  expect(await told(scenario)).toMatchObject([{ kind: 'channel_stopped', to: null }]);
});

const halted = (at: number, fields = {}) => reportOf(at, 'o', 'channel_stopped', fields);

test.for<[string, Sketch, number, string?]>([
  ['nothing', {}, Infinity],
  ['the lapse of its last report', { reports: [halted(1000), halted(2000)] }, 2000 + REPORT_HOLDS_MS, 'node'],
  [
    'its own reported end',
    {
      reports: [{ node: 'o2' }, { channel: 'd' }, { kind: 'behind' }, {}, {}].map((one, n) =>
        halted(2000 + n, { isEnd: true, ...one }),
      ),
    },
    2003,
  ],
  ['a start after 3 s', { starts: { o: [4000, 4001] } }, 4001],
  ['its next block', { blocks: [1000, 1001, 1002].map((at) => [at, { o: at }]) }, 1001],
  [
    'its next leader',
    {
      views: [
        viewOf(1000, 'o', 'o'),
        viewOf(1001, 'o', null),
        viewOf(1002, 'o2', 'o'),
        viewOf(1003, 'o', 'o'),
        viewOf(1004, 'o', 'o'),
      ],
    },
    1003,
  ],
])('ends the stop of a channel with %s', ([, sketch, until, source = 'log']) => {
  expect(stoppedUntil(stubTimeline(sketch), halted(1000, { source }))).toBe(until);
});
