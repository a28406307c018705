import { hash } from 'node:crypto';
import { encodeBlockField } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/**
 * The service of a committer for its endorsers. Each call starts with the signed envelope of a Deliver request.
 *
 * ```proto
 * service Committer {
 *   rpc Blocks(stream common.Envelope) returns (stream BlockResponse);
 *   // After the envelope, each empty message asks again.
 *   rpc Height(stream common.Envelope) returns (stream HeightResponse);
 * }
 * message BlockResponse {
 *   common.Status status = 1;  // alone, and last
 *   common.Block block = 2;    // with the committer's codes and commit hash
 *   bytes signature = 16;
 *   repeated gossip.PvtDataPayload private_data = 17;
 * }
 * message HeightResponse {
 *   uint64 height = 1;
 *   bytes signature = 2;       // in the first response
 * }
 * ```
 */
export const COMMITTER_SERVICE = 'ftl.Committer';
export const BLOCKS_PATH = `/${COMMITTER_SERVICE}/Blocks`;
export const HEIGHT_PATH = `/${COMMITTER_SERVICE}/Height`;

export interface SignedBlock {
  readonly block: BlockView;
  readonly signature: Uint8Array;
  /** Not signed, because the block has its hashes. */
  readonly privateData: readonly Uint8Array[];
}

export interface HeightResponse {
  readonly height: number;
  readonly signature: Uint8Array;
}

/** What the committer signs for a block. The path separates it from all other data that a peer signs. @throws ProtoError */
export function signedResultBytes(channelId: string, block: BlockView): Uint8Array {
  return new WireWriter()
    .string(1, BLOCKS_PATH)
    .string(2, channelId)
    .bytes(3, block.hash)
    .bytes(4, block.transactionsFilter)
    .element(5, block.commitHash)
    .finish();
}

/** What the committer signs to prove that it answers this call. @param request the envelope, which has channel and nonce */
export function greetingBytes(request: Uint8Array): Uint8Array {
  return new WireWriter()
    .string(1, HEIGHT_PATH)
    .bytes(2, hash('sha256', request, 'buffer'))
    .finish();
}

export function encodeSignedBlock({ block, signature, privateData }: SignedBlock): Uint8Array {
  const writer = new WireWriter().bytes(16, signature);
  for (const payload of privateData) {
    writer.element(17, payload);
  }
  return encodeBlockField(2, block, writer.finish());
}

/** @returns a block, or the `common.Status` that ends the call @throws ProtoError */
export function readBlockResponse(bytes: Uint8Array): SignedBlock | number {
  const known = { 1: WIRE.varint, 2: WIRE.bytes, 16: WIRE.bytes, 17: WIRE.bytes };
  const fields = new FieldSet(bytes, 'ftl.BlockResponse', known);
  const block = fields.bytes(2);
  return block.length === 0
    ? fields.number(1)
    : { block: BlockView.fromBytes(block), signature: fields.bytes(16), privateData: fields.list(17) };
}

export function encodeHeightResponse({ height, signature }: HeightResponse): Uint8Array {
  return new WireWriter(128).number(1, height).bytes(2, signature).finish();
}

/** @throws ProtoError */
export function readHeightResponse(bytes: Uint8Array): HeightResponse {
  const fields = new FieldSet(bytes, 'ftl.HeightResponse', { 1: WIRE.varint, 2: WIRE.bytes });
  return { height: fields.number(1), signature: fields.bytes(2) };
}
