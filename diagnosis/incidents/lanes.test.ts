import { expect, test } from 'vitest';
import { BftScenario, consenter } from '#test/kit/trace/bftScenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';

const inView = (node: number, view: number) =>
  ({ point: 'leader.consensus', consensus: { node, leader: view + 1, view } }) as const;

test('shows a BFT view change as a time without a leader, and does not show a restarted former leader as a second leader', async () => {
  const scenario = new BftScenario().blocks(0, 20).blocks(40, 60, [2, 3, 4]).blocks(66, 90);
  const event = { point: 'node.event', event: 'no_leader' } as const;
  const unreachable = { point: 'node.event', event: 'consenter_unreachable', receiver: consenter(1).full } as const;
  for (const node of [2, 3, 4]) {
    scenario
      .add(-90, consenter(node), inView(node, 0))
      .add(24, consenter(node), { ...unreachable, stage: 'began', error: 'consenter 1 has not responded for 5 s' })
      .add(30, consenter(node), { ...event, stage: 'began', error: 'view change to view 1' })
      .add(39, consenter(node), { ...inView(node, 1), stage: 'view_change' })
      .add(39, consenter(node), { ...event, stage: 'ended' })
      .add(61, consenter(node), { ...unreachable, stage: 'ended' });
  }
  scenario
    .add(-90, consenter(1), inView(1, 0))
    .add(59.9, consenter(1), inView(1, 0))
    .add(60, consenter(1), { point: 'node.start' })
    .add(65, consenter(1), inView(1, 1));

  const { incidents } = await incidentsOf(scenario.records);
  expect(incidents[0]?.lanes.slice(0, 3).map(({ periods }) => periods.map(({ state }) => state))).toEqual([
    ['leader', 'down', 'running', 'follower'],
    ['follower', 'no_leader', 'leader'],
    ['follower', 'no_leader', 'follower'],
  ]);
});
