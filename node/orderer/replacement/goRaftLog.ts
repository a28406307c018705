import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { bytes, Schema, uint64 } from '../consensus/bft/core/wireSchema.ts';
import type { Entry, HardState, Snapshot } from '../consensus/raft/core/messages.ts';
import type { Restored } from '../consensus/raft/core/nodeTypes.ts';
import { decodeEntry, decodeHardState, decodeSnapshot } from '../consensus/raft/core/wire.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { crc32c } from './crc32c.ts';
import { checkConsecutive, corruptAt, filesIn, GO_RAFT_LOG, isZero } from './goFiles.ts';

interface WalRecord {
  readonly type: number;
  /** The checksum of the data of all records up to this one. */
  readonly crc: number;
  readonly data: Uint8Array;
}

const RECORD = new Schema<WalRecord>('walpb.Record', { type: uint64(1), crc: uint64(2), data: bytes(3) });
const SNAPSHOT_FILE = new Schema<Omit<WalRecord, 'type'>>('snappb.Snapshot', { crc: uint64(1), data: bytes(2) });
const MARKER = new Schema<{ readonly index: number }>('walpb.Snapshot', { index: uint64(1) });

const METADATA = 1;
const ENTRY = 2;
const HARD_STATE = 3;
/** This record starts each file, and holds the last checksum of the previous file. */
const CHECKSUM = 4;
const SNAPSHOT_MARKER = 5;

/** Seven bytes of length and one of padding, little-endian. */
const HEAD_BYTES = 8;
const SECTOR_BYTES = 512;
/** The maximum size of a protobuf message. */
const MAX_RECORD_BYTES = 2 ** 31;
/** Term and index, so the newest sorts last. */
const SNAPSHOT_NAME = /^[\da-f]{16}-[\da-f]{16}\.snap$/u;

/**
 * Reads what a Go orderer's Raft has saved for a channel: term, vote, the newest intact snapshot and all entries after it. Writes nothing.
 * @returns null if it has neither voted nor received anything
 * @throws OrdererError `corrupt`; ProtoError; errors of the file system
 */
export async function readGoRaftLog(walFolder: string, snapshotFolder: string): Promise<Restored | null> {
  const snapshot = await newestSnapshot(snapshotFolder);
  const base = snapshot?.index ?? 0;
  const names = await filesIn(walFolder, GO_RAFT_LOG);
  const first = names.findLastIndex((name) => Number.parseInt(name.slice(17, 33), 16) <= base);
  const lacks = (index: number): OrdererError =>
    new OrdererError(
      'corrupt',
      `entry ${index} is neither in the write-ahead log in ${walFolder} nor in an intact snapshot in ${snapshotFolder}. Check Consensus.SnapDir`,
    );
  if (first === -1) {
    throw lacks(base + 1);
  }
  let hardState: HardState | null = null;
  let entries: Entry[] = [];
  let namesSnapshot = snapshot === null;
  for await (const { type, data } of recordsOf(walFolder, names.slice(first))) {
    if (type === HARD_STATE) {
      hardState = decodeHardState(data);
    } else if (type === SNAPSHOT_MARKER) {
      namesSnapshot ||= MARKER.decode(data).index === base;
    } else if (type === ENTRY) {
      const entry = decodeEntry(data);
      if (entry.index > base + entries.length + 1) {
        throw lacks(entry.index - 1);
      }
      // An entry replaces the one at its index, and discards all after it.
      entries.length = Math.max(entry.index - base - 1, 0);
      entries.push(...(entry.index > base ? [entry] : []));
    }
  }
  // Go's log names a snapshot before its file is written, so a snapshot that the log does not name means that records are lost.
  if (!namesSnapshot) {
    throw new OrdererError(
      'corrupt',
      `the write-ahead log in ${walFolder} ends before the snapshot of entry ${base} in ${snapshotFolder}`,
    );
  }
  // Drop entries that a snapshot from the leader has replaced. etcd's log does not mark them, so compare the terms.
  entries = (entries[0]?.term ?? 0) < (snapshot?.term ?? 0) ? [] : entries;
  if (hardState !== null && hardState.commit > base + entries.length) {
    throw lacks(hardState.commit);
  }
  return hardState === null || hardState.term === 0 ? null : { hardState, snapshot, entries };
}

/** Go keeps several snapshots, and the log since the oldest, so that it survives a damaged snapshot. */
async function newestSnapshot(folder: string): Promise<Snapshot | null> {
  for (const name of (await filesIn(folder, SNAPSHOT_NAME)).toReversed()) {
    const content = await readFile(join(folder, name));
    const file = decodedOrNull(() => SNAPSHOT_FILE.decode(content));
    if (file !== null && file.data.length > 0 && crc32c(file.data) === file.crc) {
      return decodeSnapshot(file.data);
    }
  }
  return null;
}

/** Skips a torn record at the end. Go has not synced that record, and so has sent no message that depends on it. */
async function* recordsOf(folder: string, names: readonly string[]): AsyncGenerator<WalRecord> {
  checkConsecutive(folder, names);
  let crc: number | null = null;
  for (const name of names) {
    const path = join(folder, name);
    const file = await readFile(path);
    let offset = 0;
    // Files are allocated in advance, so zeros follow the last record.
    while (!isUnwritten(file, offset)) {
      const { body, end } = frameAt(file, offset);
      const record = body === null ? null : decodedOrNull(() => RECORD.decode(body));
      if (record === null || !continues(record, crc)) {
        if (name === names.at(-1) && offset > 0 && isTorn(file, offset + HEAD_BYTES, end)) {
          return;
        }
        throw corruptAt(path, offset);
      }
      crc = record.crc;
      offset = end;
      yield record;
    }
    // A file without records is corrupt, because Go names a file only after its first records are synced.
    if (offset === 0) {
      throw corruptAt(path, 0);
    }
  }
}

/** @returns without a body if the file ends before it does */
function frameAt(file: Buffer, offset: number): { readonly body: Uint8Array | null; readonly end: number } {
  const start = offset + HEAD_BYTES;
  if (start > file.length) {
    return { body: null, end: start };
  }
  const length = Number(BigInt.asUintN(56, file.readBigUInt64LE(offset)));
  const end = start + length + (file.readUInt8(start - 1) & 7);
  return { body: end > file.length ? null : file.subarray(start, start + length), end };
}

function continues({ type, crc, data }: WalRecord, previous: number | null): boolean {
  if (type === CHECKSUM) {
    return crc === (previous ?? crc);
  }
  return previous !== null && type >= METADATA && type <= SNAPSHOT_MARKER && crc === crc32c(data, previous);
}

/** Whether a write was interrupted: an unwritten sector still holds the preallocated zeros, or a file that had to grow ends early. */
function isTorn(file: Buffer, start: number, end: number): boolean {
  if (end > file.length) {
    return end - start < MAX_RECORD_BYTES;
  }
  for (let at = start; at < end; at = sectorEnd(at)) {
    if (isUnwritten(file, at)) {
      // A transaction may contain zeros too, so a record that others follow counts as damaged.
      return isUnwritten(file, end);
    }
  }
  return false;
}

function isUnwritten(file: Buffer, from: number): boolean {
  return isZero(file.subarray(from, sectorEnd(from)));
}

function sectorEnd(offset: number): number {
  return offset - (offset % SECTOR_BYTES) + SECTOR_BYTES;
}
