import { textOfError } from '#base/errorText.ts';
import { Archives } from '#collector/sources/archives.ts';
import { findFiles } from '#collector/sources/findFiles.ts';
import { type BlockProvider, headersOf } from '#evidence/export/blockProvider.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { importedPaths } from '#trace/checkpoints/importedPaths.ts';
import type { WholeReader } from '#trace/reader.ts';
import { BlockFolder } from './blockFolder.ts';

export type ImportingStore = Pick<WholeReader, 'block' | 'checkpoints'>;

/** The blocks in the files, folders and archives that `ftl import` has read, if they still exist. */
export class ImportedBlocks implements BlockProvider, AsyncDisposable {
  readonly #store: ImportingStore;
  readonly #onFailure: (error: unknown) => void;
  readonly #archives = new Archives();
  readonly #files = new BlockFolder(() => this.#list());

  constructor(store: ImportingStore, onFailure: (error: unknown) => void) {
    this.#store = store;
    this.#onFailure = onFailure;
  }

  /** Returns a block only if the store knows its hash, because the folder may hold another network by now. */
  async block(channel: string, number: number): Promise<BlockView | null> {
    const hashes = (await this.#store.block(channel, number))?.hashes ?? [];
    const block = hashes.length === 0 ? null : await this.#files.block(channel, number);
    return block !== null && hashes.some(({ hash }) => Buffer.from(hash, 'hex').equals(block.hash)) ? block : null;
  }

  /** The hash chain authenticates headers, so the headers of blocks that retention has deleted can be used too. */
  headers(channel: string, from: number, to: number): ReturnType<BlockProvider['headers']> {
    return headersOf(this.#files, channel, from, to);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#archives[Symbol.asyncDispose]();
  }

  async #list(): Promise<string[]> {
    const lists: string[][] = [];
    const failures: unknown[] = [];
    for (const imported of await importedPaths(this.#store)) {
      try {
        const { files } = await findFiles({ paths: [imported], ignore: () => false, archives: this.#archives });
        lists.push(files.map(({ path }) => path));
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) {
      const [cause] = failures;
      this.#onFailure(
        new Error(
          `Imported files cannot be read again (${textOfError(cause)}). If blocks are missing, give their location with --blocks.`,
          { cause },
        ),
      );
    }
    return lists.flat();
  }
}
