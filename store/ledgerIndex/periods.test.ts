import { describe, expect, it, onTestFinished } from 'vitest';
import { CHAINCODE, MadeLedger, type MadeTx } from '#test/kit/ledger/madeLedger.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { applyRetention } from '../applyRetention.ts';
import { at, P1, record, START, stored } from '../conformance/exampleRecords.ts';
import { CHANNEL, MVCC } from '../conformance/keyBlocks.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { LedgerIndexes } from './ledgerIndexes.ts';

const msOf = (day: string) => Date.parse(`2026-${day}T12:00:00Z`) - START;
const month = (number: number) => ({ from: `2026-0${number}-01T00:00:00Z`, to: `2026-0${number + 1}-01T00:00:00Z` });

/** Bob is paid in January, February, March and April. Block 5, before April's payment, is dated 31 January. */
function monthlyBlocks(late: Pick<MadeTx, 'code'>): StoredRecord[][] {
  const made = new MadeLedger();
  const pay = (amount: bigint) => made.pay('ann', 'bob', amount);
  const dated = (day: string, number: number, tx: MadeTx) =>
    made
      .next(tx)
      .map((one) =>
        stored(JSON.parse(JSON.stringify(one.record).replaceAll(at(number * 1000), at(msOf(day)))) as TraceRecord),
      );
  return [
    dated('01-05', 1, made.pay('0x0', 'ann', 20_000n)),
    dated('01-20', 2, pay(2900n)),
    dated('02-10', 3, pay(2800n)),
    dated('03-10', 4, pay(4200n)),
    dated('01-31', 5, { ...pay(late.code === 'VALID' ? 7n : 0n), ...late }),
    dated('04-20', 6, pay(100n)),
  ];
}

async function setUp(blocks: readonly StoredRecord[][]) {
  const [store, indexes] = [await openSqliteStore(':memory:'), new LedgerIndexes()];
  onTestFinished(async () => {
    indexes.close();
    await store.close();
  });
  const add = async (records: StoredRecord[]) => {
    await store.append(records);
    await store.refresh();
  };
  await add(blocks.flat());
  const open = () => indexes.open(store, CHANNEL);
  const assets = async () => (await (await open()).assets(CHAINCODE))!;
  /** What Bob received in each of the four months, with the omissions of his list of transfers. */
  const received = async () => {
    const reader = await assets();
    return [1, 2, 3, 4].map((number) => {
      const { items, omissions } = reader.transfers({ ...month(number), type: 'payment', order: 'asc' });
      return [...items.map(({ amount }) => amount), ...omissions.map(({ kind }) => kind)].join(' ');
    });
  };
  return { store, add, open, assets, received };
}

describe('a transaction that is dated January and committed in April', () => {
  it('changes no month if it is invalid', async () => {
    const { assets, received } = await setUp(monthlyBlocks({ code: MVCC }));
    expect(await received()).toEqual(['2900', '2800', '4200', '100']);
    expect((await assets()).statement('bob', month(2))).toMatchObject({
      firstBlock: 3,
      lastBlock: 3,
      dating: { by: 'clients' },
      omissions: [],
      assets: [{ opening: '2900', closing: '5700' }],
    });
  });

  it('casts doubt only on March and April if it is valid, until a log dates its block', async () => {
    const { add, assets, received } = await setUp(monthlyBlocks({ code: 'VALID' }));
    expect(await received()).toEqual(['2900', '2800', '4200 undated', '7 100 undated']);
    await add([
      record({ point: 'gossip.commit', channel: CHANNEL, block: { number: 5 }, node: P1, ms: msOf('04-02') }),
    ]);
    expect(await received()).toEqual(['2900', '2800', '4200', '7 100']);
    expect((await assets()).transfers(month(4)).items.at(-1)).toMatchObject({
      time: at(msOf('01-31')),
      blockTime: at(msOf('04-02')),
    });
  });
});

describe('a month without collected blocks', () => {
  it('names the gap in each month that it may reach', async () => {
    const { received } = await setUp(monthlyBlocks({ code: MVCC }).toSpliced(2, 1));
    expect(await received()).toEqual(['2900 blocks', 'blocks', '4200 blocks', '100']);
  });

  it('names retention', async () => {
    const { store, received } = await setUp(monthlyBlocks({ code: MVCC }).toSpliced(4, 2));
    await applyRetention(store, month(3).from);
    expect(await received()).toEqual(['retention', 'retention', '4200 retention', '']);
  });

  it('names retention if it has deleted a backdated last block, or all blocks', async () => {
    const { store, assets, open } = await setUp(monthlyBlocks({ code: 'VALID' }).slice(0, 5));
    await applyRetention(store, month(2).from);
    expect((await assets()).transfers(month(4)).omissions).toEqual([{ kind: 'retention', count: 1 }]);
    await applyRetention(store, month(8).from);
    const ledger = await open();
    const { firstBlock, lastBlock } = ledger.period(month(1), null);
    expect(ledger.omissions(CHAINCODE, lastBlock, firstBlock)).toEqual([{ kind: 'retention', count: 5 }]);
  });

  it('says when the collected ledger ends, if it is later', async () => {
    const { assets } = await setUp(monthlyBlocks({ code: MVCC }));
    expect((await assets()).transfers(month(6))).toMatchObject({
      items: [],
      dating: { lastBlockAt: at(msOf('04-20')) },
    });
  });
});
