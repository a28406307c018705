import { expect, test } from 'vitest';
import { BftScenario, consenter } from '#test/kit/trace/bftScenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { render } from '../../texts/render.ts';

/** Consenter 1 leads at first, and dies after second 18. */
function killed(rotation: { readonly rotation?: number } = {}): BftScenario {
  const scenario = new BftScenario().blocks(0, 20);
  for (const node of [1, 2, 3, 4]) {
    scenario.add(-90, consenter(node), {
      point: 'leader.consensus',
      consensus: { node, leader: 1, view: 0, ...rotation },
    });
  }
  const error = 'consenter 1 has not responded for 5 s';
  const report = { point: 'node.event', event: 'consenter_unreachable', stage: 'began', error } as const;
  return scenario.add(24, consenter(2), { ...report, receiver: consenter(1).full });
}

async function titlesOf({ records }: BftScenario): Promise<string[]> {
  return (await incidentsOf(records)).incidents.map(({ title }) => render(title).en);
}

test('calls a failed BFT orderer the leader only if leaders do not rotate', async () => {
  const rotating = killed({ rotation: 3 }).blocks(26, 60, [2, 3, 4]);
  expect(await titlesOf(killed().blocks(26, 60, [2, 3, 4]))).toEqual(['Leader orderer1.example.com is unreachable']);
  expect(await titlesOf(rotating)).toEqual(['orderer1.example.com is unreachable']);
  const { incidents } = await incidentsOf(rotating.records);
  expect(incidents[0]?.lanes.flatMap(({ periods }) => periods.map(({ state }) => state))).not.toContain('leader');
});

test('does not end the incident of a BFT leader because a starting orderer takes it for the leader', async () => {
  const scenario = killed()
    .add(40, consenter(3), { point: 'leader.consensus', consensus: { node: 3, leader: 1, view: 0 } })
    .add(60, consenter(2), { point: 'node.identity' });
  expect(await titlesOf(scenario)).toEqual(['Leader orderer1.example.com is unreachable']);
});
