import { hex } from '#base/bytes.ts';
import { sha256Hex } from '#base/sha256.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** A serialised envelope. Its transaction ID would not identify it, because Broadcast does not check that. */
export interface Payload {
  /** SHA-256 of the bytes, in hexadecimal. */
  readonly hash: string;
  readonly bytes: Uint8Array;
}

/** What consensus orders instead of an envelope. */
export interface PayloadId {
  readonly hash: string;
  /** The number of bytes that the envelope adds to the size of a batch. */
  readonly size: number;
}

/**
 * The terms on which a majority of the consenters has stored a payload. Only the ledger's growth ends a lease, so no clock
 * and no delay can make an orderer delete a payload that may still be ordered.
 */
export interface Lease {
  /** The ID may be ordered into the blocks below this number. A store keeps the payload until its ledger has all of them. */
  readonly until: number;
  /** Sequence of the configuration whose consenters were counted. */
  readonly sequence: number;
}

export interface Reference extends PayloadId, Lease {}

/** The first byte of what stands in for an envelope or a block. No protobuf message starts with it. */
export const BY_ID = 0;

const HASH_BYTES = 32;
const scanner = new WireScanner();

export function payloadOf(bytes: Uint8Array): Payload {
  return { hash: sha256Hex(bytes), bytes };
}

/** Whether the ID may be ordered into this block, under the configuration of this sequence. */
export function covers(lease: Lease, block: number, sequence: number): boolean {
  return block < lease.until && sequence === lease.sequence;
}

export function encodeReference(reference: Reference): Uint8Array {
  const writer = writeId(new WireWriter(80).varint(BY_ID), reference);
  return writer.number(3, reference.until).number(4, reference.sequence).finish();
}

/** @throws ProtoError */
export function decodeReference(bytes: Uint8Array): Reference {
  if (bytes[0] !== BY_ID) {
    throw new ProtoError('wrong_type', 'Reference', 'the first byte is not 0');
  }
  return readReference(scanner.start(bytes.subarray(1), 'Reference'));
}

export function writeId(writer: WireWriter, { hash, size }: PayloadId): WireWriter {
  return writer.bytes(1, Buffer.from(hash, 'hex')).number(2, size);
}

/** Reads to the end of the current message. An ID alone has a lease of zeros. @throws ProtoError */
export function readReference(fields: WireScanner): Reference {
  const reference = { hash: '', size: 0, until: 0, sequence: 0 };
  for (let tag = fields.next(); tag !== 0; tag = fields.next()) {
    if (tag === lengthTag(1)) {
      reference.hash = hex(fields.bytes());
    } else if (tag === varintTag(2)) {
      reference.size = fields.uint64();
    } else if (tag === varintTag(3)) {
      reference.until = fields.uint64();
    } else if (tag === varintTag(4)) {
      reference.sequence = fields.uint64();
    } else {
      fields.skip();
    }
  }
  if (reference.hash.length !== 2 * HASH_BYTES) {
    throw new ProtoError('malformed', 'Reference', 'it has no SHA-256 hash');
  }
  return reference;
}
