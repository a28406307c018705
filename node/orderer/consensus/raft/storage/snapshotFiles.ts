import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { Snapshot } from '../core/messages.ts';
import { decodeRecords, encodeRecords, packNumbers, unpackNumbers } from '../../log/logRecords.ts';
import { numberedName } from '../../log/segmentedLog.ts';

const SUFFIX = '.snapshot';
const VOTERS = 0;
const DATA = 1;

/** A snapshot file is missing or damaged. */
export class LostSnapshotError extends OrdererError {
  readonly index: number;

  constructor(index: number, message: string) {
    super('corrupt', message);
    this.index = index;
  }
}

/**
 * The snapshots of a channel, each in a file that is named after its index. A file counts only once the write-ahead log names it, so an
 * interrupted write does no harm.
 */
export class SnapshotFiles {
  readonly #folder: string;

  /** @throws errors of the file system */
  constructor(folder: string) {
    makeFolder(folder);
    this.#folder = folder;
  }

  /** Resolves when the file is on the disk. @throws errors of the file system */
  async write({ index, term, voters, data }: Snapshot): Promise<void> {
    const parts = encodeRecords([
      { kind: VOTERS, position: index, epoch: term, data: packNumbers(voters) },
      { kind: DATA, position: index, epoch: term, data },
    ]);
    await writeFile(this.#pathOf(index), Buffer.concat(parts), { flush: true });
    await syncFolder(this.#folder);
    await syncFolder(dirname(this.#folder));
  }

  /**
   * @param remedy what the operator can do about a missing or damaged file
   * @throws OrdererError `corrupt`; errors of the file system
   */
  async read(index: number, term: number, remedy: string): Promise<Snapshot> {
    const path = this.#pathOf(index);
    const bytes = await readFile(path).catch(nullIfMissing);
    if (bytes === null) {
      const message = `the write-ahead log needs the snapshot ${path}, which is missing. Check Consensus.SnapDir. ${remedy}`;
      throw new LostSnapshotError(index, message);
    }
    const [voters, data] = decodeRecords(bytes).records;
    if (voters?.kind !== VOTERS || data?.kind !== DATA || data.position !== index || data.epoch !== term) {
      throw new LostSnapshotError(index, `the snapshot ${path} is corrupt. ${remedy}`);
    }
    return { index, term, voters: unpackNumbers(voters.data), data: new Uint8Array(data.data) };
  }

  /** Deletes all but the last `count` snapshots up to an index. @returns the index of the oldest that remains */
  async keepLast(count: number, upTo: number): Promise<number> {
    const names = (await readdir(this.#folder)).filter((name) => name.endsWith(SUFFIX)).toSorted();
    const kept = names.filter((name) => Number.parseInt(name, 10) <= upTo).slice(-count);
    for (const name of names.filter((one) => !kept.includes(one))) {
      await rm(join(this.#folder, name), { force: true });
    }
    return kept[0] === undefined ? upTo : Number.parseInt(kept[0], 10);
  }

  #pathOf(index: number): string {
    return join(this.#folder, numberedName(index, SUFFIX));
  }
}
