import type { BlockView } from '#fabric/protos/blockView.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { BY_ID, type PayloadId, readReference, writeId } from '../payloads/reference.ts';

/** A block in the Raft log of a channel that orders by ID. */
export interface BlockEntry {
  readonly number: number;
  /** The hash of the block's header. Each consenter builds the block itself, and must arrive at this hash. */
  readonly hash: Uint8Array;
  /** For each transaction its ID, or the serialised envelope. */
  readonly parts: readonly (PayloadId | Uint8Array)[];
}

const scanner = new WireScanner();

export function isId(part: PayloadId | Uint8Array): part is PayloadId {
  return !(part instanceof Uint8Array);
}

/** @param ids for each of the block's envelopes; null for one that goes in full */
export function encodeBlockEntry(block: BlockView, ids: readonly (PayloadId | null)[]): Uint8Array {
  const writer = new WireWriter(64 + 48 * ids.length).varint(BY_ID).number(1, block.number).bytes(2, block.hash);
  for (const [index, id] of ids.entries()) {
    if (id === null) {
      writer.element(4, block.data[index] as Uint8Array);
    } else {
      writer.message(3, (fields) => writeId(fields, id));
    }
  }
  // Returns a copy, because the log keeps the entry for a long time.
  return new Uint8Array(writer.finish());
}

/** @returns null if the entry is a whole block @throws ProtoError */
export function decodeBlockEntry(data: Uint8Array): BlockEntry | null {
  if (data[0] !== BY_ID) {
    return null;
  }
  let number = 0;
  let hash: Uint8Array = new Uint8Array(0);
  const parts: (PayloadId | Uint8Array)[] = [];
  scanner.start(data.subarray(1), 'BlockEntry');
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === lengthTag(3)) {
      const outer = scanner.enter();
      parts.push(readReference(scanner));
      scanner.leave(outer);
    } else if (tag === lengthTag(4)) {
      parts.push(scanner.bytes());
    } else if (tag === varintTag(1)) {
      number = scanner.uint64();
    } else if (tag === lengthTag(2)) {
      hash = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  return { number, hash, parts };
}
