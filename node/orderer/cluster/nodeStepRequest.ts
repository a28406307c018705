import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import { lengthTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { type MessageParts, inField } from './stepRequest.ts';

/** What the sender of a stream says about itself. */
export interface AuthClaim {
  readonly version: number;
  /** Since 1970. Fractions of a second are not signed. */
  readonly seconds: number;
  readonly from: number;
  readonly to: number;
  readonly channel: string;
}

/** `orderer.NodeAuthRequest`. */
export interface AuthRequest extends AuthClaim {
  readonly sessionBinding: Uint8Array;
  readonly signature: Uint8Array;
}

/** A decoded `orderer.ClusterNodeServiceStepRequest`. Its bytes are views of the input. */
export type NodeStepRequest =
  | { readonly kind: 'consensus' | 'submit'; readonly payload: Uint8Array }
  | { readonly kind: 'auth'; readonly auth: AuthRequest };

const WHAT = 'ClusterNodeServiceStepRequest';
const CONSENSUS = lengthTag(1);
const SUBMIT = lengthTag(2);
const AUTH = lengthTag(3);
const CONSENSUS_PAYLOAD = lengthTag(1);
const ENVELOPE = lengthTag(2);
const EMPTY = new Uint8Array(0);

const scanner = new WireScanner();

export function encodeNodeConsensus(payload: Uint8Array): MessageParts {
  return inField(CONSENSUS, inField(CONSENSUS_PAYLOAD, [payload]));
}

export function encodeNodeSubmit(envelope: Uint8Array): MessageParts {
  return inField(SUBMIT, inField(ENVELOPE, [envelope]));
}

export function encodeAuthRequest(auth: AuthRequest): Uint8Array {
  return new WireWriter()
    .message(3, (writer) =>
      writer
        .number(1, auth.version)
        .bytes(2, auth.signature)
        .message(3, (timestamp) => timestamp.number(1, auth.seconds))
        .number(4, auth.from)
        .number(5, auth.to)
        .bytes(6, auth.sessionBinding)
        .string(7, auth.channel),
    )
    .finish();
}

/** @returns null if it is of no known kind @throws ProtoError */
export function decodeNodeStepRequest(bytes: Uint8Array): NodeStepRequest | null {
  let request: NodeStepRequest | null = null;
  scanner.start(bytes, WHAT);
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === CONSENSUS) {
      request = { kind: 'consensus', payload: readField(CONSENSUS_PAYLOAD) };
    } else if (tag === SUBMIT) {
      request = { kind: 'submit', payload: readField(ENVELOPE) };
    } else if (tag === AUTH) {
      request = { kind: 'auth', auth: readAuth(scanner.bytes()) };
    } else {
      scanner.skip();
    }
  }
  return request;
}

/** Reads one field of a nested message. */
function readField(wanted: number): Uint8Array {
  let value: Uint8Array = EMPTY;
  const outer = scanner.enter();
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === wanted) {
      value = scanner.bytes();
    } else {
      scanner.skip();
    }
  }
  scanner.leave(outer);
  return value;
}

function readAuth(encoded: Uint8Array): AuthRequest {
  const { varint, bytes } = WIRE;
  const known = { 1: varint, 2: bytes, 3: bytes, 4: varint, 5: varint, 6: bytes, 7: bytes };
  const fields = new FieldSet(encoded, WHAT, known);
  const timestamp = new FieldSet(fields.bytes(3), WHAT, { 1: varint });
  return {
    version: fields.int32(1) >>> 0,
    signature: fields.bytes(2),
    seconds: Number(BigInt.asIntN(64, timestamp.uint64(1))),
    from: Number(fields.uint64(4)),
    to: Number(fields.uint64(5)),
    sessionBinding: fields.bytes(6),
    channel: fields.text(7),
  };
}
