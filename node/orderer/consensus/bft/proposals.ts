import { common } from '@hyperledger/fabric-protos';
import { getOrMake } from '#base/getOrMake.ts';
import { newNonce } from '#fabric/client/envelope.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { bytesSize } from '#fabric/protos/blockEncoder.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { BlockView, MAX_BLOCK_TRANSACTIONS } from '#fabric/protos/blockView.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { StrictReader } from '#fabric/protos/strictReader.ts';
import { bytesField, wireFields } from '#fabric/protos/wireFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { emptySlots, lastConfigOf, wrapped } from '../../blockWriter.ts';
import {
  decodeProposalHeader,
  decodeProposalPayload,
  decodeSignatureMessage,
  encodeProposalPayload,
  encodeSignatureMessage,
  signedBytes,
} from './core/digests.ts';
import type { Decision, Proposal, Signature } from './core/messages.ts';

const { SIGNATURES, LAST_CONFIG } = common.BlockMetadataIndex;
const NOTHING = new Uint8Array(0);
/** Limits a proposal's metadata, because decoding takes many times its size. Without signatures it has about 100 bytes. */
const MAX_METADATA_BYTES = 64 * 1024;

/** Caches each proposal's block, so that it is decoded once for its verification, its signatures and its delivery. */
const blocks = new WeakMap<Proposal, BlockView>();

/**
 * @param metadata an encoded `ViewMetadata`
 * @param lastConfig the number of the last configuration block before this one
 */
export function proposalOfBlock(
  block: BlockView,
  metadata: Uint8Array,
  lastConfig: number,
  verificationSequence: number,
): Proposal {
  const proposed = block.withMetadata(proposedSlots(block, metadata, lastConfig));
  const proposal = { header: headerOf(block), payload: payloadOf(proposed), metadata, verificationSequence };
  blocks.set(proposal, proposed);
  return proposal;
}

/** The metadata of a block while it is proposed: what the consenters will sign, without signatures. */
export function proposedSlots(block: BlockView, metadata: Uint8Array, lastConfig: number): Uint8Array[] {
  const index = new WireWriter().number(1, isConfigBlock(block) ? block.number : lastConfig).finish();
  const slots = emptySlots();
  slots[SIGNATURES] = wrapped(new WireWriter().element(1, index).bytes(2, metadata).finish());
  slots[LAST_CONFIG] = wrapped(index);
  return slots;
}

/** The block without signatures. Nothing in it is verified. @throws ProtoError */
export function blockOfProposal(proposal: Proposal): BlockView {
  return getOrMake(blocks, proposal, () => {
    const payload = decodeProposalPayload(proposal.payload);
    if (payload.metadata.length > MAX_METADATA_BYTES) {
      throw new ProtoError('too_large', 'common.BlockMetadata', `more than ${MAX_METADATA_BYTES} bytes`);
    }
    const data = decodeList(payload.data, 'common.BlockData');
    const metadata = decodeList(payload.metadata, 'common.BlockMetadata');
    return BlockView.fromParts({ ...decodeProposalHeader(proposal.header), data, metadata });
  });
}

/** The `OrdererBlockMetadata` of a block, which its signatures cover. @throws ProtoError */
export function signedMetadataOf(block: BlockView): Uint8Array {
  return bytesField(wireFields(block.metadata[SIGNATURES] ?? NOTHING, 'common.Metadata (signatures)'), 1);
}

/**
 * The encoded `ViewMetadata` in an `OrdererBlockMetadata`. Unlike Raft's metadata it is not wrapped in a `common.Metadata`, so
 * `consenterMetadataOf` cannot read it.
 * @throws ProtoError
 */
export function viewMetadataIn(signedMetadata: Uint8Array): Uint8Array {
  return bytesField(wireFields(signedMetadata, 'common.OrdererBlockMetadata'), 2);
}

/** The consenter that an `IdentifierHeader` names; 0 for none. @throws ProtoError */
export function signerIn(identifierHeader: Uint8Array): number {
  return decodeMessage(common.IdentifierHeader, identifierHeader, 'common.IdentifierHeader').getIdentifier();
}

