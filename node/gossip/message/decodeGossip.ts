import { hex } from '#base/bytes.ts';
import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import type {
  BlockPayload,
  ChannelProperties,
  GossipContent,
  GossipMessage,
  PeerTime,
  PrivateDataDigest,
  PrivatePayload,
} from './gossipMessage.ts';

const { varint: VARINT, bytes: BYTES } = WIRE;

/** Reads one kind of content. `fields` lists the fields of its message. */
interface ContentReader {
  readonly fields: Readonly<Record<number, number>>;
  readonly read: (fields: FieldSet) => GossipContent;
}

const PULL_FIELDS = { 1: VARINT, 2: BYTES, 3: VARINT };

/** By field number in `gossip.GossipMessage`. */
const CONTENTS: Readonly<Record<number, ContentReader>> = {
  5: {
    fields: { 1: BYTES, 2: BYTES, 4: BYTES },
    read: (fields) => {
      const member = nested(fields, 1, 'gossip.Member', { 1: BYTES, 3: BYTES });
      return {
        kind: 'alive',
        pkiId: hex(member.bytes(3)),
        endpoint: member.text(1),
        timestamp: time(fields, 2),
        identity: fields.bytes(4),
      };
    },
  },
  6: { fields: { 1: BYTES }, read: (fields) => ({ kind: 'membershipRequest', self: fields.message(1) ?? NOTHING }) },
  7: {
    fields: { 1: BYTES, 2: BYTES },
    read: (fields) => ({ kind: 'membershipResponse', alive: fields.list(1), dead: fields.list(2) }),
  },
  8: { fields: { 1: BYTES }, read: (fields) => ({ kind: 'block', payload: optional(fields, 1, blockPayload) }) },
  9: {
    fields: { 1: VARINT, 3: VARINT },
    read: (fields) => ({ kind: 'hello', nonce: fields.uint64(1), pull: fields.int32(3) }),
  },
  10: { fields: PULL_FIELDS, read: (fields) => ({ kind: 'digest', ...pulledDigests(fields) }) },
  11: { fields: PULL_FIELDS, read: (fields) => ({ kind: 'request', ...pulledDigests(fields) }) },
  12: {
    fields: PULL_FIELDS,
    read: (fields) => ({ kind: 'update', nonce: fields.uint64(1), data: fields.list(2), pull: fields.int32(3) }),
  },
  13: { fields: {}, read: () => ({ kind: 'empty' }) },
  14: {
    fields: { 1: BYTES, 2: BYTES, 3: BYTES, 4: VARINT },
    read: (fields) => ({
      kind: 'connection',
      pkiId: hex(fields.bytes(1)),
      identity: fields.bytes(2),
      tlsCertHash: fields.bytes(3),
      probe: fields.uint64(4) !== 0n,
    }),
  },
  15: {
    fields: { 2: BYTES, 3: BYTES, 4: BYTES, 5: BYTES },
    read: (fields) => ({
      kind: 'stateInfo',
      timestamp: time(fields, 2),
      pkiId: hex(fields.bytes(3)),
      channelMac: fields.bytes(4),
      properties: optional(fields, 5, channelProperties),
    }),
  },
  16: { fields: { 1: BYTES }, read: (fields) => ({ kind: 'stateInfoSnapshot', elements: fields.list(1) }) },
  17: { fields: { 1: BYTES }, read: (fields) => ({ kind: 'stateInfoRequest', channelMac: fields.bytes(1) }) },
  18: {
    fields: { 1: VARINT, 2: VARINT },
    read: (fields) => ({ kind: 'stateRequest', first: fields.number(1), last: fields.number(2) }),
  },
  19: {
    fields: { 1: BYTES },
    read: (fields) => ({ kind: 'stateResponse', payloads: fields.list(1).map(blockPayload) }),
  },
  20: {
    fields: { 1: BYTES, 2: BYTES, 3: VARINT },
    read: (fields) => ({
      kind: 'leadership',
      pkiId: hex(fields.bytes(1)),
      timestamp: time(fields, 2),
      isDeclaration: fields.uint64(3) !== 0n,
    }),
  },
  21: {
    fields: { 1: BYTES, 2: BYTES },
    read: (fields) => ({ kind: 'identity', pkiId: hex(fields.bytes(1)), identity: fields.bytes(2) }),
  },
  22: { fields: { 1: BYTES }, read: (fields) => ({ kind: 'acknowledgement', error: fields.text(1) }) },
  23: {
    fields: { 1: BYTES },
    read: (fields) => ({ kind: 'privateDataRequest', digests: fields.list(1).map(privateDataDigest) }),
  },
  24: {
    fields: { 1: BYTES },
    read: (fields) => ({
      kind: 'privateDataResponse',
      elements: fields.list(1).map((bytes) => {
        const element = new FieldSet(bytes, 'gossip.PvtDataElement', { 1: BYTES, 2: BYTES });
        return { digest: privateDataDigest(element.message(1) ?? NOTHING), rwsets: element.list(2) };
      }),
    }),
  },
  25: {
    fields: { 1: BYTES },
    read: (fields) => ({ kind: 'privateData', payload: optional(fields, 1, privatePayload) }),
  },
};

