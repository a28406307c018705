import { describe, expect, it, onTestFinished } from 'vitest';
import type { MappingRules } from '#ledger/assets/mapping.ts';
import { CHAINCODE, MadeLedger, type MadeTx, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import { at as timeAt } from '../conformance/exampleRecords.ts';
import { CHANNEL } from '../conformance/keyBlocks.ts';
import { refreshAll } from '../conformance/readEverything.ts';
import { CHOICES_CHANGED, type ChoiceChange } from '../savedChoices.ts';
import { TEMPORARY } from '../sqlite/database/database.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { ChannelIndex } from './channelIndex.ts';
import { IndexFile, SMALL_CACHE_KIB } from './files/indexFile.ts';

const JOURNAL: MappingRules = {
  holdings: {
    objectType: 'line_0',
    numbered: true,
    account: 'key.1',
    amount: 'value.sum',
    debit: { 'value.side': 'D' },
  },
};
const line = (shard: number, account: string, id: number, side: unknown, sum: number) => ({
  [compositeKey(`line_${shard}`, [account, String(id)])]: { side, sum },
});
const PAYMENTS = [
  [{ writes: line(0, 'ann', 1, 'C', 100) }],
  [{ writes: { ...line(7, 'ann', 2, 'D', 30), ...line(12, 'ben', 2, 'C', 30) } }],
];

async function setUp(blocks: readonly (readonly MadeTx[])[]) {
  const [store, made, db] = [
    await openSqliteStore(':memory:'),
    new MadeLedger(),
    new IndexFile(TEMPORARY, SMALL_CACHE_KIB),
  ];
  onTestFinished(async () => {
    db.close();
    await store.close();
  });
  await store.append(blocks.flatMap((txs) => made.next(...txs)));
  await refreshAll(store);
  const index = new ChannelIndex(db, CHANNEL, []);
  let second = 0;
  const change = (what: Partial<ChoiceChange>) =>
    store.addToJournal({
      at: new Date(1000 * second++).toISOString(),
      by: 'Ann',
      verified: false,
      kind: CHOICES_CHANGED,
      subject: '',
      content: { channel: CHANNEL, chaincode: CHAINCODE, scope: EVERYTHING, ...what },
    });
  return {
    store,
    made,
    change,
    save: (rules: MappingRules) => change({ mapping: { name: 'money', isDefault: false, rules } }),
    open: () => index.open(store, {}),
    clean: () => index.clean(store),
    rows: () =>
      ['book', 'account', 'holder', 'balance', 'transfer', 'matched'].map((table) =>
        db.number(`SELECT count(*) FROM ${table}`),
      ),
  };
}

const previewOf = async (blocks: readonly (readonly MadeTx[])[], rules: MappingRules) =>
  (await (await (await setUp(blocks)).open()).previewMapping(CHAINCODE, rules))!;

it('reads a journal of debits and credits in numbered types', async () => {
  expect(await previewOf(PAYMENTS, JOURNAL)).toMatchObject({
    holders: [
      { account: { id: 'ann' }, amount: '70' },
      { account: { id: 'ben' }, amount: '30' },
    ],
    transfers: [{ from: { id: 'ann' }, to: { id: 'ben' }, amount: '30' }, { from: null }],
    omissions: [],
  });
});

it('shows only mints if the debits of a journal count as credits', async () => {
  const blocks = [...PAYMENTS, [{ writes: { ...line(0, 'ann', 3, 'D', 5), ...line(0, 'ben', 3, 'C', 5) } }]];
  const { transfers } = await previewOf(blocks, { holdings: { ...JOURNAL.holdings!, debit: undefined } });
  expect(transfers.map(({ from }) => from)).toEqual([null, null, null, null, null]);
});

it('selects records by a field, and reports a mask on that field instead of skipping the record', async () => {
  const masked = { ...madeValue({ type: '***', from: 'a', to: 'b', sum: 9 }), masked: ['type'] };
  const writes = [{ type: 'paid', from: 'a', to: 'b', sum: 1 }, { type: 'offer', from: 'a', to: 'b', sum: 2 }, masked];
  const rule = { where: { 'value.type': 'paid' }, from: 'value.from', to: 'value.to', amount: 'value.sum' };
  const preview = await previewOf(
    writes.map((value, n) => [{ writes: { [`k${n}`]: value } }]),
    { transfers: [rule] },
  );
  expect(preview.transfers.map(({ amount }) => amount)).toEqual(['1']);
  expect(preview.omissions).toContainEqual({ kind: 'masked', count: 1 });
});

const creditBlock = (n: number) =>
  Array.from({ length: 700 }, (_, at) => ({ writes: line(0, 'ann', 700 * n + at, 'C', 1) }));

it('ends a preview with the block of the 2,000th call, and leaves no rows behind', async () => {
  const { open, rows } = await setUp([0, 1, 2, 3].map(creditBlock));
  expect(await (await open()).previewMapping(CHAINCODE, JOURNAL)).toMatchObject({
    lastBlock: 3,
    laterBlocks: 1,
    fit: { transactions: 2100, explained: 2100 },
    holders: [{ amount: '2100' }],
  });
  expect(rows()).toEqual([0, 0, 0, 0, 0, 0]);
});

it('deletes the books of changed and removed mappings, and fails a question that still reads one', async () => {
  const { save, change, open, clean, rows } = await setUp(PAYMENTS);
  const read = async () => (await (await open()).assets(CHAINCODE, undefined, 'money'))!;
  await save(JOURNAL);
  const first = await read();
  const [, ...ofOneBook] = rows();
  for (let n = 0; n < 5; n++) {
    await save({ ...JOURNAL, nobody: `nobody${n}` });
    expect((await read()).holders({}).items).toHaveLength(2);
  }
  // One empty row keeps the ID of the last dropped book taken.
  expect(rows()).toEqual([2, ...ofOneBook]);
  expect(() => first.holders({})).toThrow(expect.objectContaining({ code: 'index_changed' }));
  await change({ removes: 'money' });
  await clean();
  expect(rows()).toEqual([1, 0, 0, 0, 0, 0]);
});

const paid = (n: number) => ({ writes: { [`k${n}`]: { type: 'paid', from: 'a', to: 'b', sum: 9 } } });

describe('the kept patterns of a book', () => {
  const RULE = { where: { 'value.type': 'paid' }, from: 'value.from', to: 'value.to', amount: 'value.sum' };

  async function searched() {
    const ledger = await setUp([0, 1, 2, 3].map((n) => [paid(n)]));
    await ledger.save({ transfers: [RULE] });
    async function patterns(scope = {}) {
      await refreshAll(ledger.store);
      const { items } = (await (await ledger.open()).assets(CHAINCODE, undefined, 'money'))!.patterns(scope);
      return items.map(({ count, transfers }) => `${count} from ${transfers[0]!.from!.id}`);
    }
    expect([await patterns(), await patterns()]).toEqual([['4 from a'], ['4 from a']]);
    return { ...ledger, patterns };
  }

  it('end with a new payment, and belong to their blocks', async () => {
    const { store, made, patterns } = await searched();
    await store.append(made.next(paid(4)));
    expect(await patterns()).toEqual(['5 from a']);
    expect([await patterns({ block: 4 }), await patterns({ firstBlock: 3 })]).toEqual([['4 from a'], ['3 from a']]);
  });

  it('end with a new mask', async () => {
    const { store, patterns } = await searched();
    const k0 = { ...madeValue({ type: 'paid', from: 'a', to: 'b', sum: '***' }), masked: ['sum'] };
    await store.append(new MadeLedger().next({ writes: { k0 } }));
    expect(await patterns()).toEqual(['3 from a']);
  });

  it('end with retention', async () => {
    const { store, patterns } = await searched();
    await store.dropContentsBefore(timeAt(1500));
    expect(await patterns()).toEqual(['3 from a']);
  });

  it('end with a changed mapping', async () => {
    const { save, patterns } = await searched();
    await save({ transfers: [{ ...RULE, from: RULE.to, to: RULE.from }] });
    expect(await patterns()).toEqual(['4 from b']);
  });
});
