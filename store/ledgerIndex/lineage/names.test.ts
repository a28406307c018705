import { expect, it } from 'vitest';
import { madeValue } from '#test/kit/ledger/madeLedger.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';
import { compositeKey, keyLabel } from '#trace/keys/keyParts.ts';

const lot = (...attributes: string[]) => compositeKey('lot', attributes);

it.each<[how: string, key: string, value: object | string, amount?: string]>([
  ['its key', 'A1', { x: 'A1' }],
  ['the attribute of its composite key', lot('A1'), { x: 'A1' }],
  ['its whole composite key', lot('A1'), { x: '\0lot\0A1\0' }],
  ['several fields', lot('farm', '0007'), { a: 'farm', b: '0007' }],
  ['attributes joined by a separator', lot('farm', '7'), { x: 'farm:7' }],
  ['attributes joined without one', lot('farm', '7'), { x: 'farm7' }],
  ['its key without a prefix', 'LOT_A1', { x: 'A1' }],
  ['its key without a suffix', 'A1.lot', { x: 'A1' }],
  ['a number', 'LOT7', { x: 7 }],
  ['a word', 'cocoa', { x: 'cocoa' }],
  ['the name of a member', 'A1', { x: { A1: 30 } }, '30'],
  ['an element of an array', 'A1', { x: ['Z9', 'A1'] }],
  ['an object in an array', 'A1', { x: [{ id: 'A1', used: '30.25' }] }, '30.25'],
  ['a separated list', 'A1', { x: 'Z9, A1' }],
  ['a list with amounts', 'A1', { x: 'Z9:5;A1:30' }],
  ['an address', compositeKey('Asset:org.acme.Lot', ['A1']), { x: 'resource:org.acme.Lot#A1' }],
  ['JSON in a field', 'A1', { x: JSON.stringify([{ id: 'A1', used: 30 }]) }, '30'],
  ['JSON that was encoded twice', 'A1', JSON.stringify(JSON.stringify({ x: 'A1' }))],
  ['a plain value', 'A1', 'A1'],
])('finds an input that is named by %s', async (_, key, value, amount) => {
  const { madeFrom } = await madeLineage(tx({ [key]: { sort: 'raw' } }), tx({ [key]: null, product: value }));
  expect(await madeFrom('product')).toEqual([keyLabel(key) + (amount ? `=${amount}` : '')]);
});

it('lets the read set decide between records with the same ID', async () => {
  const [farm, made] = [compositeKey('farm', ['1']), compositeKey('bag', ['9'])];
  const { graph } = await madeLineage(
    tx({ [lot('1')]: { kg: 50 } }),
    tx({ [farm]: { name: 'North' } }),
    tx({ [lot('1')]: { kg: 40 }, [made]: { source: 1 } }),
  );
  expect(await graph(made)).toMatchObject({ madeFrom: [{ key: lot('1'), link: { isRead: true } }], references: [] });
});

it('takes no amount for an ID if it equals one by chance', async () => {
  const { graph } = await madeLineage(
    ...[1, 2, 3].map((n) => tx({ [`lot-${n}`]: { grade: 50, kg: 90 } })),
    tx({ 'lot-4': { grade: 3, kg: 90 } }, 'lot-3'),
  );
  expect(await graph('lot-4')).toMatchObject({ madeFrom: [], linkingFields: [], undecided: [] });
});

it('takes the weight of numbered bags for no name of a bag', async () => {
  const bags = Object.fromEntries([1, 2, 3].map((n) => [`bag-${n}`, { kg: 2, of: 'lot-9' }]));
  const { graph } = await madeLineage(tx({ 'lot-9': { kg: 60 } }), tx({ 'lot-9': { kg: 54 }, ...bags }));
  expect(await graph('bag-1')).toMatchObject({ record: { quantity: { amount: '2' } }, undecided: [], references: [] });
});

it('follows a record that was named before it existed only by choice', async () => {
  const { madeFrom, wentInto } = await madeLineage(
    tx({ 'lot-3': { from: 'lot-2' } }),
    tx({ 'lot-4': { from: 'lot-3' } }),
    tx({ 'lot-1': { from: '' } }),
    tx({ 'lot-2': { from: 'lot-1' } }),
  );
  const choice = { madeFrom: ['from'] };
  expect(await madeFrom('lot-3')).toEqual([]);
  expect(await madeFrom('lot-4', choice)).toEqual(['lot-1@3', 'lot-2@2', 'lot-3']);
  expect(await wentInto('lot-1', choice)).toEqual(['lot-2', 'lot-3@2', 'lot-4@3']);
});

it.each([true, false])('tells direct inputs from a list of all ancestors (read: %s)', async (isRead) => {
  const made = (n: number) =>
    tx(
      { [`lot-${n}`]: { all: Array.from({ length: n }, (_, at) => `lot-${at}`) } },
      ...(isRead ? [`lot-${n - 1}`] : []),
    );
  const { madeFrom, wentInto } = await madeLineage(...[0, 1, 2, 3].map(made));
  expect(await madeFrom('lot-3')).toEqual(['lot-0@3', 'lot-1@2', 'lot-2']);
  expect(await wentInto('lot-0')).toEqual(['lot-1', 'lot-2@2', 'lot-3@3']);
});

it('tells direct inputs from the ancestors in an embedded copy', async () => {
  const first = { id: 'A1', sort: 'x', parts: [] };
  const second = { id: 'B1', sort: 'x', parts: [first] };
  const { madeFrom } = await madeLineage(
    tx({ A1: first }),
    tx({ B1: second }),
    tx({ C1: { id: 'C1', sort: 'x', parts: [second] } }),
  );
  expect(await madeFrom('C1')).toEqual(['A1@2', 'B1']);
});

const deep = (n: number) => madeValue(`{"n":${n},"x":${'['.repeat(4000)}${']'.repeat(4000)}}`);

it('reads on after a value that is nested thousands of times', async () => {
  const { wentInto } = await madeLineage(
    tx({ A1: deep(1) }),
    tx({ A1: deep(2) }),
    tx({ A1: null, B1: { from: 'A1' } }),
  );
  expect(await wentInto('A1')).toEqual(['B1']);
});

it('makes no link of a failed transaction', async () => {
  const { wentInto } = await madeLineage(tx({ A1: { kg: 5 } }), {
    writes: { A1: null, B1: { from: 'A1' } },
    code: 'MVCC_READ_CONFLICT',
  });
  expect(await wentInto('A1')).toEqual([]);
});

it('says that masked and cut values may hide links', async () => {
  const { graph } = await madeLineage(
    tx({ A1: { kg: 5 } }),
    tx({ B1: { ...madeValue({ from: '***' }), masked: ['from'] } }),
    tx({ C1: { note: 'x'.repeat(9000), from: 'A1' } }),
  );
  expect(await graph('A1')).toMatchObject({
    wentInto: [],
    omissions: [
      { kind: 'masked', count: 1 },
      { kind: 'cut', count: 1 },
    ],
  });
});
