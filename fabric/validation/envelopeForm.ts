import { common } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import { readVarint, varintSize } from '#base/varint.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { WireScanner } from '#fabric/protos/wireScanner.ts';

const PAYLOAD_TAG = 0x0a;
const SIGNATURE_TAG = 0x12;
const { CONFIG, ORDERER_TRANSACTION } = common.HeaderType;
/** Ledgers may hold such a block, so the refusal names the releases that wrote them. */
const FORMERLY =
  'Fabric before 3.1.6 and 2.5.17, and FTL up to 0.5.0, accepted such a block, although its hash may fit another list of transactions';

/** Whether a block contains exactly one configuration transaction. Only such a block may change the channel. */
export function isConfigBlock(block: BlockView): boolean {
  const [first] = block.envelopes;
  return first !== undefined && block.envelopes.length === 1 && typeOf(first) === CONFIG;
}

function typeOf(envelope: EnvelopeView): number | null {
  return catching(ProtoError, () => envelope.channelHeader.type, null);
}

/**
 * A block's data hash covers the bytes of its envelopes, but not where one ends, and two joined envelopes decode as the second one. So Fabric
 * (protoutil `VerifyTransactionsAreWellFormed`) accepts only the encoding that its own marshaller writes: payload and signature, both not
 * empty, and no other known fields. A configuration may lack the signature, and must be alone in its block.
 * @returns null, or the problem of the first envelope that is not well-formed
 */
export function transactionsNotWellFormed(block: BlockView): string | null {
  if (block.envelopes.length === 0) {
    return 'no transactions';
  }
  if (isConfigBlock(block)) {
    // Go's nodes join with a genesis block in any encoding. It has only one reading, because it must consist of one configuration.
    const wrong = block.number === 0 ? null : envelopeNotWellFormed(block.envelopes[0] as EnvelopeView, 'optional');
    return wrong === null ? null : `the configuration ${wrong}. ${FORMERLY}`;
  }
  for (const [index, envelope] of block.envelopes.entries()) {
    const wrong = envelopeNotWellFormed(envelope);
    if (wrong !== null) {
      return `transaction ${index} ${wrong}`;
    }
    const type = block.envelopes.length > 1 ? typeOf(envelope) : null;
    if (type === CONFIG || type === ORDERER_TRANSACTION) {
      return `transaction ${index} is a configuration, which must be alone in its block. ${FORMERLY}`;
    }
  }
  return null;
}

/** @returns null, or the problem as the rest of a sentence that starts with "the transaction" */
export function envelopeNotWellFormed(
  envelope: EnvelopeView,
  signing: 'required' | 'optional' = 'required',
): string | null {
  let payload: Uint8Array;
  let signature: Uint8Array;
  try {
    payload = envelope.payloadBytes;
    signature = envelope.signature;
  } catch (error) {
    if (error instanceof ProtoError) {
      return `is not a valid envelope: ${error.message}`;
    }
    throw error;
  }
  if (payload.length === 0) {
    return 'has no payload';
  }
  if (signature.length === 0 && signing === 'required') {
    return 'has no signature';
  }
  const { bytes } = envelope;
  const afterPayload = fieldAt(bytes, 0, PAYLOAD_TAG, payload.length);
  const afterSignature =
    afterPayload < 0 || signature.length === 0
      ? afterPayload
      : fieldAt(bytes, afterPayload, SIGNATURE_TAG, signature.length);
  if (afterSignature < 0) {
    return 'is not encoded as a protobuf marshaller would encode it';
  }
  if (afterSignature === bytes.length) {
    return null;
  }
  return hasCanonicalUnknownFields(bytes.subarray(afterSignature)) ? null : 'has unexpected data after the signature';
}

/**
 * Unknown fields, including known numbers with other wire types, must follow the known ones, each with the shortest tag. Known fields may
 * not be repeated.
 */
function hasCanonicalUnknownFields(bytes: Uint8Array): boolean {
  const scanner = new WireScanner().start(bytes, 'common.Envelope');
  while (!scanner.isAtEnd) {
    const [start, tag] = [scanner.position, scanner.next()];
    if (tag === PAYLOAD_TAG || tag === SIGNATURE_TAG || scanner.position - start !== varintSize(tag)) {
      return false;
    }
    scanner.skip();
  }
  return true;
}

/** Where the field that starts at `at` ends, if its length has the shortest encoding; else -1. */
function fieldAt(bytes: Uint8Array, at: number, tag: number, length: number): number {
  const cursor = { at: at + 1 };
  return bytes[at] === tag && readVarint(bytes, cursor, varintSize(length)) === length ? cursor.at + length : -1;
}
