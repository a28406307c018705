import { writeSync } from 'node:fs';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { generatedBlock } from '#test/kit/blocks/generatedChain.ts';

/**
 * A child process that appends generated blocks until it is killed or the disk is full, and prints which blocks are stored. Its arguments
 * are the folder, the maximum file size and the durability.
 */
const [folder, maxFileBytes, durability] = process.argv.slice(2) as [string, string, 'each' | 'group'];
const store = await BlockStore.open(folder, 'generated', { maxFileBytes: Number(maxFileBytes), durability });
const next = (envelopeBytes: number) =>
  generatedBlock(store.height, store.lastHash, { transactions: 5, envelopeBytes });
for (;;) {
  try {
    await store.append(next(3_000));
  } catch (error) {
    // The disk is full: a smaller block may still fit.
    await store.append(next(1));
    await store.close();
    writeSync(1, `${store.height} ${(error as NodeJS.ErrnoException).code}\n`);
    break;
  }
  writeSync(1, `${store.height}\n`);
}
