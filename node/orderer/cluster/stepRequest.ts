import { sizeOf } from '#fabric/grpc/messageReader.ts';
import { bytesSize } from '#fabric/protos/blockEncoder.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** A decoded `orderer.StepRequest`. Its bytes are views of the input. */
export type StepRequest =
  | {
      readonly kind: 'consensus';
      readonly channel: string;
      readonly payload: Uint8Array;
      readonly metadata: Uint8Array;
    }
  | {
      readonly kind: 'submit';
      readonly channel: string;
      readonly envelope: Uint8Array;
      readonly lastValidationSeq: number;
    }
  | { readonly kind: 'payload'; readonly channel: string; readonly payload: Uint8Array };

/** An encoded message in parts, so that blocks and envelopes are not copied into it. */
export type MessageParts = readonly Uint8Array[];

const CONSENSUS = lengthTag(1);
const SUBMIT = lengthTag(2);
/** The member that FTL adds to the `oneof`. It has the fields of a consensus request. */
const PAYLOADS = lengthTag(1000);
const CHANNEL = lengthTag(1);
const PAYLOAD = lengthTag(2);
const METADATA = lengthTag(3);
const SEQUENCE = varintTag(2);
const ENVELOPE = lengthTag(3);
const EMPTY = new Uint8Array(0);
/** Enough for tags, lengths and a usual channel name. */
const HEAD_BYTES = 64;

const scanner = new WireScanner();

export function encodeConsensus(channel: string, payload: Uint8Array, metadata: Uint8Array): MessageParts {
  const before = new WireWriter(HEAD_BYTES).string(1, channel).varint(PAYLOAD).varint(payload.length).finish();
  const after = metadata.length === 0 ? EMPTY : new WireWriter(bytesSize(metadata) + 20).bytes(3, metadata).finish();
  return inField(CONSENSUS, [before, payload, after]);
}

export function encodeSubmit(channel: string, envelope: Uint8Array, lastValidationSeq: number): MessageParts {
  const before = new WireWriter(HEAD_BYTES).string(1, channel).number(2, lastValidationSeq);
  return inField(SUBMIT, [before.varint(ENVELOPE).varint(envelope.length).finish(), envelope]);
}

export function encodePayloads(channel: string, message: MessageParts): MessageParts {
  return inField(PAYLOADS, [new WireWriter(HEAD_BYTES).string(1, channel).finish(), ...inField(PAYLOAD, message)]);
}

export function inField(tag: number, parts: MessageParts): MessageParts {
  return [new WireWriter(20).varint(tag).varint(sizeOf(parts)).finish(), ...parts];
}

/** @returns null if it is of no known kind @throws ProtoError */
export function decodeStepRequest(bytes: Uint8Array): StepRequest | null {
  let request: StepRequest | null = null;
  scanner.start(bytes, 'StepRequest');
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === CONSENSUS || tag === SUBMIT || tag === PAYLOADS) {
      const outer = scanner.enter();
      request = tag === SUBMIT ? readSubmit() : readConsensus(tag === CONSENSUS ? 'consensus' : 'payload');
      scanner.leave(outer);
    } else {
      scanner.skip();
    }
  }
  return request;
}

function readConsensus(kind: 'consensus' | 'payload'): StepRequest {
  let channel = '';
  let payload: Uint8Array = EMPTY;
  let metadata: Uint8Array = EMPTY;
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === CHANNEL) {
      channel = scanner.text();
    } else if (tag === PAYLOAD) {
      payload = scanner.bytes();
    } else if (tag === METADATA) {
      metadata = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  return { kind, channel, payload, metadata };
}

function readSubmit(): StepRequest {
  let channel = '';
  let envelope: Uint8Array = EMPTY;
  let lastValidationSeq = 0;
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === CHANNEL) {
      channel = scanner.text();
    } else if (tag === SEQUENCE) {
      lastValidationSeq = scanner.uint64();
    } else if (tag === ENVELOPE) {
      envelope = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  return { kind: 'submit', channel, envelope, lastValidationSeq };
}
