import { expect, test } from 'vitest';
import { P01, P02, P12 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario, secondOf } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';

/** A peer gets a signal to stop at second 21, commits blocks for some seconds more, and is started again at second 200. */
function slowStop(seconds: number): Scenario {
  return new Scenario()
    .blocks(0, 21 + seconds)
    .report(21, P12, 'stopped', 'Received signal: 15 (terminated)')
    .blocks(22 + seconds, 202, { without: [P12] })
    .report(23 + seconds, P01, 'peer_unreachable', 'connection refused', P12)
    .report(24 + seconds, P02, 'peer_unreachable', 'connection refused', P12)
    .start(200, P12)
    .blocks(202, 220);
}

test.for([0, 2, 10, 28, 58])(
  'reports one incident for a peer that finishes its work for %i s after a stop',
  async (seconds) => {
    const { incidents } = await incidentsOf(slowStop(seconds).records);
    expect(incidents.map(({ kind, nodes, from, to }) => [kind, nodes, secondOf(from), secondOf(to)])).toEqual([
      ['node_down', [expect.stringContaining(P12.name)], 21, 202],
    ]);
  },
);

test('ends the outage with the next block if the log goes on without a record of the start', async () => {
  const { records } = new Scenario()
    .blocks(0, 20)
    .report(21, P12, 'stopped', 'Received signal: 15 (terminated)')
    .blocks(20, 40, { without: [P12] })
    .blocks(40, 200);
  expect((await incidentsOf(records)).incidents.map(({ to }) => secondOf(to))).toEqual([40]);
});
