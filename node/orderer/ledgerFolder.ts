import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import { BlockStore, type BlockStoreOptions, refuseForeign } from '#node/ledger/blocks/blockStore.ts';
import { LevelBlockIndex } from '#node/ledger/blocks/levelBlockIndex.ts';
import { fenceOutGo, RAFT_FENCE } from './replacement/goFence.ts';
import { filesIn, GO_BFT_LOG, GO_RAFT_LOG } from './replacement/goFiles.ts';

const GO_INDEX = 'index';
/** Go refuses an index folder that is not empty and has no database. */
const IN_USE = 'IN_USE_BY_FTL';
/** The files that Go leaves in the index folder when it refuses to open it. */
const GO_LEFTOVERS = /^(?:LOCK|LOG|LOG\.old)$/u;

/** @param folder `FileLedger.Location` */
export function ownIndexFolder(folder: string, channelId: string): string {
  return join(folder, 'ftlIndex', channelId);
}

/**
 * `FileLedger.Location`, whose block files Go's programs can use too. They build an index of their own in `index`, and truncate a block that
 * is being written, so they are kept out until `release`. Go's orderer must stay out for good, which a fence in each channel's log ensures.
 */
export class LedgerFolder {
  readonly #folder: string;
  readonly #walFolder: string;
  readonly #unfenced = new Set<string>();

  private constructor(folder: string, walFolder: string) {
    this.#folder = folder;
    this.#walFolder = walFolder;
  }

  /** @throws BlockStoreError `foreign_folder`; errors of the file system */
  static async claim(folder: string, walFolder: string): Promise<LedgerFolder> {
    refuseForeign(folder);
    const index = join(folder, GO_INDEX);
    makeFolder(index);
    await writeFile(join(index, IN_USE), '');
    await syncFolder(index);
    await syncFolder(folder);
    return new LedgerFolder(folder, walFolder);
  }

  /** Opens or creates a channel's blocks. @throws as `BlockStore.open` */
  async openBlocks(channelId: string, options: Partial<BlockStoreOptions>): Promise<BlockStore> {
    await this.#fence(channelId);
    const indexFolder = ownIndexFolder(this.#folder, channelId);
    await moveIndex(this.#earlierIndex(channelId), indexFolder);
    return BlockStore.open(this.#folder, channelId, { ...options, indexFolder });
  }

  async deleteBlocks(channelId: string): Promise<void> {
    const blocks = channelFolder(this.#folder, channelId);
    for (const path of [this.#earlierIndex(channelId), ownIndexFolder(this.#folder, channelId), blocks]) {
      await rm(path, { recursive: true, force: true });
    }
    this.#unfenced.delete(channelId);
  }

  /** Lets Go's tools in, unless Go's orderer could then vote. Call it when every channel has been opened and closed. */
  async release(): Promise<void> {
    if (this.#unfenced.size === 0) {
      const index = join(this.#folder, GO_INDEX);
      for (const name of [...(await filesIn(index, GO_LEFTOVERS)), IN_USE]) {
        await rm(join(index, name), { force: true });
      }
    }
  }

  async #fence(channelId: string): Promise<void> {
    const folder = join(this.#walFolder, channelId);
    this.#unfenced.add(channelId);
    if (!existsSync(join(folder, RAFT_FENCE))) {
      // Do not fence a Go log. It belongs to a Go orderer with another ledger folder, which may still need it.
      if ((await filesIn(folder, GO_RAFT_LOG)).length + (await filesIn(folder, GO_BFT_LOG)).length > 0) {
        return;
      }
      await fenceOutGo(folder);
    }
    this.#unfenced.delete(channelId);
  }

  /** Where earlier releases kept the index. */
  #earlierIndex(channelId: string): string {
    return join(this.#folder, GO_INDEX, channelId);
  }
}

/** @throws BlockStoreError `in_use` while an earlier release runs */
async function moveIndex(from: string, to: string): Promise<void> {
  if (!existsSync(from)) {
    return;
  }
  await refuseOpenIndex(from);
  if (existsSync(to)) {
    await refuseOpenIndex(to);
    await rm(to, { recursive: true });
  }
  makeFolder(dirname(to));
  await rename(from, to);
}

async function refuseOpenIndex(folder: string): Promise<void> {
  try {
    await (await LevelBlockIndex.open(folder)).close();
  } catch (error) {
    // Ignore other errors, because damage is reported when the store is opened.
    if (error instanceof BlockStoreError && error.code === 'in_use') {
      throw error;
    }
  }
}
