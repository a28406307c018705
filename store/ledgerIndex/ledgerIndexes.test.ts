import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { CHAINCODE, MadeLedger, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { applyRetention } from '../applyRetention.ts';
import { at, P1, record as exampleRecord } from '../conformance/exampleRecords.ts';
import { CHANNEL, MVCC } from '../conformance/keyBlocks.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { VisibleStore } from '../visible/visibleStore.ts';
import { LedgerIndexes, type LedgerIndexOptions } from './ledgerIndexes.ts';

async function setUp() {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const add = async (...blocks: StoredRecord[][]) => {
    await store.append(blocks.flat());
    await store.refresh();
  };
  const newIndex = (options: LedgerIndexOptions = {}) => {
    const indexes = new LedgerIndexes(options);
    onTestFinished(() => indexes.close());
    const read = async (reader: AnyReader = store) => (await (await indexes.open(reader, CHANNEL)).assets(CHAINCODE))!;
    return Object.assign(read, { indexes });
  };
  return { store, add, newIndex, read: newIndex(), made: new MadeLedger() };
}

const transfersOf = (assets: AssetReader) =>
  assets.transfers({ order: 'asc' }).items.map(({ from, to, amount }) => `${from?.id ?? ''}>${to?.id ?? ''} ${amount}`);
const holdersOf = (assets: AssetReader) =>
  Object.fromEntries(assets.holders({}).items.map(({ account, amount }) => [account.id, amount]));
const isContents = ({ record }: StoredRecord) => record.ftl.contents !== undefined;
const balance = (account: string) => compositeKey('balance', [account]);
const coin = (owner: string, name: string) => compositeKey('utxo', [owner, name]);
const answers = (assets: AssetReader | null) =>
  assets && [assets.overview({}), assets.transfers({}), assets.holders({})];

describe('an index that follows its store', () => {
  it('equals a new index at each step, in whatever order blocks and their contents arrive', async () => {
    const account = fc.constantFrom('0x0', 'a', 'b', 'c');
    const payments = fc.array(fc.tuple(account, account, fc.bigInt(1n, 2n ** 70n)), { minLength: 10, maxLength: 10 });
    const order = fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], { minLength: 10 });
    const property = fc.asyncProperty(payments, order, async (paid, arrivals) => {
      const { add, read, newIndex, made } = await setUp();
      const parts = [0, 2, 4, 6, 8]
        .map((n) => made.next(...paid.slice(n, n + 2).map((one) => made.pay(...one))))
        .flatMap((records) => [records.filter(isContents), records.filter((one) => !isContents(one))]);
      for (const n of arrivals) {
        await add(parts[n]!);
        const assets = await read();
        expect(answers(assets)).toEqual(answers(await newIndex()()));
        expect(assets?.discrepancies({}).items ?? []).toEqual([]);
      }
      const held = [...made.balances].filter(([, amount]) => amount !== 0n).map(([id, amount]) => [id, String(amount)]);
      expect(holdersOf(await read())).toEqual(Object.fromEntries(held));
      expect((await read()).overview({})).toMatchObject({ omissions: [], reconciliation: { unchecked: 0 } });
    });
    await fc.assert(property, { numRuns: 6 });
  });

  it('counts a transaction only once it is known to be valid', async () => {
    const { add, read, made } = await setUp();
    const [mint, lost] = [made.pay('0x0', 'a', 5n), made.pay('0x0', 'b', 7n)];
    await add(new MadeLedger().next({ ...mint, code: null }, { ...lost, code: null }));
    expect((await read()).transfers({})).toMatchObject({ items: [], omissions: [{ kind: 'unvalidated', count: 2 }] });
    await add(made.next(mint, { ...lost, code: MVCC }));
    expect(transfersOf(await read())).toEqual(['>a 5']);
    expect((await read()).transfers({}).omissions).toEqual([]);
  });

  it('ends before a block that is only partly summarised', async () => {
    const { store, add, read, made } = await setUp();
    await add(made.next(made.pay('0x0', 'a', 5n)));
    await store.append(made.next(made.pay('a', 'b', 1n), made.pay('a', 'c', 1n)));
    await store.refresh({ limit: 1 });
    expect((await read()).overview({})).toMatchObject({ lastBlock: 1, transferCount: 1 });
    await store.refresh();
    expect((await read()).overview({})).toMatchObject({ lastBlock: 2, transferCount: 3 });
  });

  it('forgets the time of a block that is gone when it reads the blocks again', async () => {
    const { store, add, read, made } = await setUp();
    const blocks = [1n, 2n, 3n].map((amount) => made.next(made.pay('0x0', 'a', amount)));
    await add(...blocks);
    expect((await read()).transfers({ from: at(2500) }).firstBlock).toBe(3);
    await applyRetention(store, at(2500));
    await add(blocks[0]!);
    expect((await read()).transfers({ from: at(2500) }).firstBlock).toBe(2);
  });

  it('applies a new mask and the retention of contents to the past', async () => {
    const { store, add, read, made } = await setUp();
    await add(made.next({ writes: { car: { owner: 'zoe' } } }), made.next({ writes: { van: { owner: 'max' } } }));
    expect(holdersOf(await read())).toEqual({ zoe: '1', max: '1' });
    await add(new MadeLedger().next({ writes: { car: { ...madeValue({ owner: '***' }), masked: ['owner'] } } }));
    expect([holdersOf(await read()), (await read()).accounts('zoe')]).toEqual([{ max: '1' }, []]);
    expect((await read()).holders({}).omissions).toEqual([{ kind: 'masked', count: 1 }]);
    await store.dropContentsBefore(at(1500));
    expect((await read()).holders({}).omissions).toEqual([{ kind: 'contents', count: 1 }]);
  });
});