const WHAT = 'gossip.GossipMessage';
const NOTHING = new Uint8Array(0);
const FIELDS = {
  1: VARINT,
  2: BYTES,
  3: VARINT,
  ...Object.fromEntries(Object.keys(CONTENTS).map((field) => [field, BYTES])),
};
const CONTENT_FIELDS = Object.keys(CONTENTS).map(Number);

/**
 * Decodes the payload of an envelope.
 * @throws ProtoError; `wrong_type` for a message without a known content
 */
export function decodeGossip(payload: Uint8Array): GossipMessage {
  const fields = new FieldSet(payload, WHAT, FIELDS);
  const given = CONTENT_FIELDS.filter((field) => fields.all(field).length > 0);
  const [field] = given;
  if (field === undefined) {
    throw new ProtoError('wrong_type', WHAT, 'no content of a known kind');
  }
  if (given.length > 1) {
    // Refuse a message with several contents. Go uses the last one, but no marshaller writes more than one.
    throw new ProtoError('malformed', WHAT, 'more than one content');
  }
  const reader = CONTENTS[field] as ContentReader;
  const content = new FieldSet(fields.message(field) ?? NOTHING, WHAT, reader.fields);
  return {
    nonce: fields.uint64(1),
    channel: Buffer.from(fields.bytes(2)).toString(),
    tag: fields.int32(3),
    content: reader.read(content),
  };
}

function nested(fields: FieldSet, field: number, what: string, known: Readonly<Record<number, number>>): FieldSet {
  return new FieldSet(fields.message(field) ?? NOTHING, what, known);
}

function optional<T>(fields: FieldSet, field: number, read: (bytes: Uint8Array) => T): T | null {
  const bytes = fields.message(field);
  return bytes === null ? null : read(bytes);
}

function pulledDigests(fields: FieldSet) {
  return { nonce: fields.uint64(1), digests: fields.list(2), pull: fields.int32(3) };
}

function time(fields: FieldSet, field: number): PeerTime {
  const parts = nested(fields, field, 'gossip.PeerTime', { 1: VARINT, 2: VARINT });
  return { incarnation: parts.uint64(1), sequence: parts.uint64(2) };
}

function channelProperties(bytes: Uint8Array): ChannelProperties {
  const fields = new FieldSet(bytes, 'gossip.Properties', { 1: VARINT, 2: VARINT, 3: BYTES });
  return {
    ledgerHeight: fields.number(1),
    leftChannel: fields.uint64(2) !== 0n,
    chaincodes: fields.list(3).map((one) => {
      const chaincode = new FieldSet(one, 'gossip.Chaincode', { 1: BYTES, 2: BYTES });
      return { name: chaincode.text(1), version: chaincode.text(2) };
    }),
  };
}

function blockPayload(bytes: Uint8Array): BlockPayload {
  const fields = new FieldSet(bytes, 'gossip.Payload', { 1: VARINT, 2: BYTES, 3: BYTES });
  return { number: fields.number(1), block: fields.bytes(2), privateData: fields.list(3) };
}

function privateDataDigest(bytes: Uint8Array): PrivateDataDigest {
  const fields = new FieldSet(bytes, 'gossip.PvtDataDigest', { 1: BYTES, 2: BYTES, 3: BYTES, 4: VARINT, 5: VARINT });
  return {
    txId: fields.text(1),
    namespace: fields.text(2),
    collection: fields.text(3),
    block: fields.number(4),
    tx: fields.number(5),
  };
}

function privatePayload(bytes: Uint8Array): PrivatePayload {
  const known = { 1: BYTES, 2: BYTES, 3: BYTES, 4: BYTES, 5: VARINT, 6: BYTES };
  const fields = new FieldSet(bytes, 'gossip.PrivatePayload', known);
  return {
    collection: fields.text(1),
    namespace: fields.text(2),
    txId: fields.text(3),
    rwset: fields.bytes(4),
    endorsedAt: fields.number(5),
    collectionConfigs: fields.message(6) ?? NOTHING,
  };
}
