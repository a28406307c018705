import { expect, it } from 'vitest';
import type { RecallList } from '#ledger/lineage/answers.ts';
import { CONNECTED_PAGE } from '#ledger/lineage/lineageOf.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';

/** Each group as its step, its ID and its keys. */
const groupsOf = ({ connected }: RecallList): string[] =>
  connected.groups.map(({ step, id, records }) => `${step} ${id}: ${records.map(({ key }) => key).join(' ')}`);

const PACKS = { madeFrom: ['packs'] };

/** Two firms own four packs. The second load shares a pack with the first. */
const loads = () =>
  madeLineage(
    tx({ 'firm-1': { town: 'Ulm' } }),
    tx({ 'firm-2': { town: 'Rye' } }),
    ...[1, 2, 3, 4].map((n) => tx({ [`pack-${n}`]: { owner: 'firm-1' } })),
    tx({ 'load-1': { packs: ['pack-1', 'pack-2'], carrier: 'firm-2' } }, 'pack-1', 'pack-2'),
    tx({ 'pack-2': { owner: 'firm-2' } }),
    tx({ 'load-2': { packs: ['pack-2', 'pack-3'], carrier: 'firm-2' } }, 'pack-2', 'pack-3'),
  );

it('shows the connected records of an empty recall list step by step, with hubs last', async () => {
  const lineage = (await loads()).of('load-1', PACKS);
  const first = await lineage.recallList(10);
  expect(first).toMatchObject({ items: [], connected: { hasMoreSteps: true, isCut: false } });
  expect(groupsOf(first)).toEqual(['1 load:packs/named: pack-1 pack-2', '1 load:carrier/named: firm-2']);
  const all = await lineage.recallList(10, undefined, 100);
  expect(groupsOf(all).slice(2)).toEqual([
    '2 load:packs/naming: load-2',
    '2 pack:owner/named: firm-1',
    '3 load:packs/named: pack-3',
    '4 pack:owner/naming: pack-4',
  ]);
  expect(all.connected.groups.map(({ isHub }) => isHub)).toEqual([false, true, false, true, false, true]);
  expect(all.connected.hasMoreSteps).toBe(false);
});

it('adds a group to the recall without the groups behind it, which then come first', async () => {
  const list = await (await loads()).of('load-1', { ...PACKS, recalled: ['load:packs/named'] }).recallList(10);
  expect(groupsOf(list).slice(0, 2)).toEqual(['0 load:packs/named: pack-1 pack-2', '1 load:packs/naming: load-2']);
  expect(list.connected.groups.slice(0, 2).map(({ settled }) => settled)).toEqual(['recalled', null]);
});

it('keeps an excluded group in sight, and still reaches the records behind it', async () => {
  const lineage = (await loads()).of('load-1', { ...PACKS, notRecalled: ['load:packs/named'] });
  const list = await lineage.recallList(10, undefined, 100);
  expect(list.connected.groups[1]).toMatchObject({ id: 'load:packs/named', step: 1, settled: 'notRecalled', count: 2 });
  expect(list.connected.groups.reduce((all, { count }) => all + count, 0)).toBe(7);
});

it('shows a record of an excluded group again if another field connects it too', async () => {
  const { of } = await madeLineage(
    tx({ 'firm-1': { town: 'Ulm' } }),
    tx({ 'lot-1': { maker: 'firm-1', owner: 'firm-1' } }, 'firm-1'),
  );
  expect(groupsOf(await of('lot-1').recallList(10))).toEqual(['1 lot:maker/named: firm-1']);
  expect(groupsOf(await of('lot-1', { notRecalled: ['lot:maker/named'] }).recallList(10))).toEqual([
    '1 lot:owner/named: firm-1',
    '1 lot:maker/named: firm-1',
  ]);
});

it('connects records by their transaction if no name does', async () => {
  const { of } = await madeLineage(tx({ 'ore-1': { tons: 5 } }), tx({ 'ore-1': null, 'bar-1': { grade: 'a' } }));
  expect(groupsOf(await of('ore-1').recallList(10))).toEqual(['1 bar:(transaction)>ore/written: bar-1']);
});

it('has no group for a record with which nothing is connected', async () => {
  const { of } = await madeLineage(tx({ 'ore-1': { tons: 5 } }), tx({ 'ore-2': { tons: 6 } }));
  expect((await of('ore-1').recallList(10)).connected).toEqual({ groups: [], hasMoreSteps: false, isCut: false });
});

it('says where a limit was reached, and still shows every group of the step', async () => {
  const lineage = (await loads()).of('load-1', PACKS);
  const { groups, isCut } = await lineage.connected({ ...CONNECTED_PAGE, group: 1, all: 1, steps: 100 });
  expect(groups.map(({ id, count, isCut: isGroupCut }) => [id, count, isGroupCut])).toEqual(
    expect.arrayContaining([
      ['load:packs/named', 1, true],
      ['load:carrier/named', 1, false],
    ]),
  );
  expect([isCut, groups.at(-1)!.step]).toEqual([true, 1]);
});

it('marks a quantity as a guess until its field is chosen', async () => {
  const { of } = await madeLineage(
    tx({ 'lot-1': { kg: 10 } }),
    tx({ 'lot-1': { kg: 6 }, 'lot-2': { kg: 4, from: 'lot-1' } }),
  );
  const guesses = async (quantity: string[]) => {
    const [item] = (await of('lot-1', { quantity }).recallList(10)).items;
    return [item?.quantity?.isGuessed, item?.link.quantity?.isGuessed];
  };
  expect([await guesses([]), await guesses(['lot:kg'])]).toEqual([
    [true, true],
    [false, false],
  ]);
});
