import { mkdirSync, renameSync, rmSync, truncateSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { range } from '#test/kit/collector/collectorRig.ts';
import { comparable, HistoryRig, oldestFirst, recordedLedger } from '#test/kit/collector/historyRig.ts';
import { Chain, fetchedBlock } from '#test/kit/longLedger/chain.ts';
import { assetCall, genesis } from '#test/kit/longLedger/envelopes.ts';
import { parseHistoryMark } from '#trace/checkpoints/history.ts';
import { RETENTION_MARK } from '#trace/checkpoints/retentionMark.ts';
import { contentsOf } from '#trace/contents/contentsRecord.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { HISTORY_DEFAULTS } from './historyOptions.ts';
import { timeOf } from './ledger.ts';

const ALL = recordedLedger('fabric-incidents');
const BLOCKS = ALL.slice(0, 60);
const at = (number: number) => timeOf(ALL[number]!);

const START = Date.UTC(2025, 0, 1);

/** A ledger with one transaction in each block. */
function ledgerOf(length: number, clock = (number: number) => START + number * 1000): BlockView[] {
  const chain = new Chain();
  const call = (number: number) => assetCall({ organization: 0, ms: clock(number), key: `${number}`, owner: 'Zoe' });
  return range(0, length).map((number) =>
    BlockView.fromBytes(fetchedBlock(chain.next([number === 0 ? genesis(START) : call(number)]))),
  );
}

function altered(
  { number, previousHash, dataHash, data, metadata }: BlockView,
  parts: Partial<Pick<BlockView, 'dataHash' | 'metadata'>>,
) {
  return BlockView.fromParts({ number, previousHash, dataHash, data, metadata, ...parts });
}

describe.each(['folder', 'container'] as const)('a long ledger in a %s', (place) => {
  it('stores new blocks with their configuration and definitions while the backfill waits for summaries', async () => {
    await using rig = new HistoryRig(place);
    rig.backlog = HISTORY_DEFAULTS.maxBacklog + 1;
    rig.write(ALL.slice(0, -1));
    await rig.start();
    await rig.until(() => rig.backlogReads > 0);
    rig.write(ALL);
    await rig.until(() => rig.blocksWith().includes(126) && rig.collector.status().isRead);
    await rig.until(() => rig.blocksWith('chaincode.definition').includes(13));
    const { completeFrom, progress } = rig.history!;
    expect(completeFrom.block).toBeGreaterThan(120);
    expect(completeFrom.at).toBe(at(completeFrom.block));
    expect(progress).toEqual({ pendingBlocks: completeFrom.block, percent: 0, secondsLeft: null });
    expect(rig.blocksWith()).toEqual(range(completeFrom.block, 127));
    expect(rig.blocksWith('channel.config')).toEqual(expect.arrayContaining([0, 112]));

    rig.backlog = 0;
    await rig.collector.untilCaughtUp();
    expect(rig.history).toBeUndefined();
    expect(comparable(rig.store.records.values())).toEqual(oldestFirst(ALL));
  });

  it('skips blocks before `since`, and backfills them when `since` is moved earlier', async () => {
    await using rig = new HistoryRig(place);
    rig.write(BLOCKS);
    for (const first of [50, 30]) {
      await rig.run({ since: at(first) });
      expect(rig.blocksWith()).toEqual(range(first, 60));
      expect(rig.history).toMatchObject({ unread: [{ from: 0, to: first - 1, leftOut: 'since' }], progress: null });
    }
    expect(rig.blocksWith('chaincode.definition')).toEqual(expect.arrayContaining([3, 13]));
  });

  it('applies a new mask to stored contents from before `since`, and adds no contents for skipped blocks', async () => {
    await using rig = new HistoryRig(place);
    const stored = () => [...rig.store.records.values()].flatMap(({ record }) => contentsOf(record) ?? []);
    Object.assign(rig.store, {
      contents: async (keys: TraceKey[]) => stored().filter(({ txId }) => keys.some((key) => key.txId === txId)),
    });
    rig.write(ledgerOf(30));
    rig.options = { ...rig.options, contents: { chaincodes: ['basic'] } };
    await rig.run({ since: START + 10_000 });
    rig.options = { ...rig.options, contents: { chaincodes: ['basic'], masks: ['Owner'] } };
    await rig.run({ since: START + 20_000 });
    const masked = stored().filter((one) => !JSON.stringify(one).includes('Zoe'));
    expect(masked.map(({ block }) => block)).toEqual(range(10, 30));
  });

  it('treats a ledger without a genesis block as complete from its first block', async () => {
    await using rig = new HistoryRig(place);
    rig.write(BLOCKS.slice(25));
    expect(await rig.run()).toBe(0);
    expect(rig.blocksWith()).toEqual(range(25, 60));
    expect(rig.history).toBeUndefined();
  });

  it('backfills the blocks missed during an outage newest first, also if the checkpoint has no history mark', async () => {
    await using rig = new HistoryRig(place);
    rig.write(BLOCKS.slice(0, 25));
    await rig.run(HISTORY_DEFAULTS);
    expect((await rig.store.checkpoints('history:')).size).toBe(0);
    rig.write(BLOCKS);
    rig.backlog = Infinity;
    await rig.start();
    await rig.until(() => rig.blocksWith().includes(59));
    expect(rig.history?.unread).toMatchObject([{ from: 25, after: at(24) }]);
  });
});

it('does not read what retention would delete', async () => {
  await using rig = new HistoryRig('folder');
  rig.modules = { ...rig.modules, clock: () => at(59) };
  rig.write(BLOCKS);
  await rig.run({ keepMs: at(59) - at(40) });
  expect(rig.blocksWith()).toEqual(range(40, 60));
  expect(rig.history?.unread).toMatchObject([{ from: 0, to: 39, leftOut: 'retention' }]);
});

it('skips a missing and a truncated file, and reads them at the next start if they are back', async () => {
  await using rig = new HistoryRig('folder');
  rig.write(BLOCKS.toSpliced(10, 10), 10);
  truncateSync(rig.path('trade', 'blockfile_000003'), 200);
  expect(await rig.run()).toBeGreaterThan(1);
  expect(rig.history?.unread).toMatchObject([
    { from: 10, to: 19, leftOut: 'unavailable' },
    { from: 30, to: 39, leftOut: 'unavailable' },
  ]);
  rig.write(BLOCKS, 10);
  await rig.run();
  expect(rig.blocksWith()).toEqual(range(0, 60));
  expect(rig.history).toBeUndefined();
});

it('checks each link of the hash chain in backfilled blocks once, also between segments', async () => {
  await using rig = new HistoryRig('folder');
  const previousHash = new Uint8Array(32);
  rig.write(
    BLOCKS.slice(0, 20).map(({ number, dataHash, data, metadata }) =>
      BlockView.fromParts({ number, previousHash, dataHash, data, metadata }),
    ),
  );
  expect(await rig.run({ sliceTransactions: 1 })).toBe(19);
});

it('imports a ledger from `since` with its definitions, and is complete after a full import', async () => {
  await using rig = new HistoryRig('folder');
  rig.write(BLOCKS);
  const { blocks, blockReports } = await rig.import({ since: at(45) });
  expect([blocks, blockReports.at(-1)]).toEqual([15, 'blocks 0 to 44 of trade left out by --since']);
  expect(rig.blocksWith('chaincode.definition')).toContain(13);
  await rig.import({ since: at(55) });
  expect(rig.unread).toEqual(range(0, 45));
  await rig.import();
  expect(rig.history).toBeUndefined();
  expect(comparable(rig.store.records.values())).toEqual(oldestFirst(BLOCKS));
});

it('reports blocks with damaged data as unavailable, and reads them once they are repaired', async () => {
  await using rig = new HistoryRig('folder');
  const blocks = ledgerOf(30);
  const damaged = [3, 4, 19, 20];
  rig.write(blocks.map((one) => (damaged.includes(one.number) ? altered(one, { dataHash: new Uint8Array(32) }) : one)));
  await rig.run();
  expect(rig.unread).toEqual(damaged);
  expect(rig.history).toMatchObject({ completeFrom: { at: START + 21_000 }, progress: null });
  rig.write(blocks);
  await rig.run();
  expect(rig.blocksWith()).toEqual(range(0, 30));
  expect(rig.history).toBeUndefined();
});

it.each([2001, 2999])('ignores a client clock that is set to the year %i when it dates unread blocks', async (year) => {
  await using rig = new HistoryRig('folder');
  rig.backlog = Infinity;
  rig.write(ledgerOf(30, (number) => (number % 5 === 0 ? Date.UTC(year) : START) + number * 1000));
  await rig.start();
  const unread = () => [...rig.store.saved.values()].flatMap((text) => parseHistoryMark(text)?.unread ?? []);
  await rig.until(() => unread().length === 2);
  expect(unread().map(({ before }) => before - START)).toEqual(unread().map(({ to }) => to * 1000));
});

it('backfills from a peer before an orderer, which has no validation codes', async () => {
  await using rig = new HistoryRig('folder');
  const blocks = ledgerOf(30);
  rig.write(blocks.slice(0, -1).map((one) => altered(one, { metadata: one.metadata.with(2, new Uint8Array()) })));
  renameSync(rig.path('trade'), rig.path('z-orderer'));
  mkdirSync(rig.path('trade'));
  rig.write(blocks);
  rig.options = { ...rig.options, blocks: [rig.path('trade'), rig.path('z-orderer')] };
  await rig.run();
  const copies = [...rig.store.records.values()].filter(
    ({ record: { ftl } }) => ftl.point === 'block.tx' && ftl.block?.number === 1,
  );
  expect(copies.map(({ record }) => record.ftl.code)).toEqual(['VALID', undefined]);
});

it('does not backfill blocks once retention has deleted later blocks', async () => {
  await using rig = new HistoryRig('folder');
  rig.write(BLOCKS);
  await rig.run({ since: at(40) });
  await rig.store.append([], new Map([[RETENTION_MARK, new Date(at(50)).toISOString()]]));
  await rig.run();
  expect(rig.blocksWith()).toEqual(range(40, 60));
});

it('keeps the history complete, with one history mark, if imports with `since` follow a full import', async () => {
  await using rig = new HistoryRig('folder');
  const blocks = ledgerOf(215);
  rig.write(blocks.slice(0, 205));
  await rig.import();
  for (const height of [210, 215]) {
    rig.write(blocks.slice(0, height));
    await rig.import({ since: timeOf(blocks[height - 7]!) });
    expect(rig.history).toBeUndefined();
  }
  const marks = [...rig.store.saved.values()].flatMap((text) => parseHistoryMark(text) ?? []);
  expect(marks).toMatchObject([{ first: 0, last: 214 }]);
});

it('reports only the blocks of a missing file as unread after an import, not the later blocks', async () => {
  await using rig = new HistoryRig('folder');
  rig.write(BLOCKS, 10);
  await rig.import({ since: at(55) });
  rmSync(rig.path('trade', 'blockfile_000002'));
  await rig.import();
  expect(rig.unread).toEqual(range(20, 30));
});