describe('missing evidence', () => {
  it('never names an earlier owner across a missing block, unless the transaction read that version', async () => {
    const { add, read, made } = await setUp();
    const first = made.next({ writes: { car: { owner: 'a' }, van: { owner: 'v' }, bus: { owner: 'x' } } });
    made.next({ writes: { car: { owner: 'b' } } });
    await add(
      first,
      made.next(
        { writes: { car: { owner: 'c' } } },
        { writes: { van: { owner: 'w' } } },
        { writes: { bus: { owner: 'y' } }, isBlind: true },
      ),
    );
    const assets = await read();
    expect(transfersOf(assets)).toEqual(['>a 1', '>v 1', '>x 1', 'v>w 1']);
    expect(holdersOf(assets)).toEqual({ c: '1', w: '1', y: '1' });
    expect(assets.holders({}).omissions).toEqual([
      { kind: 'blocks', count: 1 },
      { kind: 'earlier_value', count: 2 },
    ]);
    expect(assets.holders({ block: 1 }).omissions).toEqual([]);
  });

  it("shows a limited account only its organisation's transfers, and reports no discrepancy for the hidden ones", async () => {
    const { store, add, read, made } = await setUp();
    await add(
      made.next(made.pay('0x0', 'a', 9n), { ...made.pay('a', 'secret', 2n), msp: 'Org2MSP' }, made.pay('a', 'b', 1n)),
    );
    expect(transfersOf(await read())).toHaveLength(3);
    const decisions = { shown: async () => [], check: async () => {} };
    const assets = await read(new VisibleStore(store, { organizations: ['Org1MSP'], channels: null }, decisions));
    expect(transfersOf(assets)).toEqual(['>a 9', 'a>b 1']);
    expect(assets.overview({})).toMatchObject({
      omissions: [{ kind: 'hidden' }],
      reconciliation: { differing: 0, unchecked: 1 },
    });
  });

  const mint = { event: 'Transfer', to: 'event.to', amount: 'event.value' };
  const misspelt = { ...mint, event: 'Trnsfer' };
  const holdings = { objectType: 'balance', account: 'key.1', amount: 'value' };
  it.each([
    ['one of its transfers', { transfers: [mint, misspelt] }, ['unmatched']],
    ['its holdings', { transfers: [mint], holdings: { ...holdings, objectType: 'bal' } }, ['unmatched', 'unexplained']],
    ['a transfer that the balances do not need', { transfers: [mint, misspelt], holdings }, []],
  ])('judges a configured mapping in which nothing matches %s', async (_, rules, kinds) => {
    const { add, newIndex, made } = await setUp();
    await add(made.next(made.pay('0x0', 'a', 9n)));
    const assets = await newIndex({ mappings: [{ chaincode: CHAINCODE, ...rules }] })();
    expect(assets.holders({}).omissions.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('says that later blocks are missing if a question names them, or a log shows them', async () => {
    const { add, read, made } = await setUp();
    await add(made.next(made.pay('0x0', 'a', 9n)), made.next(made.pay('a', 'b', 1n)));
    expect((await read()).holders({ block: 9 }).omissions).toEqual([{ kind: 'blocks' }]);
    await add([exampleRecord({ point: 'gossip.commit', channel: CHANNEL, block: { number: 5 }, node: P1, ms: 5000 })]);
    expect((await read()).holders({}).omissions).toEqual([{ kind: 'blocks', count: 3 }]);
    expect((await read()).holders({ to: at(9000) }).omissions).toEqual([{ kind: 'blocks', count: 3 }]);
    expect((await read()).holders({ block: 2 }).omissions).toEqual([]);
  });
});

describe('questions', () => {
  it('reports balances that an event does not explain, also without any event', async () => {
    const { add, read, made } = await setUp();
    await add(
      made.next(made.pay('0x0', 'a', 100n)),
      made.next({ ...made.pay('a', 'b', 10n), writes: { [balance('a')]: '90', [balance('b')]: '9' } }),
      made.next({ writes: { [balance('thief')]: '1' } }),
    );
    const assets = await read();
    expect(assets.discrepancies({}).items).toMatchObject([
      { block: 3, account: { id: 'thief' }, claimed: '0', written: '1' },
      { block: 2, account: { id: 'b' }, claimed: '10', written: '9' },
    ]);
    expect(assets.statement('b', {}).assets).toMatchObject([{ closing: '10', ledgerBalance: '9' }]);
  });

  it('opens the statement of a period with the balance before it', async () => {
    const { add, read, made } = await setUp();
    await add(
      ...[made.pay('0x0', 'a', 100n), made.pay('a', 'b', 30n), made.pay('b', 'a', 5n), made.pay('a', 'b', 1n)].map(
        (tx) => made.next(tx),
      ),
    );
    expect((await read()).statement('a', { from: at(2000), to: at(4000) })).toMatchObject({
      firstBlock: 2,
      lastBlock: 3,
      assets: [{ opening: '100', in: { amount: '5' }, out: { amount: '30' }, closing: '75', ledgerBalance: '75' }],
    });
  });

  it('sorts and filters amounts that differ only beyond 2^53', async () => {
    const { add, read, made } = await setUp();
    const large = 10n ** 20n;
    await add(
      made.next(made.pay('0x0', 'a', large - 1n), made.pay('0x0', 'b', large + 1n), made.pay('0x0', 'c', large)),
    );
    const assets = await read();
    expect(Object.keys(holdersOf(assets))).toEqual(['b', 'c', 'a']);
    expect(assets.transfers({ min: String(large), max: String(large) }).items).toMatchObject([{ to: { id: 'c' } }]);
  });

  it("follows a coin through its change, and ignores the owner's other coins", async () => {
    const { add, read, made } = await setUp();
    const steps = [
      { [coin('a', '1')]: '10' },
      { [coin('a', '2')]: '500' },
      { [coin('a', '1')]: null, [coin('b', '3')]: '3', [coin('a', '4')]: '7' },
      { [coin('a', '2')]: null, [coin('d', '5')]: '500' },
      { [coin('a', '4')]: null, [coin('c', '6')]: '7' },
    ];
    await add(...steps.map((writes) => made.next({ writes })));
    const assets = await read();
    expect(assets.flows({ account: 'a', direction: 'back', at: '5:0' })).toMatchObject({
      isProven: true,
      flows: [{ account: null, amount: '10' }],
    });
    expect(
      assets.flows({ account: 'a', direction: 'forward', at: '1:0' }).flows.map(({ account }) => account?.id),
    ).toEqual(['c', 'b']);
  });
});
