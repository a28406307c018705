import { join } from 'node:path';
import * as fc from 'fast-check';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { at } from '#store/conformance/exampleRecords.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { BRIEF_STEP, MAX_BRIEF_STEP, MAX_BRIEF_STEPS } from '#store/ledgerIndex/briefSteps.ts';
import { type LedgerIndexOptions, LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { TransactionWriter } from '#store/ledgerIndex/transactionWriter.ts';
import { advanceIndexes, cleanIndexFiles } from '#store/ledgerIndex/upkeep.ts';
import { openStore } from '#store/openStore.ts';
import { Database } from '#store/sqlite/database/database.ts';
import { alwaysInThread, followStore, STORE_HISTORY } from '#test/kit/ledger/followStore.ts';
import { emptyIndexFile, foundInFiles, markedBlocks, MARKS } from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { NetworkIndexThread } from './networkIndexThread.ts';

async function setUp(idleMs?: number) {
  const folder = temporaryFolder();
  const place = { storeFile: join(folder.path, 'ftl.db') };
  const url = `sqlite:${place.storeFile}`;
  const store = await openStore(url);
  const log: string[] = [];
  const thread = new NetworkIndexThread(
    { store: { url }, place },
    pino({}, { write: (line) => log.push(line) }),
    idleMs,
  );
  const options: LedgerIndexOptions = { ...place, thread };
  const indexes = new LedgerIndexes(options);
  const [sent, copied] = [vi.spyOn(thread, 'run'), vi.spyOn(TransactionWriter.prototype, 'addBlocks')];
  onTestFinished(async () => {
    copied.mockRestore();
    indexes.close();
    await thread.close();
    await store.close();
    folder.remove();
  });
  const made = new MadeLedger();
  const answersOf = async (some: LedgerIndexes) => {
    const ledger = await some.open(store, CHANNEL);
    const assets = (await ledger.assets(CHAINCODE))!;
    return { overview: assets.overview({}), holders: assets.holders({}), habits: (await ledger.habits()).read({}) };
  };
  return {
    store,
    url,
    place,
    options,
    indexes,
    made,
    log,
    payments: (length: number) => made.next(...Array.from({ length }, (_, n) => made.pay('0x0', `a${n % 7}`, 1n))),
    add: async (...blocks: StoredRecord[][]) => {
      await store.append(blocks.flat());
      await store.refresh();
    },
    sentJobs: () => sent.mock.calls.map(([{ job }]) => job.type),
    /** The number of transactions in each step that this thread has copied. */
    ownSteps: () => copied.mock.calls.map(([transactions]) => transactions.length),
    expectRightAnswers: async () => {
      const [answers, fresh] = [await answersOf(indexes), new LedgerIndexes()];
      onTestFinished(() => fresh.close());
      expect(answers).toEqual(await answersOf(fresh));
    },
  };
}

it('starts no thread for a few new blocks', async () => {
  const { store, place, indexes, add, payments, sentJobs, ownSteps, expectRightAnswers } = await setUp();
  emptyIndexFile(place);
  await add(...Array.from({ length: 20 }, () => payments(10)));
  await advanceIndexes(store, indexes);
  expect(ownSteps().reduce((all, one) => all + one, 0)).toBe(200);
  expect(Math.max(...ownSteps())).toBeLessThanOrEqual(BRIEF_STEP.transactions + 10);
  await expectRightAnswers();
  expect(sentJobs()).toEqual([]);
});

it('hands a long ledger to the thread after a limited number of brief steps', async () => {
  const { store, indexes, add, payments, sentJobs, ownSteps, expectRightAnswers } = await setUp();
  await add(...Array.from({ length: 400 }, () => payments(10)));
  await advanceIndexes(store, indexes);
  expect(sentJobs()).toEqual(['copy', 'book', 'habits']);
  expect(ownSteps().length).toBeLessThanOrEqual(MAX_BRIEF_STEPS);
  expect(Math.max(...ownSteps())).toBeLessThanOrEqual(BRIEF_STEP.transactions + 10);
  await expectRightAnswers();
});

it('copies no block with many transactions in the main thread, and gives its short channel a file', async () => {
  const { indexes, add, payments, sentJobs, ownSteps, expectRightAnswers, store } = await setUp();
  await add(payments(MAX_BRIEF_STEP.transactions + 1));
  await indexes.open(store, CHANNEL);
  expect([sentJobs(), ownSteps(), indexes.folder?.exists]).toEqual([['copy'], [], true]);
  await expectRightAnswers();
});

it('leaves all jobs on a large value to the thread, which applies the whole mapping', async () => {
  const { store, indexes, add, made, sentJobs, ownSteps, expectRightAnswers } = await setUp();
  const large = contentValue({ samples: Array.from({ length: MAX_BRIEF_STEP.bytes / 2 }, () => 0) });
  // Only the function `fitsKey` of the shipped mapping rejects a balance with a second attribute.
  const odd = { writes: { large, [compositeKey('balance', ['a', 'EUR'])]: '5' } };
  await add(made.next(made.pay('0x0', 'a', 5n), odd));
  const ledger = await indexes.open(store, CHANNEL);
  await ledger.assets(CHAINCODE);
  await ledger.links(CHAINCODE);
  await ledger.habits();
  expect([[...new Set(sentJobs())], ownSteps()]).toEqual([['copy', 'book', 'links', 'habits'], []]);
  await expectRightAnswers();
});

it('does not wait in the main thread for another writer of the index', async () => {
  const { store, place, indexes, add, payments, sentJobs } = await setUp();
  using writer = new Database(emptyIndexFile(place));
  await add(payments(1));
  await indexes.open(store, CHANNEL);
  await add(payments(1));
  writer.exec('BEGIN IMMEDIATE');
  const opening = indexes.open(store, CHANNEL);
  await expect.poll(sentJobs).toEqual(['copy']);
  writer.exec('ROLLBACK');
  expect((await opening).lastBlock).toBe(2);
});

it('removes expired values in the thread, and then overwrites their remnants', async () => {
  const { store, place, options, indexes, add, made, sentJobs } = await setUp();
  emptyIndexFile(place);
  await add(...markedBlocks(made, 2, 1));
  await advanceIndexes(store, indexes);
  const onDisk = () => foundInFiles(indexes.folder!.path, MARKS);
  indexes.close();
  expect(onDisk()).toContain('owner1x0;');
  await store.dropContentsBefore(at(1500));
  await cleanIndexFiles(store, options, true);
  expect([sentJobs(), onDisk()]).toEqual([['clean'], ['key2x0;', 'note2x0;', 'owner2x0;']]);
});

it('ends the thread when it is idle, and starts another for the next long job', async () => {
  const { store, indexes, add, payments, log } = await setUp(1);
  for (const block of [1, 2]) {
    await add(payments(MAX_BRIEF_STEP.transactions + 1));
    expect((await indexes.open(store, CHANNEL)).lastBlock).toBe(block);
    await expect.poll(() => log.filter((line) => line.includes('stopped the worker thread')).length).toBe(block);
  }
});

it.for(fc.sample(STORE_HISTORY, 2))(
  'equals a new index at each step of history %# if the thread does all jobs',
  async (history) => {
    const { store, url } = await setUp();
    await followStore(
      store,
      history,
      (kept, fresh) => expect({ history, ...kept }).toEqual({ history, ...fresh }),
      alwaysInThread(url),
    );
  },
);
