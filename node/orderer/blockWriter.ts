import { common } from '@hyperledger/fabric-protos';
import { encodeSignatureHeader } from '#fabric/client/envelope.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';

const { SIGNATURES, LAST_CONFIG } = common.BlockMetadataIndex;
/** Number of metadata slots in every Fabric block. An orderer fills two of them, and the others stay empty. */
const METADATA_SLOTS = Object.keys(common.BlockMetadataIndex).length;
const NOTHING = new Uint8Array(0);

/** Creates and signs a chain's next blocks (Fabric, `multichannel.BlockWriter`). */
export class BlockWriter {
  readonly #signer: Signer;
  #number = 0;
  #hash: Uint8Array = NOTHING;
  #lastConfig = 0;

  /**
   * @param tip the chain's last block
   * @throws OrdererError `corrupt` for a block that does not name its last configuration block
   */
  constructor(tip: BlockView, signer: Signer) {
    this.#signer = signer;
    this.reset(tip);
  }

  /** Continues after the chain's last block, discarding any blocks created since. @throws as the constructor */
  reset(tip: BlockView): void {
    this.#number = tip.number;
    this.#hash = tip.hash;
    this.#lastConfig = lastConfigOf(tip);
  }

  /** Continues after a block that was written, unless later blocks have already been created. */
  appended(block: BlockView): void {
    if (block.number >= this.#number) {
      this.#number = block.number;
      this.#hash = block.hash;
    }
  }

  /**
   * Creates the next block. The block created after it will link to it. Its metadata slots are empty, but present, because Go's orderers
   * fill the slots of a proposed block in place.
   */
  create(envelopes: readonly EnvelopeView[]): BlockView {
    const block = BlockView.create({ number: this.#number + 1, previousHash: this.#hash }, envelopes);
    this.#number = block.number;
    this.#hash = block.hash;
    return block.withMetadata(emptySlots());
  }

  /**
   * Adds the orderer's metadata to a block: its signature over the header and the orderer metadata (last configuration, consenter
   * metadata), and a second copy of the last configuration where older readers look for it. A block that its consenters have signed
   * already keeps its signatures.
   * @param isConfig whether the block contains a configuration, which then is the last one
   */
  async finish(block: BlockView, consenterMetadata: Uint8Array, isConfig: boolean): Promise<BlockView> {
    if (isConfig) {
      this.#lastConfig = block.number;
    }
    const lastConfig = new WireWriter().number(1, this.#lastConfig).finish();
    const metadata = emptySlots();
    metadata[LAST_CONFIG] = wrapped(lastConfig);
    const signatures = block.metadata[SIGNATURES] ?? NOTHING;
    metadata[SIGNATURES] =
      signatures.length > 0 ? signatures : await this.#signatures(block, lastConfig, consenterMetadata);
    return block.withMetadata(metadata);
  }

  /** A `common.Metadata` whose value is an `OrdererBlockMetadata`, with this orderer's signature. */
  async #signatures(block: BlockView, lastConfig: Uint8Array, consenterMetadata: Uint8Array): Promise<Uint8Array> {
    const header = encodeSignatureHeader(this.#signer.identity);
    const value = new WireWriter().element(1, lastConfig).bytes(2, wrapped(consenterMetadata)).finish();
    const signed = Buffer.concat([value, header, blockHeaderBytes(block.number, block.previousHash, block.dataHash)]);
    const signature = new WireWriter().bytes(1, header).bytes(2, await this.#signer.sign(signed));
    return new WireWriter().bytes(1, value).element(2, signature.finish()).finish();
  }
}

/**
 * Number of the configuration block in force after a block.
 * @throws OrdererError `corrupt`
 */
export function lastConfigOf(block: BlockView): number {
  if (block.number === 0) {
    return 0;
  }
  try {
    const number = block.lastConfig;
    if (number !== null) {
      return number;
    }
  } catch (cause) {
    if (!(cause instanceof ProtoError)) {
      throw cause;
    }
    throw new OrdererError('corrupt', `cannot decode the metadata of block ${block.number}: ${cause.message}`, {
      cause,
    });
  }
  throw new OrdererError('corrupt', `block ${block.number} does not reference the last configuration block`);
}

/**
 * The metadata of Raft or Kafka in a block; empty if the consenter wrote none, as in a genesis block. BFT does not wrap its metadata, which
 * `BlockView.viewMetadata` reads.
 * @throws ProtoError
 */
export function consenterMetadataOf(block: BlockView): Uint8Array {
  const bytes = block.metadata[SIGNATURES] ?? NOTHING;
  const value = decodeMessage(common.Metadata, bytes, 'common.Metadata (signatures)').getValue_asU8();
  if (value.length === 0) {
    return NOTHING;
  }
  const ofOrderer = decodeMessage(common.OrdererBlockMetadata, value, 'common.OrdererBlockMetadata');
  const inner = ofOrderer.getConsenterMetadata_asU8();
  return decodeMessage(common.Metadata, inner, 'common.Metadata (consenter)').getValue_asU8();
}

export function emptySlots(): Uint8Array[] {
  return Array.from({ length: METADATA_SLOTS }, () => NOTHING);
}

/** A `common.Metadata` without signatures. */
export function wrapped(value: Uint8Array): Uint8Array {
  return new WireWriter().bytes(1, value).finish();
}
