import { hash } from 'node:crypto';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** The consenter's metadata in a block: where the next block starts. The three offsets have the fields of Fabric 2's `KafkaMetadata`. */
export interface BlockOffsets {
  /** The last record that this block accounts for. */
  readonly lastOffsetPersisted: number;
  /** A reposted message is a duplicate if its original offset is at most this value. */
  readonly lastOriginalOffsetProcessed: number;
  /** The offset of the last stale configuration that was reposted. It may differ between orderers, and does not affect any block. */
  readonly lastResubmittedConfigOffset: number;
  readonly topicId: string;
  /** `digestOf` the record at `lastOffsetPersisted`. */
  readonly recordDigest: Uint8Array;
}

export function digestOf(value: Uint8Array): Uint8Array {
  return hash('sha256', value, 'buffer').subarray(0, 16);
}

export function encodeOffsets(offsets: BlockOffsets): Uint8Array {
  return new WireWriter()
    .number(1, offsets.lastOffsetPersisted)
    .number(2, offsets.lastOriginalOffsetProcessed)
    .number(3, offsets.lastResubmittedConfigOffset)
    .string(4, offsets.topicId)
    .bytes(5, offsets.recordDigest)
    .finish();
}

/** @returns null for a block that came from no topic, as a genesis block @throws ProtoError */
export function decodeOffsets(bytes: Uint8Array): BlockOffsets | null {
  const offsets: { -readonly [K in keyof BlockOffsets]: BlockOffsets[K] } = {
    lastOffsetPersisted: 0,
    lastOriginalOffsetProcessed: 0,
    lastResubmittedConfigOffset: 0,
    topicId: '',
    recordDigest: new Uint8Array(0),
  };
  const scanner = new WireScanner().start(bytes, 'KafkaMetadata');
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === varintTag(1)) {
      offsets.lastOffsetPersisted = scanner.int64();
    } else if (tag === varintTag(2)) {
      offsets.lastOriginalOffsetProcessed = scanner.int64();
    } else if (tag === varintTag(3)) {
      offsets.lastResubmittedConfigOffset = scanner.int64();
    } else if (tag === lengthTag(4)) {
      offsets.topicId = scanner.text();
    } else if (tag === lengthTag(5)) {
      offsets.recordDigest = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  return offsets.topicId === '' ? null : offsets;
}
