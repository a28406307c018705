import { hash } from 'node:crypto';
import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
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
  const known = { 1: WIRE.varint, 2: WIRE.varint, 3: WIRE.varint, 4: WIRE.bytes, 5: WIRE.bytes };
  const fields = new FieldSet(bytes, 'KafkaMetadata', known);
  const offset = (field: number): number => Number(BigInt.asIntN(64, fields.uint64(field)));
  const offsets = {
    lastOffsetPersisted: offset(1),
    lastOriginalOffsetProcessed: offset(2),
    lastResubmittedConfigOffset: offset(3),
    topicId: fields.text(4),
    recordDigest: fields.bytes(5),
  };
  return offsets.topicId === '' ? null : offsets;
}
