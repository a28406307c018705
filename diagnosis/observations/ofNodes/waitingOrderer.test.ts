import { expect, test } from 'vitest';
import { type ExampleNode, O3 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';

const timeOf = (node: ExampleNode, at: number) => (node === O3 ? Math.max(at, 130) : at);

/** The kinds of incidents if the third orderer, which started at the given second, writes nothing from second 108 to second 130. */
async function kindsAfterStartAt(startedAt: number, blocksBeforeUntil: number) {
  const { records } = new Scenario().start(startedAt, O3).blocks(2, blocksBeforeUntil).blocks(108, 170, { timeOf });
  const { incidents } = await incidentsOf(records);
  return incidents.map(({ kind }) => kind);
}

test('does not call an orderer frozen that has only waited for the leader since its start', async () => {
  expect(await kindsAfterStartAt(100, 80)).toEqual(['peer_behind']);
});

test('calls an orderer frozen that has written blocks since its start', async () => {
  expect(await kindsAfterStartAt(100, 107)).toEqual(['node_frozen']);
});

test('calls an orderer frozen that started long ago', async () => {
  expect(await kindsAfterStartAt(1, 80)).toEqual(['node_frozen']);
});
