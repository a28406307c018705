import { open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod';
import { syncFolder } from '#base/durableFile.ts';
import { ARCHIVED_SUFFIX } from '#fabric/blockFiles/archivedFile.ts';
import { BlockFiles, blockFileName } from '#fabric/blockFiles/blockFiles.ts';
import { decodeRecordHeader } from '#fabric/blockFiles/blockRecord.ts';
import { endOf, scanFile } from '#fabric/blockFiles/blockScan.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { raiseFormerHeight } from '#node/ledger/blocks/formerHeight.ts';
import { MaintenanceError } from './maintenanceError.ts';

/** Where a channel's block files end after a rollback, and the height before it. */
export const BlockCut = z.object({ file: z.int().min(0), end: z.int().min(1), formerHeight: z.int().min(1) });
export type BlockCut = z.infer<typeof BlockCut>;

/** A channel's block files, read without their index, which may be the damaged part. */
export class ChannelFiles implements AsyncDisposable {
  readonly #files: BlockFiles;
  readonly #count: number;
  /** Where the blocks of each scanned file end. */
  readonly #ends = new Map<number, readonly number[]>();

  private constructor(files: BlockFiles, count: number) {
    this.#files = files;
    this.#count = count;
  }

  /** @throws BlockStoreError `missing_file` */
  static async open(folder: string): Promise<ChannelFiles> {
    const files = new BlockFiles(folder);
    return new ChannelFiles(files, await files.count());
  }

  async height(): Promise<number> {
    for (let file = this.#count - 1; file >= 0; file--) {
      const first = await this.#firstBlockOf(file);
      if (first !== null) {
        return (await this.#isDropped(file))
          ? (await this.#files.archived(file))!.last + 1
          : first + (await this.#endsIn(file)).length;
      }
    }
    return 0;
  }

  /** @throws MaintenanceError `archived`, BlockStoreError `corrupt` */
  async cutAfter(block: number): Promise<BlockCut> {
    for (let file = 0; file < this.#count; file++) {
      const next = file + 1 < this.#count && block > 0 ? await this.#firstBlockOf(file + 1) : null;
      if (next !== null && next <= block) {
        continue;
      }
      await this.#refuseDropped(file);
      const first = await this.#firstBlockOf(file);
      const end = first === null ? undefined : (await this.#endsIn(file))[block - first];
      if (end === undefined) {
        break;
      }
      return { file, end, formerHeight: await this.height() };
    }
    throw new BlockStoreError('corrupt', `block ${block} is missing in ${this.#files.folder}`);
  }

  /** @throws MaintenanceError `archived` if a file up to this one is only in object storage */
  async requireOnDisk(lastFile = this.#count - 1): Promise<void> {
    for (let file = 0; file <= lastFile; file++) {
      await this.#refuseDropped(file);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#files.close();
  }

  async #isDropped(file: number): Promise<boolean> {
    return (await this.#files.localSize(file)) === null;
  }

  async #refuseDropped(file: number): Promise<void> {
    if (await this.#isDropped(file)) {
      throw new MaintenanceError(
        'archived',
        `${this.#files.path(file)} is only in object storage. Download it with \`ftl ledger archive restore\` first`,
      );
    }
  }

  async #firstBlockOf(file: number): Promise<number | null> {
    if (await this.#isDropped(file)) {
      return (await this.#files.archived(file))?.first ?? null;
    }
    for await (const { head } of scanFile(this.#files, file, 0)) {
      return decodeRecordHeader(head).number;
    }
    return null;
  }

  async #endsIn(file: number): Promise<readonly number[]> {
    const ends =
      this.#ends.get(file) ?? (await Array.fromAsync(scanFile(this.#files, file, 0), ({ place }) => endOf(place)));
    this.#ends.set(file, ends);
    return ends;
  }
}

/** Removes all blocks after the cut. Copies in object storage stay. It can be repeated after a kill, and is durable when it resolves. */
export async function cutBlockFiles(folder: string, { file, end, formerHeight }: BlockCut): Promise<void> {
  await raiseFormerHeight(folder, formerHeight);
  const last = blockFileName(file);
  for (const name of (await readdir(folder)).toSorted().toReversed()) {
    if (Number(/^blockfile_(\d+)/.exec(name)?.[1]) > file || name === last + ARCHIVED_SUFFIX) {
      await rm(join(folder, name));
    }
  }
  await using handle = await open(join(folder, last), 'r+');
  await handle.truncate(end);
  await handle.sync();
  await syncFolder(folder);
}
