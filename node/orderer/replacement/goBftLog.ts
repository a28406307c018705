import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import type { Commit, PrePrepare, SavedRecord, ViewChange } from '../consensus/bft/core/messages.ts';
import { decodeMessage, decodeViewMetadata } from '../consensus/bft/core/wire.ts';
import { bool, bytes, Reader, Schema, uint64 } from '../consensus/bft/core/wireSchema.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { crc32c } from './crc32c.ts';
import { checkConsecutive, corruptAt, filesIn, GO_BFT_LOG, isZero } from './goFiles.ts';

interface WalRecord {
  readonly type: number;
  /** Whether all earlier records are obsolete. The record of each accepted proposal sets this flag. */
  readonly supersedes: boolean;
  readonly data: Uint8Array;
}

const RECORD = new Schema<WalRecord>('LogRecord', { type: uint64(1), supersedes: bool(2), data: bytes(3) });
const PROPOSED = new Schema<{ readonly prePrepare: Uint8Array }>('ProposedRecord', { prePrepare: bytes(1) });

const ENTRY = 0;
/** This record starts each file, and holds the last checksum of the previous file. */
const ANCHOR = 2;
/** Four bytes each of length and checksum, little-endian. Records are padded to a multiple of it. */
const HEAD_BYTES = 8;

/** Fields of `SavedMessage`, and of `Message`. */
const SAVED = { proposed: 1, commit: 2, newView: 3, viewChange: 4 } as const;
const MESSAGE = { prePrepare: 1, viewChange: 4 } as const;

/**
 * Reads the votes and view changes that a Go orderer's SmartBFT has saved for a channel, as records of our own log. Writes nothing.
 * @throws OrdererError `corrupt`; ProtoError; errors of the file system
 */
export async function readGoBftLog(folder: string): Promise<readonly SavedRecord[]> {
  let current: Uint8Array[] = [];
  for await (const { type, supersedes, data } of recordsOf(folder)) {
    current = supersedes ? [] : current;
    if (type === ENTRY) {
      current.push(data);
    }
  }
  return current.flatMap(promisesOf);
}

/** @param saved a `smartbftprotos.SavedMessage` */
function promisesOf(saved: Uint8Array): readonly SavedRecord[] {
  const reader = new Reader(saved, 'SavedMessage');
  const field = reader.next() >>> 3;
  const content = reader.bytes();
  switch (field) {
    case SAVED.proposed: {
      const prePrepare = messageOf(MESSAGE.prePrepare, PROPOSED.decode(content).prePrepare) as PrePrepare;
      return [{ type: 'heartBeat', view: prePrepare.view, seq: prePrepare.seq }, prePrepare];
    }
    case SAVED.commit: {
      // Go's consenters sign at the point where FTL's consenters lock.
      const commit = decodeMessage(content) as Commit;
      return [{ type: 'lock', view: commit.view, seq: commit.seq, digest: commit.digest }, commit];
    }
    case SAVED.newView: {
      const { viewId, latestSequence } = decodeViewMetadata(content);
      return [{ type: 'heartBeat', view: viewId, seq: latestSequence + 1 }];
    }
    case SAVED.viewChange: {
      // Despite the field's name, Go saves the view that it leaves.
      const left = messageOf(MESSAGE.viewChange, content) as ViewChange;
      return [{ ...left, nextView: left.nextView + 1 }];
    }
    default:
      throw new OrdererError('corrupt', `the write-ahead log has a record of the unknown type ${field}`);
  }
}

function messageOf(field: number, content: Uint8Array): unknown {
  return decodeMessage(new WireWriter().element(field, content).finish());
}

/** Skips a torn record at the end. Go syncs each record before it acts on it, so a bad record followed by others is damage. */
async function* recordsOf(folder: string): AsyncGenerator<WalRecord> {
  const names = await filesIn(folder, GO_BFT_LOG);
  checkConsecutive(folder, names);
  let crc: number | null = null;
  for (const name of names) {
    const path = join(folder, name);
    const file = await readFile(path);
    for (let offset = 0; offset < file.length; ) {
      const start = offset + HEAD_BYTES;
      const length = start > file.length ? 0 : file.readUInt32LE(offset);
      const end = start + Math.ceil(length / HEAD_BYTES) * HEAD_BYTES;
      const isWhole = length > 0 && end <= file.length;
      const record = isWhole ? decodedOrNull(() => RECORD.decode(file.subarray(start, start + length))) : null;
      const written = isWhole ? file.readUInt32LE(offset + 4) : 0;
      const expected: number = offset === 0 ? (crc ?? written) : crc32c(file.subarray(start, end), crc ?? 0);
      if (record === null || written !== expected || (record.type === ANCHOR) !== (offset === 0)) {
        if (name === names.at(-1) && isZero(file.subarray(end))) {
          return;
        }
        throw corruptAt(path, offset);
      }
      crc = written;
      offset = end;
      yield record;
    }
  }
}
