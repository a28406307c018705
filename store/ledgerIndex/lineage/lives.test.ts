import { expect, it } from 'vitest';
import type { MadeTx } from '#test/kit/ledger/madeLedger.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';

const keysOf = ({ items }: { readonly items: readonly { readonly key: string }[] }) => items.map(({ key }) => key);
const blind = (writes: MadeTx['writes'], ...reads: string[]): MadeTx => ({ writes, reads, isBlind: true });

it('keeps the records apart that had one key before and after a deletion', async () => {
  const { madeFrom, wentInto, of, graph } = await madeLineage(
    tx({ 'lot-1': { kg: 10 }, 'lot-2': { kg: 20 } }),
    tx({ 'lot-1': null, 'vat-1': { from: 'lot-1' } }),
    tx({ 'vat-1': null, 'jar-1': { from: 'vat-1' } }),
    tx({ 'lot-2': null, 'vat-1': { from: 'lot-2' } }),
    tx({ 'jar-2': { from: 'vat-1' } }, 'vat-1'),
  );
  expect(await wentInto('lot-1')).toEqual(['jar-1@2', 'vat-1']);
  expect(await madeFrom('jar-2')).toEqual(['lot-2@2', 'vat-1']);
  expect(await of('lot-1').recallList(10)).toMatchObject({ items: [{ key: 'jar-1' }], deleted: 1 });
  expect(keysOf(await of('vat-1').recallList(10))).toEqual(['jar-2']);
  expect(keysOf(await of('vat-1', {}, 1).recallList(10))).toEqual(['jar-1']);
  expect((await of('vat-1', {}, 3).recallList(10)).record).toBeNull();
  expect((await graph('jar-1')).madeFrom[0]).toMatchObject({
    exists: false,
    life: { number: 1, firstBlock: 2, isLast: false, isOverwritten: false },
    link: { from: 'vat-1', fromLife: 1 },
  });
  expect((await graph('jar-1')).record).not.toHaveProperty('life');
});

const shipment = (day: number, ...packs: string[]) => ({ packs, sent: `2027-01-0${day}` });

it('begins another record when a transaction overwrites a key without reading it', async () => {
  const { of } = await madeLineage(
    tx({ 'pack-1': { sort: 'x' }, 'pack-2': { sort: 'x' } }),
    blind({ 'load-1': shipment(1, 'pack-1') }, 'pack-1'),
    blind({ 'load-1': shipment(2, 'pack-2') }, 'pack-2'),
  );
  const inputs = (life?: number) => of('load-1', { madeFrom: ['packs'] }, life).graph(['madeFrom'], { limit: 10 });
  expect(await inputs()).toMatchObject({
    record: { exists: true, life: { number: 2 } },
    madeFrom: [{ key: 'pack-2' }],
  });
  expect(await inputs(1)).toMatchObject({
    record: {
      exists: false,
      fields: [
        ['packs', 'pack-1'],
        ['sent', '2027-01-01'],
      ],
      life: { isOverwritten: true },
      last: { block: 3 },
    },
    madeFrom: [{ key: 'pack-1' }],
  });
  expect(keysOf(await of('pack-1', { madeFrom: ['packs'] }).recallList(10))).toEqual([]);
  expect(keysOf(await of('pack-1', { madeFrom: ['packs', '(key)'] }).recallList(10))).toEqual(['load-1']);
});

const FIRST = { owner: 'ann', state: 'new', made: '2027-01-01' };

it.each<[string, MadeTx]>([
  ['reads the key', tx({ 'lot-1': { owner: 'bob', state: 'sold' } }, 'rules')],
  ['reads nothing at all', blind({ 'lot-1': { owner: 'bob', state: 'sold' } })],
  ['keeps a time', blind({ 'lot-1': { ...FIRST, owner: 'bob', state: 'sold' } }, 'rules')],
  ['changes one field', blind({ 'lot-1': { ...FIRST, made: '2027-01-02' } }, 'rules')],
])('keeps one record if the second write %s', async (_, second) => {
  const { graph } = await madeLineage(tx({ 'lot-1': FIRST, rules: { fee: 5 } }), second);
  expect((await graph('lot-1')).record).not.toHaveProperty('life');
});

it('links what a transaction used and wrote, and follows that only by choice', async () => {
  const { wentInto, madeFrom, graph } = await madeLineage(
    tx({ 'ore-1': { grade: 'high' }, 'ore-2': { grade: 'low' }, 'ore-3': { grade: 'low' } }),
    tx({ 'ore-1': null, 'bar-1': { karat: 18 }, 'bar-2': { karat: 18 } }, 'ore-2'),
    tx({ 'ore-3': null, 'bar-3': { karat: 14 } }),
  );
  const choice = { madeFrom: ['bar:(transaction)>ore'] };
  expect(await graph('ore-1')).toMatchObject({ wentInto: [], undecided: [], references: [], linkingFields: [] });
  expect(await wentInto('ore-1', choice)).toEqual(['bar-1', 'bar-2']);
  expect(await madeFrom('bar-1', choice)).toEqual(['ore-1', 'ore-2']);
  expect(await graph('bar-3', choice)).toMatchObject({
    linkingFields: [{ id: 'bar:(transaction)>ore', count: 5 }],
    links: [{ from: 'ore-3', place: '(transaction)', effect: 'deleted' }],
  });
});
