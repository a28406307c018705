import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile, syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';

type Kind = 'join' | 'remove' | 'follow';

/**
 * Operations on channels that must survive a crash, one file each, with Fabric's file names (`orderer/common/filerepo`):
 * `pendingops/join/CHANNEL.join` with the join block, `pendingops/remove/CHANNEL.remove`. FTL adds
 * `pendingops/follow/CHANNEL.follow`.
 */
export class PendingOperations {
  readonly #folder: string;
  readonly #suffix: string;

  constructor(location: string, kind: Kind) {
    this.#folder = join(location, 'pendingops', kind);
    this.#suffix = `.${kind}`;
    makeFolder(this.#folder);
  }

  /** The operation is durable when it resolves. */
  async save(channelId: string, content: Uint8Array): Promise<void> {
    const path = this.#path(channelId);
    await replaceFile(path, content, { temporary: `${path}~` });
  }

  read(channelId: string): Promise<Uint8Array> {
    return readFile(this.#path(channelId));
  }

  async remove(channelId: string): Promise<void> {
    await rm(this.#path(channelId), { force: true });
    await syncFolder(this.#folder);
  }

  /** Names of the channels, sorted. */
  async list(): Promise<readonly string[]> {
    const names = await readdir(this.#folder);
    return names
      .filter((name) => name.endsWith(this.#suffix))
      .map((name) => name.slice(0, -this.#suffix.length))
      .toSorted();
  }

  #path(channelId: string): string {
    return join(this.#folder, `${channelId}${this.#suffix}`);
  }
}
