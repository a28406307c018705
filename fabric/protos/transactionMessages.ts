import type { Timestamp } from './timestamp.ts';
import { lengthTag, varintTag, WireScanner } from './wireScanner.ts';

/**
 * Hand-written decoders for the messages in a transaction. A block contains hundreds of each, and the generated classes take ten times as
 * long. Each `read…` takes serialised bytes and throws ProtoError. As always in proto3, absent fields are empty.
 */
export const NO_BYTES: Uint8Array = new Uint8Array(0);

/** One scanner is enough, because each message is read to its end before the next one starts. */
const scanner = new WireScanner();

const BYTES_1 = lengthTag(1);
const BYTES_2 = lengthTag(2);
const BYTES_3 = lengthTag(3);
const BYTES_4 = lengthTag(4);

/** A message while it is read. If its field occurs again, that part is merged into it. */
export type Mutable<Message> = { -readonly [Field in keyof Message]: Message[Field] };

/** `common.Envelope` */
export interface EnvelopeMessage {
  readonly payload: Uint8Array;
  readonly signature: Uint8Array;
}

export function readEnvelope(bytes: Uint8Array): EnvelopeMessage {
  const { first: payload, second: signature } = twoFields(bytes, 'common.Envelope');
  return { payload, signature };
}

/** `common.Payload` with its `common.Header` */
export interface PayloadMessage {
  /** Null if absent. */
  readonly header: { readonly channelHeader: Uint8Array; readonly signatureHeader: Uint8Array } | null;
  readonly data: Uint8Array;
}

export function readPayload(bytes: Uint8Array): PayloadMessage {
  const reader = scanner.start(bytes, 'common.Payload');
  let hasHeader = false;
  let channelHeader = NO_BYTES;
  let signatureHeader = NO_BYTES;
  let data = NO_BYTES;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      hasHeader = true;
      const outer = reader.enter();
      for (let inner = reader.next(); inner !== 0; inner = reader.next()) {
        if (inner === BYTES_1) {
          channelHeader = reader.bytes();
        } else if (inner === BYTES_2) {
          signatureHeader = reader.bytes();
        }
      }
      reader.leave(outer);
    } else if (tag === BYTES_2) {
      data = reader.bytes();
    }
  }
  return { header: hasHeader ? { channelHeader, signatureHeader } : null, data };
}

/** `common.ChannelHeader` */
export interface ChannelHeaderMessage {
  readonly type: number;
  readonly version: number;
  /** Null if absent. */
  readonly timestamp: Timestamp | null;
  readonly channelId: string;
  readonly txId: string;
  /** Numbers above 2^53 are rounded. */
  readonly epoch: number;
  readonly extension: Uint8Array;
  readonly tlsCertHash: Uint8Array;
}

const [TYPE, VERSION, EPOCH] = [varintTag(1), varintTag(2), varintTag(6)];
const [TIMESTAMP, CHANNEL_ID, TX_ID] = [lengthTag(3), lengthTag(4), lengthTag(5)];
const [EXTENSION, TLS_CERT_HASH] = [lengthTag(7), lengthTag(8)];

export function readChannelHeader(bytes: Uint8Array): ChannelHeaderMessage {
  const reader = scanner.start(bytes, 'common.ChannelHeader');
  let type = 0;
  let version = 0;
  let epoch = 0;
  let timestamp: { seconds: number; nanos: number } | null = null;
  let channelId = '';
  let txId = '';
  let extension = NO_BYTES;
  let tlsCertHash = NO_BYTES;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    switch (tag) {
      case TYPE:
        type = reader.int32();
        break;
      case VERSION:
        version = reader.int32();
        break;
      case TIMESTAMP: {
        timestamp ??= { seconds: 0, nanos: 0 };
        const outer = reader.enter();
        for (let inner = reader.next(); inner !== 0; inner = reader.next()) {
          if (inner === TYPE) {
            timestamp.seconds = reader.int64();
          } else if (inner === VERSION) {
            timestamp.nanos = reader.int32();
          }
        }
        reader.leave(outer);
        break;
      }
      case CHANNEL_ID:
        channelId = reader.text();
        break;
      case TX_ID:
        txId = reader.text();
        break;
      case EPOCH:
        epoch = reader.uint64();
        break;
      case EXTENSION:
        extension = reader.bytes();
        break;
      case TLS_CERT_HASH:
        tlsCertHash = reader.bytes();
        break;
    }
  }
  return { type, version, timestamp, channelId, txId, epoch, extension, tlsCertHash };
}

/** `common.SignatureHeader` */
export interface SignatureHeaderMessage {
  readonly creator: Uint8Array;
  readonly nonce: Uint8Array;
}

export function readSignatureHeader(bytes: Uint8Array): SignatureHeaderMessage {
  const { first: creator, second: nonce } = twoFields(bytes, 'common.SignatureHeader');
  return { creator, nonce };
}

/** A separate `common.Header`, as in a proposal. */
export function readHeader(bytes: Uint8Array): {
  readonly channelHeader: Uint8Array;
  readonly signatureHeader: Uint8Array;
} {
  const { first: channelHeader, second: signatureHeader } = twoFields(bytes, 'common.Header');
  return { channelHeader, signatureHeader };
}

/** `protos.Proposal` */
export function readProposal(bytes: Uint8Array): { readonly header: Uint8Array; readonly payload: Uint8Array } {
  const { first: header, second: payload } = twoFields(bytes, 'protos.Proposal');
  return { header, payload };
}

/** `protos.TransactionAction` */
export interface ActionMessage {
  readonly header: Uint8Array;
  readonly payload: Uint8Array;
}

