import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS } from '#base/timeUnits.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { CHANNEL } from '../reference/generator/ledgerRecords.ts';
import type { Business } from './business.ts';
import { INSURANCE, PARCELS, POINTS, REGISTRY, TRADE } from './businesses.ts';
import { playLedger } from './playLedger.ts';
import { storeBlocks } from './storeBlocks.ts';

const BLOCK_SIZE = 100;
export const YEAR_START = Date.UTC(2025, 0, 1);

/** A ledger whose first `count` transactions fill a year. */
export const yearOf = (businesses: readonly Business[], count: number, seed: number, exceptionRate: number) =>
  playLedger({
    seed,
    businesses,
    blockSize: BLOCK_SIZE,
    timeOf: (block) => YEAR_START + Math.round((block * 365 * DAY_MS) / (count / BLOCK_SIZE)),
    exceptionRate,
    invalidRate: 0.01,
  });

export const blocksFor = (count: number): number => count / BLOCK_SIZE;

/** The store of the benchmarks: five applications in one channel, with a few exceptions. A store that is already in the folder is used again. */
export async function openYearOfBusiness(folder: string, count: number) {
  mkdirSync(join(folder, String(count)), { recursive: true });
  const storeFile = join(folder, String(count), 'ftl.db');
  const store = await openSqliteStore(storeFile);
  const ledger = yearOf([TRADE, POINTS, REGISTRY, INSURANCE, PARCELS], count, 1, 0.0002);
  let played = 0;
  /** Adds the next blocks, and passes over those that the store had before. */
  async function addBlocks(more: number): Promise<void> {
    const [highest] = (await store.blocks({ channel: CHANNEL, limit: 1 })).items;
    const last = (highest?.number ?? 0) + more;
    // Ending this iterator must not end the ledger.
    const next = Iterator.from({ next: () => ledger.next() });
    await storeBlocks(
      store,
      next.take(last - played).filter(({ number }) => number > last - more),
    );
    played = last;
  }
  if (!(await store.hasContents())) {
    await addBlocks(blocksFor(count));
  }
  return { store, storeFile, addBlocks };
}
