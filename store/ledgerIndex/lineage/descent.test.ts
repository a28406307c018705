import { expect, it } from 'vitest';
import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { RecordLineage } from '#ledger/lineage/lineageOf.ts';
import { only, seenBy } from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE } from '#test/kit/ledger/madeLedger.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { CHANNEL } from '../../conformance/keyBlocks.ts';

const lot = (n: number, owner = 'ann') => ({
  owner,
  wallet: 'w-1',
  series: 'counter',
  rules: 'setup',
  sort: 'sku-1',
  n,
});

it('takes no owner, wallet, counter, setting or catalogue for an ancestor', async () => {
  const { graph, wentInto } = await madeLineage(
    tx({ ann: { town: 'Oslo', lots: [] }, bob: { town: 'Rome', lots: [] } }),
    tx({ 'w-1': { money: 100 }, counter: '100', setup: { fee: 10 }, 'sku-1': { title: 'Tea' } }),
    ...[1, 2, 3].map((n) =>
      tx(
        {
          [`lot-${n}`]: lot(100 + n),
          ann: { town: 'Oslo', lots: [1, 2, 3].slice(0, n).map((own) => `lot-${own}`) },
          'w-1': { money: 100 - 10 * n },
          counter: String(100 + n),
        },
        'setup',
        'sku-1',
      ),
    ),
    tx({ 'w-1': { money: 500 } }),
    tx({ 'lot-1': lot(101, 'bob'), bob: { town: 'Rome', lots: ['lot-1'] } }),
    tx({ 'lot-1': null, 'lot-4': { ...lot(104, 'bob'), parent: 'lot-1' } }, 'bob'),
  );
  expect((await graph('lot-4')).madeFrom.map(({ key }) => key)).toEqual(['lot-1']);
  expect((await graph('lot-1')).references.map(({ named }) => named)).toEqual(
    expect.arrayContaining(['ann', 'w-1', 'counter', 'setup', 'sku-1']),
  );
  expect(
    (await Array.fromAsync(['ann', 'bob', 'w-1', 'counter', 'setup', 'sku-1'], (key) => wentInto(key))).flat(),
  ).toEqual([]);
  expect((await graph('lot-4')).record?.holder).toMatchObject({
    account: { id: 'bob' },
    field: 'owner',
    source: 'guessed',
  });
});

it('takes no wallet that only ever pays fees for an ancestor', async () => {
  const { graph } = await madeLineage(
    tx({ wallet_ann: { money: 9000 } }),
    tx({ wallet_ann: { money: 8997 }, 'lot-1': { holder: 'ann', kg: 400 } }),
  );
  expect(await graph('lot-1')).toMatchObject({
    madeFrom: [],
    references: [{ named: 'wallet_ann', isUndecided: true }],
  });
});

it('puts no certificate on a recall list, and follows no similar record beside the inputs', async () => {
  const { wentInto } = await madeLineage(
    tx({ 'lot-1': { state: 'new' }, 'lot-2': { state: 'new' } }),
    tx({ 'lot-1': { state: 'tested' }, 'cert-1': { subject: 'lot-1', result: 'passed' } }),
    tx({ 'lot-2': null, 'lot-3': { state: 'new', from: 'lot-2', like: 'lot-1' } }),
  );
  expect([await wentInto('lot-1'), await wentInto('lot-2')]).toEqual([[], ['lot-3']]);
});

it('follows a parent that lists its children', async () => {
  const { madeFrom, wentInto } = await madeLineage(
    tx({ 'log-1': { state: 'whole', cut: [] } }),
    tx({ 'log-1': { state: 'sawn', cut: ['plank-1', 'plank-2'] }, 'plank-1': { m: 20 }, 'plank-2': { m: 30 } }),
  );
  expect(await wentInto('log-1')).toEqual(['plank-1', 'plank-2']);
  expect(await madeFrom('plank-2')).toEqual(['log-1']);
});

const run = (inputs: Record<string, number>, output: string) => ({ inputs, outputs: [output] });

