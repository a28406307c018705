/** SmartBFT's protobuf encoding. Encoders write the same bytes as Go's. Decoders throw only ProtoError, whatever the input. */
import { ProtoError } from '#fabric/protos/protoError.ts';
import { lengthTag, varintTag } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type {
  Message,
  Prepare,
  Proposal,
  Signature,
  SignedViewData,
  ViewData,
  ViewMetadata,
  VoteHistory,
} from './messages.ts';
import {
  bool,
  bytes,
  ignorable,
  int64,
  optional,
  Reader,
  repeated,
  required,
  Schema,
  text,
  uint64,
  uint64s,
} from './wireSchema.ts';

const PROPOSAL = new Schema<Proposal>('Proposal', {
  header: bytes(1),
  payload: bytes(2),
  metadata: bytes(3),
  // -1 for the genesis block.
  verificationSequence: int64(4),
});

const SIGNATURE = new Schema<Signature>('Signature', { signer: uint64(1), value: bytes(2), msg: bytes(3) });

const SIGNED_VIEW_DATA = new Schema<SignedViewData>('SignedViewData', {
  rawViewData: bytes(1),
  signer: uint64(2),
  signature: bytes(3),
});

/** The field in which FTL adds to a message. Go skips it as unknown. */
const EXTENSION = 100;

const HISTORY = new Schema<VoteHistory>('VoteHistory', {
  votedIn: uint64(1),
  lockedIn: uint64(2),
  dissentedIn: uint64(3),
});

const VIEW_DATA = new Schema<ViewData>('ViewData', {
  nextView: uint64(1),
  lastDecision: optional(2, PROPOSAL),
  lastDecisionSignatures: repeated(3, SIGNATURE),
  inFlightProposal: optional(4, PROPOSAL),
  inFlightPrepared: bool(5),
  history: ignorable(EXTENSION, HISTORY),
  channel: text(EXTENSION + 2),
});

const VIEW_METADATA = new Schema<ViewMetadata>('ViewMetadata', {
  viewId: uint64(1),
  latestSequence: uint64(2),
  decisionsInView: uint64(3),
  blackList: uint64s(4),
  prevCommitSignatureDigest: bytes(5),
});

/** Go would log a warning for each message of a new type, so a lock travels as a marked prepare. */
type WireMessage = Exclude<Message, { type: 'prepare' | 'lock' }> | (Prepare & { readonly locked: boolean });
type Content<Type extends WireMessage['type']> = Omit<Extract<WireMessage, { type: Type }>, 'type' | 'isVersion0'>;

/** The `oneof` of `Message`, in the order of its field numbers, which start at 1. */
const CONTENTS: { readonly [Type in WireMessage['type']]: Schema<Content<Type>> } = {
  prePrepare: new Schema<Content<'prePrepare'>>('PrePrepare', {
    view: uint64(1),
    seq: uint64(2),
    proposal: required(3, PROPOSAL),
    prevCommitSignatures: repeated(4, SIGNATURE),
  }),
  prepare: new Schema<Content<'prepare'>>('Prepare', {
    view: uint64(1),
    seq: uint64(2),
    digest: text(3),
    assist: bool(4),
    locked: bool(EXTENSION),
  }),
  commit: new Schema<Content<'commit'>>('Commit', {
    view: uint64(1),
    seq: uint64(2),
    digest: text(3),
    signature: required(4, SIGNATURE),
    assist: bool(5),
  }),
  viewChange: new Schema<Content<'viewChange'>>('ViewChange', { nextView: uint64(1), reason: text(2) }),
  viewData: SIGNED_VIEW_DATA,
  newView: new Schema<Content<'newView'>>('NewView', { signedViewData: repeated(2, SIGNED_VIEW_DATA) }),
  heartBeat: new Schema<Content<'heartBeat'>>('HeartBeat', { view: uint64(1), seq: uint64(2) }),
  heartBeatResponse: new Schema<Content<'heartBeatResponse'>>('HeartBeatResponse', { view: uint64(1) }),
  stateTransferRequest: new Schema<object>('StateTransferRequest', {}),
  stateTransferResponse: new Schema<Content<'stateTransferResponse'>>('StateTransferResponse', {
    viewNum: uint64(1),
    sequence: uint64(2),
  }),
};

const VERSION_FIELD = 11;

const MEMBERS = (Object.entries(CONTENTS) as unknown as [WireMessage['type'], Schema<object>][]).map(
  ([type, schema], index) => ({
    type,
    schema,
    tag: lengthTag(index + 1),
    alone: new Schema<{ content: object; version: number }>('Message', {
      content: required(index + 1, schema),
      version: uint64(VERSION_FIELD),
    }),
  }),
);

/** @param version of the protocol. Version 0 has no such field */
export function encodeMessage(message: Message, version = 0): Uint8Array {
  const content = toWire(message);
  const { alone } = MEMBERS.find(({ type }) => type === content.type) as (typeof MEMBERS)[number];
  return alone.encode({ content, version });
}

function toWire(message: Message): WireMessage {
  if (message.type === 'lock') {
    // Set `assist`, because otherwise a Go consenter that has decided would answer the lock.
    return { ...message, type: 'prepare', assist: true, locked: true };
  }
  return message.type === 'prepare' ? { ...message, locked: false } : message;
}

function fromWire(message: WireMessage): Message {
  if (message.type !== 'prepare') {
    return message;
  }
  const { view, seq, digest, assist, locked } = message;
  return locked ? { type: 'lock', view, seq, digest } : { type: 'prepare', view, seq, digest, assist };
}

export function decodeMessage(encoded: Uint8Array): Message {
  return known(decodeVersioned(encoded).message);
}

/** @throws ProtoError for a message of no known type */
export function known(message: Message | null): Message {
  if (message === null) {
    throw new ProtoError('missing', 'SmartBFT message', 'it is of no known type');
  }
  return message;
}

/** The message is null if it is of no known type, which a later version may have added. */
export function decodeVersioned(encoded: Uint8Array): { readonly message: Message | null; readonly version: number } {
  let version = 0;
  const reader = new Reader(encoded, 'SmartBFT message');
  let last: { readonly type: WireMessage['type']; readonly content: object } | undefined;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    const member = MEMBERS.find((one) => one.tag === tag);
    if (tag === varintTag(VERSION_FIELD)) {
      version = reader.safeInteger();
    } else if (member === undefined) {
      reader.skip();
    } else {
      const { type, schema } = member;
      last = { type, content: reader.nested(schema, last?.type === type ? last.content : undefined) };
    }
  }
  return {
    message: last === undefined ? null : fromWire({ type: last.type, ...last.content } as WireMessage),
    version,
  };
}

export function encodeViewData(viewData: ViewData): Uint8Array {
  return VIEW_DATA.encode(viewData);
}

/**
 * The bytes that a consenter signs for a block end in its data hash. View data is signed with the same key and contains bytes from other
 * nodes. To keep it from passing as a block signature, it ends in 32 bytes that are not the hash of any data.
 */
export function encodeOwnViewData(viewData: ViewData): Uint8Array {
  const noDataHash = new WireWriter().bytes(EXTENSION + 1, new Uint8Array(32)).finish();
  return Buffer.concat([encodeViewData(viewData), noDataHash]);
}

export function decodeViewData(encoded: Uint8Array): ViewData {
  return VIEW_DATA.decode(encoded);
}

export function encodeViewMetadata(metadata: ViewMetadata): Uint8Array {
  return VIEW_METADATA.encode(metadata);
}

export function decodeViewMetadata(encoded: Uint8Array): ViewMetadata {
  return VIEW_METADATA.decode(encoded);
}
