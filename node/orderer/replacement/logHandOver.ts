import { existsSync } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { fenceOutGo, RAFT_FENCE } from './goFence.ts';
import { filesIn, GO_BFT_LOG, GO_RAFT_LOG } from './goFiles.ts';

const STAGING = 'replacement.tmp';
const OWN_LOG = /^\d{16}\.(?:raft|bft)log$/u;

/** Writes our log for the channel, as one file or none, into an empty folder. */
export type WriteLog = (folder: string) => Promise<void>;

/**
 * Passes a channel's folder in `Consensus.WALDir` from Go's log to ours. At any moment only one of them can be in use:
 *
 * | the folder has | the log that counts |
 * | --- | --- |
 * | no fence | Go's, which may still grow |
 * | a fence | Go's, which no longer changes |
 * | a fence and our log | ours |
 */
export class LogHandOver {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Whether an earlier start has replaced Go's log. @throws OrdererError `corrupt` if either log may be the newer one */
  async isDone(): Promise<boolean> {
    const hasOwn = (await filesIn(this.folder, OWN_LOG)).length > 0;
    const isFenced = existsSync(join(this.folder, RAFT_FENCE));
    const hasGoLog = (await this.goFiles()).length > 0;
    if (hasOwn && hasGoLog && !isFenced) {
      throw new OrdererError(
        'corrupt',
        `${this.folder} has the logs of both Go (*.wal) and FTL (*.raftlog, *.bftlog). If FTL ran last, set FileLedger.Location to the folder that it used. Otherwise move FTL's logs away`,
      );
    }
    return hasOwn || (isFenced && !hasGoLog);
  }

  async goFiles(): Promise<readonly string[]> {
    return [...(await filesIn(this.folder, GO_RAFT_LOG)), ...(await filesIn(this.folder, GO_BFT_LOG))];
  }

  /** Writes our log into a staging folder. Go's orderer can still start afterwards. */
  async prepare(write: WriteLog): Promise<void> {
    const staging = join(this.folder, STAGING);
    await rm(staging, { recursive: true, force: true });
    await write(staging);
  }

  /** Locks Go out, and puts the prepared log into force. */
  async commit(): Promise<void> {
    const staging = join(this.folder, STAGING);
    await fenceOutGo(this.folder);
    for (const name of existsSync(staging) ? await readdir(staging) : []) {
      await rename(join(staging, name), join(this.folder, name));
    }
    await this.#sync();
  }

  /** Moves Go's log into a fence, so that it can never be converted again. */
  async retireGoLog(): Promise<void> {
    for (const name of await this.goFiles()) {
      await rename(join(this.folder, name), join(this.folder, RAFT_FENCE, name));
    }
    await rm(join(this.folder, STAGING), { recursive: true, force: true });
    await this.#sync();
  }

  async #sync(): Promise<void> {
    await syncFolder(this.folder);
    await syncFolder(dirname(this.folder));
  }
}
