import { type ChaincodeIdMessage, chaincodeIdWithin, NO_BYTES, twoFields } from './transactionMessages.ts';
import { lengthTag, varintTag, WireScanner } from './wireScanner.ts';

/**
 * Hand-written decoders for the messages of a proposal, like those in `transactionMessages.ts`. Each `read…` takes serialised bytes and
 * throws ProtoError.
 */
const scanner = new WireScanner();

const [FIELD_1, FIELD_2, FIELD_3] = [lengthTag(1), lengthTag(2), lengthTag(3)];
const NUMBER_3 = varintTag(3);

/** `protos.SignedProposal` */
export interface SignedProposalMessage {
  readonly proposalBytes: Uint8Array;
  readonly signature: Uint8Array;
}

export function readSignedProposal(bytes: Uint8Array): SignedProposalMessage {
  const { first: proposalBytes, second: signature } = twoFields(bytes, 'protos.SignedProposal');
  return { proposalBytes, signature };
}

/** The input of a `protos.ChaincodeProposalPayload`; the transient map is only checked to be well-formed. */
export function readProposalPayload(bytes: Uint8Array): { readonly input: Uint8Array } {
  const reader = scanner.start(bytes, 'protos.ChaincodeProposalPayload');
  let input = NO_BYTES;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      input = reader.bytes();
    } else if (tag === FIELD_2) {
      passMapEntry(reader);
    }
  }
  return { input };
}

/** `protos.ChaincodeInput` without decorations, because only the peer may add them. */
export interface ChaincodeInputMessage {
  readonly args: readonly Uint8Array[];
  readonly isInit: boolean;
}

/** The fields of `protos.ChaincodeSpec` that FTL uses. */
export interface ChaincodeSpecMessage {
  /** Null if absent. */
  readonly chaincodeId: ChaincodeIdMessage | null;
  /** Null if absent. */
  readonly input: ChaincodeInputMessage | null;
}

/** The spec of a `protos.ChaincodeInvocationSpec`, or null if it has none. */
export function readInvocationSpec(bytes: Uint8Array): ChaincodeSpecMessage | null {
  const reader = scanner.start(bytes, 'protos.ChaincodeInvocationSpec');
  let spec: MutableSpec | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      spec ??= { chaincodeId: null, input: null };
      const outer = reader.enter();
      specFields(reader, spec);
      reader.leave(outer);
    }
  }
  return spec;
}

/** A separate `protos.ChaincodeSpec`, with which a chaincode calls another one. */
export function readChaincodeSpec(bytes: Uint8Array): ChaincodeSpecMessage {
  const spec: MutableSpec = { chaincodeId: null, input: null };
  specFields(scanner.start(bytes, 'protos.ChaincodeSpec'), spec);
  return spec;
}

interface MutableSpec {
  chaincodeId: ChaincodeIdMessage | null;
  input: { args: Uint8Array[]; isInit: boolean } | null;
}

function specFields(reader: WireScanner, spec: MutableSpec): void {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_2) {
      spec.chaincodeId = chaincodeIdWithin(reader, spec.chaincodeId);
    } else if (tag === FIELD_3) {
      spec.input ??= { args: [], isInit: false };
      const outer = reader.enter();
      inputFields(reader, spec.input);
      reader.leave(outer);
    }
  }
}

function inputFields(reader: WireScanner, input: NonNullable<MutableSpec['input']>): void {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      input.args.push(reader.bytes());
    } else if (tag === FIELD_2) {
      passMapEntry(reader);
    } else if (tag === NUMBER_3) {
      input.isInit = reader.bool();
    }
  }
}

/** Skips an entry of a map from text to bytes. */
function passMapEntry(reader: WireScanner): void {
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === FIELD_1) {
      reader.text();
    }
  }
  reader.leave(outer);
}