it('shows an activity as a step between goods that name nothing', async () => {
  const { madeFrom, graph } = await madeLineage(
    tx({ 'milk-1': { litres: 100 }, 'milk-2': { litres: 100 } }),
    tx({
      'run-1': run({ 'milk-1': 60, 'milk-2': 100 }, 'curd-1'),
      'milk-1': { litres: 40 },
      'milk-2': null,
      'curd-1': { kg: 30 },
    }),
    tx({ 'run-2': run({ 'curd-1': 30 }, 'cheese-1'), 'curd-1': null, 'cheese-1': { wheels: 20 } }),
  );
  expect(await madeFrom('cheese-1')).toEqual(['curd-1=30', 'milk-1@2=60', 'milk-2@2=100']);
  expect((await graph('milk-1')).wentInto.map(({ link }) => link.step)).toEqual(['run-1', 'run-2']);
  expect(await graph('run-1')).toMatchObject({
    record: { isStep: true },
    wentInto: [{ key: 'curd-1' }, { key: 'cheese-1' }],
  });
});

it('follows keys that connect two records, but lists no entry of an index', async () => {
  const { wentInto, graph } = await madeLineage(
    tx({ A1: { kg: 50 }, [compositeKey('sort~id', ['tea', 'A1'])]: '\0' }),
    tx({ A1: { kg: 20 }, B1: { kg: 30 }, [compositeKey('parent~child', ['A1', 'B1'])]: '\0' }),
  );
  expect(await wentInto('A1')).toEqual(['B1=30']);
  expect((await graph('A1')).undecided).toEqual([]);
});

it.each([
  ['the pallet lists its items', true, false],
  ['both name each other', true, true],
])('follows an existing item into an existing pallet if %s', async (_, lists, names) => {
  const pack = (item: string, items: string[]) =>
    tx({ ...(lists && { 'pallet-1': { items } }), ...(names && { [item]: { sort: 'x', on: 'pallet-1' } }) }, item);
  const { madeFrom, wentInto } = await madeLineage(
    tx({ 'pallet-1': { items: [] } }),
    tx({ 'item-1': { sort: 'x', on: '' }, 'item-2': { sort: 'x', on: '' } }),
    pack('item-1', ['item-1']),
    pack('item-2', ['item-1', 'item-2']),
  );
  expect(await madeFrom('pallet-1')).toEqual(['item-1', 'item-2']);
  expect([await wentInto('item-1'), await madeFrom('item-1')]).toEqual([['pallet-1'], []]);
});

it('does not put merged goods into what was split off before', async () => {
  const { madeFrom, wentInto } = await madeLineage(
    tx({ 'b-1': { kg: 100, from: [] }, 'b-2': { kg: 50, from: [] } }),
    tx({ 'b-1': { kg: 70, from: [] }, 'b-3': { kg: 30, from: ['b-1'] } }),
    tx({ 'b-1': { kg: 120, from: ['b-2'] }, 'b-2': null }),
    tx({ 'b-1': { kg: 100, from: ['b-2'] }, 'b-4': { kg: 20, from: ['b-1'] } }),
  );
  expect(await wentInto('b-2')).toEqual(['b-1=50', 'b-4@2=20']);
  expect(await madeFrom('b-3')).toEqual(['b-1=30']);
  expect(await madeFrom('b-4')).toEqual(['b-1=20', 'b-2@2=50']);
});

it('gives each part of a split its own quantity', async () => {
  const { wentInto } = await madeLineage(
    tx({ 'b-1': { kg: 100 } }),
    tx({ 'b-1': { kg: 50 }, 'b-2': { kg: 30, of: 'b-1' }, 'b-3': { kg: 20, of: 'b-1' } }),
  );
  expect(await wentInto('b-1')).toEqual(['b-2=30', 'b-3=20']);
});

it('follows a chain that is mostly written in one transaction, and closed later', async () => {
  const { wentInto } = await madeLineage(
    tx({ 'b-1': { of: '' } }),
    tx({ 'b-2': { of: 'b-1' }, 'b-3': { of: 'b-2' }, 'b-4': { of: 'b-3' } }),
    tx({ 'b-1': { of: 'b-4' } }),
  );
  expect(await wentInto('b-1')).toEqual(['b-2', 'b-3@2', 'b-4@3']);
});

