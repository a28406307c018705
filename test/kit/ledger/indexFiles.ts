import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { IndexFolder, type IndexPlace } from '#store/ledgerIndex/files/indexFolder.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Visibility } from '#trace/visibility.ts';
import type { MadeLedger } from './madeLedger.ts';

export const only = (organization: string): Visibility => ({ organizations: [organization], channels: null });

export const seenBy = (store: TraceStore, visibility: Visibility): VisibleStore =>
  new VisibleStore(store, visibility, { shown: async () => [], check: async () => {} });

/** Makes an empty file, so that even a small channel's index is kept. Returns its path. */
export function emptyIndexFile(place: IndexPlace, visibility: Visibility | null = null): string {
  const path = IndexFolder.of(place)!.add({ channel: CHANNEL, visibility });
  writeFileSync(path, '');
  return path;
}

/** The distinct matches in the bytes of all files of a folder, sorted. */
export function foundInFiles(folder: string, pattern: RegExp): string[] {
  const texts = (existsSync(folder) ? readdirSync(folder) : []).map((name) =>
    readFileSync(join(folder, name), 'latin1'),
  );
  return [...new Set(texts.flatMap((text) => text.match(pattern) ?? []))].toSorted();
}

/** Finds the texts of `markedBlocks`. */
export const MARKS = /(?:key|owner|note)\d+x\d+;/g;

/** The block and the position of the transaction that a mark belongs to. */
export const placeOfMark = (mark: string): [block: number, index: number] =>
  mark.match(/\d+/g)!.map(Number) as [number, number];

/**
 * Blocks in which each transaction has a key, an owner and a note of its own, and takes over an item from the previous block. Their
 * order and sizes make SQLite move rows between pages. Even positions belong to Org1MSP.
 */
export const markedBlocks = (made: MadeLedger, blocks: number, size: number): StoredRecord[][] =>
  Array.from({ length: blocks }, (_, before) =>
    made.next(
      ...Array.from({ length: size }, (_unused, n) => {
        const [mark, start] = [`${before + 1}x${n};`, (n * 7919 + before * 104_729) % 1000];
        const owner = `${start}-owner${mark}`;
        const note = `note${mark}`.repeat(n % 50 === 0 ? 500 : 1 + (n % 7));
        return {
          writes: { [`${start}-key${mark}`]: { owner, note }, [`item${n}`]: { owner } },
          msp: `Org${1 + (n % 2)}MSP`,
        };
      }),
    ),
  );
