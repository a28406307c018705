import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { type LedgerBlock, ledgerBlocks } from '../../blocks/ledgerFile.ts';
import type { ContentReader } from '../../sources/contentReader.ts';
import type { Container, Platform } from '../platform.ts';

/** The folder with a peer's channels. Paths are relative to it: `CHANNEL/blockfile_NNNNNN`. */
export interface LedgerAccess {
  /** Whether each read copies a whole file out of the container. */
  readonly isCopied: boolean;
  /** Returns the size and modification time of a file or folder; null if the path does not exist. */
  stateOf(path: string): Promise<string | null>;
  /** Lists the ledger's files. The list may be incomplete for a large ledger. */
  list(): Promise<string[]>;
  blocks(path: string, from: number): AsyncIterable<LedgerBlock>;
}

export function localLedger(folder: string): LedgerAccess {
  return {
    isCopied: false,
    async stateOf(path) {
      const stats = await stat(join(folder, path)).catch(nullIfMissing);
      return stats && `${stats.size} ${stats.mtimeMs}`;
    },
    list: () => readdir(folder, { recursive: true }),
    blocks: (path, from) => ledgerBlocks(join(folder, path), from),
  };
}

/** Limits the bytes that a listing reads, because an engine can list a folder only by sending its whole content. */
const MAX_LISTED_BYTES = 128 * 1024 * 1024;

export function copiedLedger(platform: Platform, container: Container, folder: string): LedgerAccess {
  return {
    isCopied: true,
    async stateOf(path) {
      const found = await platform.stat?.(container, path === '' ? folder : `${folder}/${path}`);
      return found ? `${found.size} ${found.changedAt}` : null;
    },
    async list() {
      const paths: string[] = [];
      let bytes = 0;
      for await (const { path, size } of platform.files(container, folder)) {
        paths.push(path);
        bytes += size;
        if (bytes > MAX_LISTED_BYTES) {
          break;
        }
      }
      return paths;
    },
    async *blocks(path, from) {
      for await (const { content } of platform.files(container, `${folder}/${path}`)) {
        yield* ledgerBlocks(path, from, readerOf(content, from));
        // Stop after the first entry, because the archive of a file that grew during the copy may have no proper end.
        return;
      }
    },
  };
}

function readerOf(content: AsyncIterable<Buffer>, from: number): ContentReader {
  const chunks = content[Symbol.asyncIterator]();
  const reader = {
    consumed: 0,
    async read() {
      for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) {
        const skipped = Math.max(0, from - reader.consumed);
        reader.consumed += next.value.length;
        if (skipped < next.value.length) {
          return next.value.subarray(skipped);
        }
      }
      return null;
    },
    close: () => Promise.resolve(),
  };
  return reader;
}
