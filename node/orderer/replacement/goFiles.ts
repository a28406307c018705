import { readdir } from 'node:fs/promises';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';

/** The names of the write-ahead logs' files. etcd's have a sequence number and the first index, SmartBFT's only the former. */
export const GO_RAFT_LOG = /^[\da-f]{16}-[\da-f]{16}\.wal$/u;
export const GO_BFT_LOG = /^[\da-f]{16}\.wal$/u;

/** The remedy for a Go orderer's log that is found without its ledger folder, and therefore without its lock. */
export const TAKE_OVER =
  "To replace the Go orderer, set FileLedger.Location to its ledger folder, with the folder 'index' in it";

/** Sorted names, without folders. None if the folder does not exist. */
export async function filesIn(folder: string, name: RegExp): Promise<readonly string[]> {
  const entries = (await readdir(folder, { withFileTypes: true }).catch(nullIfMissing)) ?? [];
  return entries
    .filter((entry) => !entry.isDirectory() && name.test(entry.name))
    .map((entry) => entry.name)
    .toSorted();
}

/** @throws OrdererError `corrupt` unless the sequence numbers of a log's files have no gap */
export function checkConsecutive(folder: string, names: readonly string[]): void {
  const numbers = names.map((name) => Number.parseInt(name.slice(0, 16), 16));
  const gap = numbers.findIndex((number, index) => number !== (numbers[0] as number) + index);
  if (gap !== -1) {
    throw new OrdererError('corrupt', `${folder} lacks the file between ${names[gap - 1]} and ${names[gap]}`);
  }
}

export function corruptAt(path: string, offset: number): OrdererError {
  return new OrdererError('corrupt', `${path} is corrupt from byte ${offset} on`);
}

export function isZero(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0);
}