it("takes no lot for a participant because its ID begins with the signer's organisation", async () => {
  const { wentInto } = await madeLineage(
    tx({ 'Org1MSP-lot-1': { kg: 50 } }),
    tx({ 'Org1MSP-lot-1': { kg: 40 }, 'box-1': { of: 'Org1MSP-lot-1' } }),
  );
  expect(await wentInto('Org1MSP-lot-1')).toEqual(['box-1=10']);
});

it('ends at a cycle', async () => {
  const { graph } = await madeLineage(
    tx({ 'b-1': { kg: 100, from: [] } }),
    tx({ 'b-1': { kg: 70, from: [] }, 'b-2': { kg: 30, from: ['b-1'] } }),
    tx({ 'b-1': { kg: 80, from: ['b-2'] }, 'b-2': { kg: 20, from: ['b-1'] } }),
  );
  const { madeFrom, wentInto, links } = await graph('b-1');
  expect([madeFrom, wentInto]).toMatchObject([[{ key: 'b-2' }], [{ key: 'b-2' }]]);
  expect(links.map(({ from, to }) => `${from} ${to}`).toSorted()).toEqual(['b-1 b-2', 'b-2 b-1']);
});

it('says that an undecided field leads further, and follows it by choice', async () => {
  const { of, graph } = await madeLineage(
    tx({ 'lot-1': { farm: 'North' } }),
    ...[1, 2].map((n) => tx({ [`box-${n}`]: { content: 'lot-1', buyer: 'Cy' } })),
  );
  expect(await of('lot-1').recallList(10)).toMatchObject({
    items: [],
    undecided: [{ field: 'box:content', direction: 'wentInto', follow: 'madeFrom', count: 2 }],
  });
  expect(await of('lot-1', { madeFrom: ['box:content'], holder: ['buyer'] }).recallList(10)).toMatchObject({
    items: ['box-1', 'box-2'].map((key) => ({ key, holder: { account: { id: 'Cy' }, source: 'chosen' } })),
    undecided: [],
  });
  expect(await graph('lot-1', { references: ['content', 'contnet'] })).toMatchObject({
    undecided: [],
    unknownFields: ['contnet'],
  });
});

it('loses no input if two tanks were poured into each other', async () => {
  const { madeFrom } = await madeLineage(
    tx({ 'tank-1': { from: [] }, 'tank-2': { from: [] } }),
    tx({ 'tank-1': { from: ['tank-2'] } }),
    tx({ 'tank-2': { from: ['tank-1'] } }),
    tx({ 'can-1': { from: ['tank-1', 'tank-2'] } }),
  );
  expect(await madeFrom('can-1', { madeFrom: ['from'] })).toEqual(['tank-1', 'tank-2']);
});

it('says that an undecided field leads further if it reaches a listed record at an earlier time', async () => {
  const { graph } = await madeLineage(
    tx({ 'lot-1': { from: [] } }),
    tx({ 'tank-1': { from: [], like: 'lot-1' } }),
    tx({ 'can-1': { from: ['tank-1'] } }, 'tank-1'),
    tx({ 'tank-1': { from: ['lot-1'], like: 'lot-1' } }, 'lot-1'),
  );
  const { wentInto, undecided } = await graph('lot-1', { madeFrom: ['from'] });
  expect(wentInto.map(({ key }) => key)).toEqual(['tank-1']);
  expect(undecided).toMatchObject([{ direction: 'wentInto', examples: ['can-1'] }]);
});

it('says that a list was cut, and reads all of it for an export', async () => {
  const packets = Array.from({ length: 300 }, (_, n) => [`pack-${n}`, { of: 'lot-1' }] as const);
  const { of } = await madeLineage(tx({ 'lot-1': { kg: 5 } }), tx({ 'lot-1': null, ...Object.fromEntries(packets) }));
  const cut = [{ kind: 'limit', count: 10 }];
  expect(await of('lot-1').graph(['wentInto'], { limit: 10 })).toMatchObject({ omissions: cut, continues: ['lot-1'] });
  expect(await of('lot-1').recallList(10)).toMatchObject({ items: { length: 10 }, omissions: cut });
  expect(await of('lot-1').recallList(300)).toMatchObject({ items: { length: 300 }, omissions: [] });
  expect(await Array.fromAsync(of('lot-1').list({ direction: 'wentInto' }).items)).toHaveLength(300);
});

