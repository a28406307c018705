import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** An envelope that an orderer has checked, or a reference to one (`PayloadCarrier`). */
export interface RegularMessage {
  readonly kind: 'normal' | 'reference' | 'config';
  /** The tag of the orderer that accepted the message from the client. It only decides which orderer counts a dropped message. */
  readonly origin: number;
  /** The sequence of the configuration that the message was checked under. */
  readonly sequence: number;
  /** The offset of the stale message that this one repeats; 0 for a new one. Offset 0 never holds a regular message. */
  readonly originalOffset: number;
  readonly body: Uint8Array;
}

export interface TimeToCutMessage {
  readonly kind: 'timeToCut';
  readonly blockNumber: number;
  readonly previousHash: Uint8Array;
  /** Makes the record unique, so that a log that was truncated and has grown again cannot have an equal record at the same offset. */
  readonly nonce: Uint8Array;
}

/** A consenter's promise that it continues the chain after this block from this topic, and from no other. */
export interface ConnectMessage {
  readonly kind: 'connect';
  /** Its position among the consenters. */
  readonly consenter: number;
  readonly genesisHash: Uint8Array;
  readonly blockNumber: number;
  readonly blockHash: Uint8Array;
}

export type KafkaMessage = RegularMessage | TimeToCutMessage | ConnectMessage;

/** No text and no protobuf message starts like this. */
const MAGIC = Uint8Array.of(0xf7, 0x4c);
/** The byte after `MAGIC` is the position in this list. */
const KINDS = ['normal', 'reference', 'config', 'timeToCut', 'connect'] as const;
/** The most that a message grows when it is posted again. */
export const REPOST_BYTES = 24;
const NOTHING = new Uint8Array(0);

export function encodeMessage(message: KafkaMessage): Uint8Array {
  const writer = new WireWriter('body' in message ? message.body.length + 64 : 128);
  writer.raw(MAGIC).varint(KINDS.indexOf(message.kind));
  if (message.kind === 'timeToCut') {
    writer.number(1, message.blockNumber).bytes(4, message.previousHash).bytes(5, message.nonce);
  } else if (message.kind === 'connect') {
    writer
      .number(1, message.consenter)
      .number(2, message.blockNumber)
      .bytes(4, message.genesisHash)
      .bytes(5, message.blockHash);
  } else {
    writer.number(1, message.sequence).number(2, message.origin).number(3, message.originalOffset);
    writer.bytes(4, message.body);
  }
  return writer.finish();
}

const scanner = new WireScanner();

/**
 * @returns null for a record that no orderer wrote; `unknown` for a message of a later release
 * @throws ProtoError
 */
export function decodeMessage(value: Uint8Array): KafkaMessage | 'unknown' | null {
  if (value.length <= MAGIC.length || value[0] !== MAGIC[0] || value[1] !== MAGIC[1]) {
    return null;
  }
  const kind = KINDS[value[MAGIC.length] as number];
  if (kind === undefined) {
    return 'unknown';
  }
  let [number, other, originalOffset] = [0, 0, 0];
  let [first, second]: [Uint8Array, Uint8Array] = [NOTHING, NOTHING];
  const start = MAGIC.length + 1;
  scanner.start(new Uint8Array(value.buffer, value.byteOffset + start, value.length - start), 'Kafka message');
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === varintTag(1)) {
      number = scanner.uint64();
    } else if (tag === varintTag(2)) {
      other = scanner.uint64();
    } else if (tag === varintTag(3)) {
      originalOffset = scanner.uint64();
    } else if (tag === lengthTag(4)) {
      first = scanner.bytes();
    } else if (tag === lengthTag(5)) {
      second = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  if (kind === 'timeToCut') {
    return { kind, blockNumber: number, previousHash: first, nonce: second };
  }
  return kind === 'connect'
    ? { kind, consenter: number, genesisHash: first, blockNumber: other, blockHash: second }
    : { kind, origin: other, sequence: number, originalOffset, body: first };
}