/** The actions of a `protos.Transaction`. */
export function readTransaction(bytes: Uint8Array): readonly ActionMessage[] {
  const reader = scanner.start(bytes, 'protos.Transaction');
  const actions: ActionMessage[] = [];
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      const { first: header, second: payload } = twoWithin(reader);
      actions.push({ header, payload });
    }
  }
  return actions;
}

/** `protos.Endorsement` */
export interface EndorsementMessage {
  /** Serialised identity of the endorser. */
  readonly endorser: Uint8Array;
  readonly signature: Uint8Array;
}

/** `protos.ChaincodeActionPayload` with its `protos.ChaincodeEndorsedAction` */
export interface ActionPayloadMessage {
  readonly chaincodeProposalPayload: Uint8Array;
  /** Null if absent. */
  readonly action: {
    readonly proposalResponsePayload: Uint8Array;
    readonly endorsements: readonly EndorsementMessage[];
  } | null;
}

export function readActionPayload(bytes: Uint8Array): ActionPayloadMessage {
  const reader = scanner.start(bytes, 'protos.ChaincodeActionPayload');
  let chaincodeProposalPayload = NO_BYTES;
  let hasAction = false;
  let proposalResponsePayload = NO_BYTES;
  const endorsements: EndorsementMessage[] = [];
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      chaincodeProposalPayload = reader.bytes();
    } else if (tag === BYTES_2) {
      hasAction = true;
      const outer = reader.enter();
      for (let inner = reader.next(); inner !== 0; inner = reader.next()) {
        if (inner === BYTES_1) {
          proposalResponsePayload = reader.bytes();
        } else if (inner === BYTES_2) {
          const { first: endorser, second: signature } = twoWithin(reader);
          endorsements.push({ endorser, signature });
        }
      }
      reader.leave(outer);
    }
  }
  return { chaincodeProposalPayload, action: hasAction ? { proposalResponsePayload, endorsements } : null };
}

/** `protos.ProposalResponsePayload` */
export interface ResponsePayloadMessage {
  readonly proposalHash: Uint8Array;
  readonly extension: Uint8Array;
}

export function readResponsePayload(bytes: Uint8Array): ResponsePayloadMessage {
  const { first: proposalHash, second: extension } = twoFields(bytes, 'protos.ProposalResponsePayload');
  return { proposalHash, extension };
}

/** `protos.ChaincodeID` */
export interface ChaincodeIdMessage {
  readonly path: string;
  readonly name: string;
  readonly version: string;
}

/** `protos.Response` */
export interface ResponseMessage {
  readonly status: number;
  readonly message: string;
  readonly payload: Uint8Array;
}

/** Reads the fields of a `protos.Response` into this one. */
export function responseFields(reader: WireScanner, response: Mutable<ResponseMessage>): ResponseMessage {
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === TYPE) {
      response.status = reader.int32();
    } else if (tag === BYTES_2) {
      response.message = reader.text();
    } else if (tag === BYTES_3) {
      response.payload = reader.bytes();
    }
  }
  return response;
}

/** `protos.ChaincodeAction` */
export interface ChaincodeActionMessage {
  readonly results: Uint8Array;
  readonly events: Uint8Array;
  /** Null if absent. */
  readonly response: ResponseMessage | null;
  /** Null if absent. */
  readonly chaincodeId: ChaincodeIdMessage | null;
}

export function readChaincodeAction(bytes: Uint8Array): ChaincodeActionMessage {
  const reader = scanner.start(bytes, 'protos.ChaincodeAction');
  let results = NO_BYTES;
  let events = NO_BYTES;
  let response: { status: number; message: string; payload: Uint8Array } | null = null;
  let chaincodeId: ChaincodeIdMessage | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      results = reader.bytes();
    } else if (tag === BYTES_2) {
      events = reader.bytes();
    } else if (tag === BYTES_3) {
      response ??= { status: 0, message: '', payload: NO_BYTES };
      const outer = reader.enter();
      responseFields(reader, response);
      reader.leave(outer);
    } else if (tag === BYTES_4) {
      chaincodeId = chaincodeIdWithin(reader, chaincodeId);
    }
  }
  return { results, events, response, chaincodeId };
}

/** The chaincode in a `protos.ChaincodeHeaderExtension`, or null if it contains none. */
export function readHeaderExtension(bytes: Uint8Array): ChaincodeIdMessage | null {
  const reader = scanner.start(bytes, 'protos.ChaincodeHeaderExtension');
  let chaincodeId: ChaincodeIdMessage | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_2) {
      chaincodeId = chaincodeIdWithin(reader, chaincodeId);
    }
  }
  return chaincodeId;
}

export function chaincodeIdWithin(reader: WireScanner, before: Mutable<ChaincodeIdMessage> | null): ChaincodeIdMessage {
  const id = before ?? { path: '', name: '', version: '' };
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      id.path = reader.text();
    } else if (tag === BYTES_2) {
      id.name = reader.text();
    } else if (tag === BYTES_3) {
      id.version = reader.text();
    }
  }
  reader.leave(outer);
  return id;
}

interface TwoFields {
  readonly first: Uint8Array;
  readonly second: Uint8Array;
}

/** Reads fields 1 and 2, which are both bytes in several of these messages. */
export function twoFields(bytes: Uint8Array, what: string): TwoFields {
  return twoOf(scanner.start(bytes, what));
}

function twoWithin(reader: WireScanner): TwoFields {
  const outer = reader.enter();
  const both = twoOf(reader);
  reader.leave(outer);
  return both;
}

function twoOf(reader: WireScanner): TwoFields {
  let first = NO_BYTES;
  let second = NO_BYTES;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      first = reader.bytes();
    } else if (tag === BYTES_2) {
      second = reader.bytes();
    }
  }
  return { first, second };
}
