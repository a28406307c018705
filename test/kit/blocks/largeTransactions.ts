import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { LONG_LIST } from '#trace/record/keyLimits.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { BATCH_CHAINCODE, BATCH_CHANNEL, batchBlocks, batchKey, batchWrites } from './batchBlocks.ts';

const document = (key: string, bytes: number) => ({
  key,
  value: JSON.stringify({ title: key, text: 'lorem ipsum '.repeat(bytes / 12), signer: `${key}-signer` }),
});

/** Imports a batch within the limits, a document within and one beyond them, and a batch beyond them. Returns the store's answers. */
export async function askAboutLargeTransactions(store: TraceStore): Promise<object> {
  using folder = temporaryFolder();
  const sets = [
    { writes: batchWrites(3000, 'made') },
    { writes: [document('contract', 200_000), document('scan', 300_000)] },
    { writes: batchWrites(LONG_LIST + 1, 'sold') },
  ];
  [...batchBlocks(sets)].forEach((block, number) => writeFileSync(join(folder.path, `${number}.block`), block));
  const { errors, deadLetters } = await importAll(
    { paths: [folder.path], contents: { chaincodes: [BATCH_CHAINCODE] } },
    { store, logger: pino({ level: 'silent' }), registry: new Registry() },
  );
  while ((await store.refresh()).remaining > 0) {}

  const history = async (number: number) => {
    const { items, gaps } = await store.keyHistory({
      channel: BATCH_CHANNEL,
      namespace: BATCH_CHAINCODE,
      key: batchKey(number),
    });
    return [...items.map(({ block }) => block), ...gaps.map(({ kind }) => kind)];
  };
  const blocksWith = async (field: string) => {
    const { items } = await store.traces({ field: [field], withContents: true, sort: 'block', order: 'asc' });
    return items.map(({ block }) => block?.number);
  };
  return {
    errors,
    deadLetters,
    histories: {
      lastOfBatch: await history(2999),
      lastListed: await history(LONG_LIST - 1),
      unlisted: await history(LONG_LIST),
    },
    searches: {
      lastOfBatch: await blocksWith('owner:owner-2999'),
      lastListed: await blocksWith('owner:owner-9999'),
      endOfDocument: await blocksWith('signer:contract-signer'),
      beforeCut: await blocksWith('title:scan'),
      afterCut: await blocksWith('signer:scan-signer'),
    },
  };
}

/** The numbers are blocks, and the text is the kind of a gap. */
export const LARGE_ANSWERS = {
  errors: [],
  deadLetters: 0,
  histories: { lastOfBatch: [3, 1], lastListed: [3], unlisted: ['truncated'] },
  searches: { lastOfBatch: [1, 3], lastListed: [3], endOfDocument: [2], beforeCut: [2], afterCut: [] },
};
