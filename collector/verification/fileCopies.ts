import { dirname } from 'node:path';
import { getOrMake } from '#base/getOrMake.ts';
import { type NumberRange, NumberRanges } from '#base/numberRanges.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { blockFormOf, uncheckedBlockOf } from '../blocks/blockContent.ts';
import { readBlockFile } from '../blocks/blockFile.ts';
import { FileLedger, ledgersAmong } from '../history/fileLedger.ts';
import { LedgerReader } from '../history/ledger.ts';
import { Archives } from '../sources/archives.ts';
import { findFiles, type FoundFile } from '../sources/findFiles.ts';
import { hasLedgerFileName } from '../sources/ledgerFolders.ts';
import { bytesOf, type ReadableCopy } from './readableCopy.ts';
import type { Delivered, Origin } from './verifierApi.ts';

/** The files of one folder are one copy. @param name of a file, as users know it */
export const originOfFile = (name: string): Origin => ({ copy: dirname(name), source: name });

export type FileCopy = Omit<ReadableCopy, 'due'>;

/** Null if the file no longer holds a block. */
async function blockIn({ path, name }: FoundFile): Promise<Delivered<BlockView> | null> {
  try {
    const bytes = await readBlockFile(path);
    const block = uncheckedBlockOf(bytes);
    const taking = blockFormOf(bytes) === 'json' ? 'restored' : 'collected';
    return block.channel === null ? null : { ...originOfFile(name), channel: block.channel, block, taking };
  } catch {
    return null;
  }
}

/** Finds the blocks in files, folders and archives that were imported or are watched, as far as these still exist. */
export class FileCopies implements AsyncDisposable {
  readonly #signal: AbortSignal;
  readonly #archives = new Archives();
  readonly #seen = new Set<string>();
  /** The files with one block each, by channel and folder, and then by number. */
  readonly #folders = new Map<string, { channel: string; copy: string; files: Map<number, FoundFile> }>();
  readonly #ledgerFiles = new Map<string, FoundFile>();

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Reads each file with a single block only at the first call. */
  async find(paths: readonly string[]): Promise<FileCopy[]> {
    for (const path of paths) {
      const request = {
        paths: [path],
        ignore: (one: string) => this.#seen.has(one),
        archives: this.#archives,
        signal: this.#signal,
      };
      for (const file of (await findFiles(request).catch(() => null))?.files ?? []) {
        this.#signal.throwIfAborted();
        await this.#add(file);
      }
    }
    const ledgerPaths = [...this.#ledgerFiles.keys()];
    const groups = [
      ...ledgersAmong(ledgerPaths).values(),
      ...ledgerPaths.filter((one) => !hasLedgerFileName(one)).map((one) => [one]),
    ];
    const copies = Array.from(this.#folders.values(), ({ channel, copy, files }) => folderCopy(channel, copy, files));
    for (const group of groups) {
      copies.push(...(await this.#ledgerCopy(group)));
    }
    return copies;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#archives[Symbol.asyncDispose]();
  }

  async #add(file: FoundFile): Promise<void> {
    const found = file.kind.kind === 'block' ? await blockIn(file) : null;
    if (file.kind.kind === 'ledger') {
      this.#ledgerFiles.set(file.path, file);
    } else if (found !== null) {
      const { channel, copy, block } = found;
      getOrMake(this.#folders, `${channel} ${copy}`, () => ({ channel, copy, files: new Map() })).files.set(
        block.number,
        file,
      );
    } else {
      // It may be incomplete so far.
      return;
    }
    this.#seen.add(file.path);
  }

  async #ledgerCopy(paths: readonly string[]): Promise<FileCopy[]> {
    const { copy } = originOfFile(this.#ledgerFiles.get(paths[0]!)!.name);
    const ledger = await FileLedger.open(copy, paths).catch(() => null);
    return ledger === null ? [] : [ledgerCopy(new LedgerReader(ledger, this.#signal), { copy })];
  }
}

export function ledgerCopy(reader: LedgerReader, origin: Origin): FileCopy {
  const { channel, first, newest } = reader.ledger;
  return {
    copy: origin.copy,
    channel,
    has: [[first, newest]],
    async read(from, to, maxBytes) {
      const blocks = await reader.read(from, to, maxBytes);
      return blocks.map((block) => ({ copy: origin.copy, channel, block, taking: 'collected' }));
    },
  };
}

function folderCopy(channel: string, copy: string, files: ReadonlyMap<number, FoundFile>): FileCopy {
  const numbers = [...files.keys()].toSorted((one, other) => one - other);
  return {
    copy,
    channel,
    has: new NumberRanges(numbers.map((number): NumberRange => [number, number])).ranges,
    async read(from, to, maxBytes) {
      const blocks: Delivered<BlockView>[] = [];
      for (let [number, bytes] = [from, 0]; number <= to && files.has(number) && bytes <= maxBytes; number++) {
        const found = await blockIn(files.get(number)!);
        if (found?.channel === channel && found.block.number === number) {
          blocks.push(found);
          bytes += bytesOf(found.block);
        }
      }
      return blocks;
    },
  };
}