it('shows a limited account no record of another organisation', async () => {
  const { store, indexes } = await madeLineage(tx({ 'b-1': { kg: 100 } }), {
    writes: { 'b-1': { kg: 70 }, 'b-2': { kg: 30, of: 'b-1' } },
    msp: 'Org2MSP',
  });
  const reader = await (await indexes.open(seenBy(store, only('Org1MSP')), CHANNEL)).links(CHAINCODE);
  const lineage = new RecordLineage({ reader, names: NO_CERTIFICATES, choice: {}, holdings: [] }, 'b-1');
  expect(await lineage.recallList(10)).toMatchObject({ items: [], linkingFields: [], omissions: [{ kind: 'hidden' }] });
});

it('gives the quantity at creation where it differs, unless an earlier version may be hidden', async () => {
  const { graph, store, indexes } = await madeLineage(
    tx({ 'b-1': { kg: 100 } }),
    tx({ 'b-1': { kg: 70 }, 'b-2': { kg: 30, of: 'b-1' } }),
    tx({ 'b-1': null, 'b-2': { kg: 30, of: 'b-1', state: 'sold' } }),
  );
  expect((await graph('b-1')).record).toMatchObject({
    exists: false,
    quantity: { amount: '70' },
    initialAmount: '100',
  });
  expect((await graph('b-2')).record).not.toHaveProperty('initialAmount');
  const reader = await (await indexes.open(seenBy(store, only('Org1MSP')), CHANNEL)).links(CHAINCODE);
  const limited = await new RecordLineage(
    { reader, names: NO_CERTIFICATES, choice: {}, holdings: [] },
    'b-1',
  ).recallList(1);
  expect(limited.record?.quantity?.amount).toBe('70');
  expect(limited.record).not.toHaveProperty('initialAmount');
});

const entry = (n: number, version: number) => ({ [`log-${n}`]: { about: 'deed-1', office: 'desk-1', version } });

it('makes no record from the entries of its log', async () => {
  const { graph } = await madeLineage(
    tx({ 'desk-1': { town: 'Oslo' } }),
    tx({ 'deed-1': { fees: 10 }, ...entry(7, 1) }, 'desk-1'),
    tx({ 'deed-1': { fees: 20 }, ...entry(8, 2) }, 'desk-1'),
    tx({ 'deed-1': { fees: 30 }, ...entry(9, 3) }, 'desk-1'),
  );
  const { madeFrom, linkingFields } = await graph('deed-1');
  expect(madeFrom).toEqual([]);
  expect(linkingFields).toContainEqual(expect.objectContaining({ id: 'log:about', rule: 'against_time' }));
});

it('takes no version number for the name of a record', async () => {
  const { graph } = await madeLineage(
    tx({ 'deed-a7': { version: 1 }, 'log-1': { action: 'create' } }),
    tx({ 'deed-a7': { version: 2 }, 'log-2': { action: 'sell' } }),
  );
  expect(await graph('deed-a7')).toMatchObject({ madeFrom: [], wentInto: [], references: [], linkingFields: [] });
});

it('does not blame a transaction for what a hidden one took from a record', async () => {
  const { store, indexes } = await madeLineage(
    tx({ 'lot-1': { kg: 100 } }),
    { writes: { 'lot-1': { kg: 70 } }, msp: 'Org2MSP' },
    tx({ 'lot-1': { kg: 70 }, 'cert-1': { subject: 'lot-1' } }),
  );
  const reader = await (await indexes.open(seenBy(store, only('Org1MSP')), CHANNEL)).links(CHAINCODE);
  const lineage = new RecordLineage({ reader, names: NO_CERTIFICATES, choice: {}, holdings: [] }, 'lot-1');
  expect(await lineage.recallList(10)).toMatchObject({ items: [], undecided: [{ field: 'cert:subject' }] });
});
