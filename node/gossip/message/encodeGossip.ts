import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type {
  BlockPayload,
  GossipContent,
  GossipMessage,
  PeerTime,
  PkiId,
  PrivateDataDigest,
  PrivatePayload,
  ContentOf,
  ChannelProperties,
  PrivateDataElement,
} from './gossipMessage.ts';

/** Encodes the payload of an envelope. */
export function encodeGossip({ nonce, channel, tag, content }: GossipMessage): Uint8Array {
  const writer = new WireWriter(512).number(1, nonce).string(2, channel).number(3, tag);
  return writeContent(writer, content).finish();
}

function writeContent(writer: WireWriter, content: GossipContent): WireWriter {
  switch (content.kind) {
    case 'alive':
      return writer.message(5, (one) => {
        one.message(1, (member) => member.string(1, content.endpoint).bytes(3, idBytes(content.pkiId)));
        time(one, 2, content.timestamp).bytes(4, content.identity);
      });
    case 'membershipRequest':
      return writer.message(6, (one) => one.element(1, content.self));
    case 'membershipResponse':
      return writer.message(7, (one) => elements(elements(one, 1, content.alive), 2, content.dead));
    case 'block':
      return writer.message(8, (one) => messages(one, 1, [content.payload], block));
    case 'hello':
      return writer.message(9, (one) => one.number(1, content.nonce).number(3, content.pull));
    case 'digest':
      return writer.message(10, (one) => pulled(one, content, content.digests));
    case 'request':
      return writer.message(11, (one) => pulled(one, content, content.digests));
    case 'update':
      return writer.message(12, (one) => pulled(one, content, content.data));
    case 'empty':
      return writer.message(13, () => {});
    case 'connection':
      return writer.message(14, (one) => identity(one, content).bytes(3, content.tlsCertHash).bool(4, content.probe));
    case 'stateInfo':
      return writer.message(15, (one) => {
        time(one, 2, content.timestamp).bytes(3, idBytes(content.pkiId)).bytes(4, content.channelMac);
        messages(one, 5, [content.properties], channelProperties);
      });
    case 'stateInfoSnapshot':
      return writer.message(16, (one) => elements(one, 1, content.elements));
    case 'stateInfoRequest':
      return writer.message(17, (one) => one.bytes(1, content.channelMac));
    case 'stateRequest':
      return writer.message(18, (one) => one.number(1, content.first).number(2, content.last));
    case 'stateResponse':
      return writer.message(19, (one) => messages(one, 1, content.payloads, block));
    case 'leadership':
      return writer.message(20, (one) => {
        time(one.bytes(1, idBytes(content.pkiId)), 2, content.timestamp).bool(3, content.isDeclaration);
      });
    case 'identity':
      return writer.message(21, (one) => identity(one, content));
    case 'acknowledgement':
      return writer.message(22, (one) => one.string(1, content.error));
    case 'privateDataRequest':
      return writer.message(23, (one) => messages(one, 1, content.digests, privateDataDigest));
    case 'privateDataResponse':
      return writer.message(24, (one) => messages(one, 1, content.elements, privateDataElement));
    default:
      return writer.message(25, (one) => messages(one, 1, [content.payload], privatePayload));
  }
}

type Write<T> = (writer: WireWriter, value: T) => unknown;

/** Writes a nested message for each value that is not null. */
function messages<T>(writer: WireWriter, field: number, values: readonly (T | null)[], write: Write<T>): void {
  for (const value of values.filter((one) => one !== null)) {
    writer.message(field, (inner) => write(inner, value));
  }
}

function pulled(writer: WireWriter, round: Omit<ContentOf<'hello'>, 'kind'>, items: readonly Uint8Array[]): void {
  elements(writer.number(1, round.nonce), 2, items).number(3, round.pull);
}

function identity(writer: WireWriter, peer: ContentOf<'identity' | 'connection'>): WireWriter {
  return writer.bytes(1, idBytes(peer.pkiId)).bytes(2, peer.identity);
}

function channelProperties(writer: WireWriter, { ledgerHeight, leftChannel, chaincodes }: ChannelProperties): void {
  writer.number(1, ledgerHeight).bool(2, leftChannel);
  messages(writer, 3, chaincodes, (one, { name, version }) => one.string(1, name).string(2, version));
}

function privateDataElement(writer: WireWriter, { digest, rwsets }: PrivateDataElement): void {
  messages(writer, 1, [digest], privateDataDigest);
  elements(writer, 2, rwsets);
}

function idBytes(pkiId: PkiId): Uint8Array {
  return Buffer.from(pkiId, 'hex');
}

function elements(writer: WireWriter, field: number, values: readonly Uint8Array[]): WireWriter {
  for (const value of values) {
    writer.element(field, value);
  }
  return writer;
}

function time(writer: WireWriter, field: number, { incarnation, sequence }: PeerTime): WireWriter {
  return writer.message(field, (one) => one.number(1, incarnation).number(2, sequence));
}

function block(writer: WireWriter, payload: BlockPayload): void {
  elements(writer.number(1, payload.number).bytes(2, payload.block), 3, payload.privateData);
}

function privateDataDigest(writer: WireWriter, digest: PrivateDataDigest): void {
  writer
    .string(1, digest.txId)
    .string(2, digest.namespace)
    .string(3, digest.collection)
    .number(4, digest.block)
    .number(5, digest.tx);
}

function privatePayload(writer: WireWriter, payload: PrivatePayload): void {
  writer
    .string(1, payload.collection)
    .string(2, payload.namespace)
    .string(3, payload.txId)
    .bytes(4, payload.rwset)
    .number(5, payload.endorsedAt)
    .element(6, payload.collectionConfigs);
}
