import { type ChannelHabits, findHabits } from '#ledger/habits/findHabits.ts';
import { previousRange } from '#ledger/habits/habitCounts.ts';
import { addOmissions } from '#ledger/tables/omission.ts';
import type { TimeRange } from '#ledger/time/period.ts';
import { sha256Hex } from '#base/sha256.ts';
import type { IndexFile } from '../files/indexFile.ts';
import { blockOf } from '../indexDatabase.ts';
import { type Extent, IndexedLedger } from '../indexedLedger.ts';
import { countedUntil } from './habitProgress.ts';
import { indexedCounts } from './indexedCounts.ts';

export interface HabitReader {
  /** @throws StoreError `index_changed` */
  read(range: TimeRange): ChannelHabits;
}

/** Reads the counts of a channel, as far as they reach. */
export function habitReader(db: IndexFile, extent: Extent): HabitReader {
  const { channel } = extent;
  const entryId = (txId: string) => sha256Hex(`habit ${channel} ${txId}`).slice(0, 32);
  return {
    read: (range) =>
      new IndexedLedger(db, extent).read(() => {
        const lastBlock = Math.max(0, Math.min(extent.lastBlock, blockOf(countedUntil(db)) - 1));
        const isIndexing = extent.isIndexing || lastBlock < extent.lastBlock;
        const ledger = new IndexedLedger(db, { ...extent, lastBlock, isIndexing });
        const [period, earlier] = [ledger.period(range, null), previousRange(range)];
        const previous = earlier && ledger.period(earlier, null);
        const found = findHabits(indexedCounts(db, extent), { channel, period, previous, entryId });
        const missing = ledger.omissions('', period.lastBlock, period.firstBlock);
        return { ...found, omissions: addOmissions(missing, period.omissions, found.omissions) };
      }),
  };
}