export async function signProposal(signer: Signer, id: number, proposal: Proposal): Promise<Signature> {
  const message = {
    identifierHeader: new WireWriter().number(1, id).bytes(2, newNonce()).finish(),
    blockHeader: proposal.header,
    ordererBlockMetadata: signedMetadataOf(blockOfProposal(proposal)),
  };
  return { signer: id, value: await signer.signInline(signedBytes(message)), msg: encodeSignatureMessage(message) };
}

/** The block as the ledger gets it. No signature covers the proposal's other metadata slots, so they are not copied. */
export function blockOfDecision({ proposal, signatures }: Decision): BlockView {
  const block = blockOfProposal(proposal);
  const slot = new WireWriter(1024).bytes(1, signedMetadataOf(block));
  for (const { value, msg } of signatures) {
    slot.message(2, (one) => one.bytes(2, value).bytes(3, decodeSignatureMessage(msg).identifierHeader));
  }
  const slots = proposedSlots(block, proposal.metadata, lastConfigOf(block));
  return block.withMetadata(slots.with(SIGNATURES, slot.finish()));
}

/**
 * A block of the ledger as a decision, byte for byte as Go's orderers encode it, because a view change compares them.
 * @param sequence the sequence of the configuration in force after the block
 * @throws ProtoError
 */
export function decisionOfBlock(block: BlockView, sequence: number): Decision {
  const blockHeader = headerOf(block);
  const ordererBlockMetadata = signedMetadataOf(block);
  const slots = block.metadata.map((slot, index) => (index === SIGNATURES ? wrapped(ordererBlockMetadata) : slot));
  const unsigned = block.withMetadata(slots);
  const isGenesis = block.number === 0;
  const proposal = {
    header: blockHeader,
    payload: payloadOf(unsigned),
    metadata: isGenesis ? NOTHING : viewMetadataIn(ordererBlockMetadata),
    verificationSequence: isConfigBlock(block) ? sequence - 1 : sequence,
  };
  blocks.set(proposal, unsigned);
  const slot = isGenesis ? NOTHING : (block.metadata[SIGNATURES] ?? NOTHING);
  const signatures = decodeMessage(common.Metadata, slot, 'common.Metadata (signatures)')
    .getSignaturesList()
    .map((one) => {
      const identifierHeader = one.getIdentifierHeader_asU8();
      const msg = encodeSignatureMessage({ identifierHeader, blockHeader, ordererBlockMetadata });
      return { signer: signerIn(identifierHeader), value: one.getSignature_asU8(), msg };
    });
  return { proposal, signatures };
}

export function headerOf({ number, previousHash, dataHash }: BlockView): Uint8Array {
  return blockHeaderBytes(number, previousHash, dataHash);
}

function payloadOf({ data, metadata }: BlockView): Uint8Array {
  return encodeProposalPayload({ data: encodeList(data), metadata: encodeList(metadata) });
}

function sizeOfList(items: readonly Uint8Array[]): number {
  return items.reduce((sum, item) => sum + 1 + bytesSize(item), 0);
}

function encodeList(items: readonly Uint8Array[]): Uint8Array {
  // Allow 20 extra bytes, because the writer reserves ten bytes for each number.
  const writer = new WireWriter(sizeOfList(items) + 20);
  for (const item of items) {
    writer.element(1, item);
  }
  return writer.finish();
}

/** Accepts only the encoding that `encodeList` produces. Otherwise the ledger's block would differ from the decided proposal. */
function decodeList(bytes: Uint8Array, what: string): readonly Uint8Array[] {
  const reader = new StrictReader(bytes, what);
  const items: Uint8Array[] = [];
  while (reader.nextField() && reader.getFieldNumber() === 1) {
    if (items.push(reader.readBytes()) > MAX_BLOCK_TRANSACTIONS) {
      throw new ProtoError('too_large', what, `more than ${MAX_BLOCK_TRANSACTIONS} entries`);
    }
  }
  if (sizeOfList(items) !== bytes.length) {
    throw new ProtoError('malformed', what, 'not encoded as a protobuf marshaller would encode it');
  }
  return items;
}
