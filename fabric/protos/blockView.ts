import { createHash } from 'node:crypto';
import { common, orderer } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import { readViewMetadata, type ViewMetadata } from './bftProposer.ts';
import { type BlockParts, encodeBlock } from './blockEncoder.ts';
import { blockHeaderHash } from './blockHeader.ts';
import { NOT_VALIDATED, validationCodeName } from './enumNames.ts';
import { EnvelopeView } from './envelopeView.ts';
import { ProtoError } from './protoError.ts';
import { IdentityView } from './serializedIdentity.ts';
import { decodeMessage } from './decodeMessage.ts';

const { SIGNATURES, LAST_CONFIG, TRANSACTIONS_FILTER, ORDERER, COMMIT_HASH } = common.BlockMetadataIndex;

/** The maximum size of a block, which is more than any realistic gRPC limit of an orderer. */
export const MAX_BLOCK_BYTES = 128 * 1024 * 1024;
/** Limits transactions, because a block of the maximum size could hold sixty million tiny ones, whose views would not fit into memory. */
export const MAX_BLOCK_TRANSACTIONS = 100_000;

/** One orderer's signature over a block. */
export interface BlockSignatureView {
  /** Serialised identity (crash fault tolerant consensus), or null if the signature has a consenter ID. */
  readonly creator: Uint8Array | null;
  /** Consenter ID in the channel configuration (BFT consensus of v3), or null if the signature has an identity. */
  readonly consenterId: number | null;
  readonly signature: Uint8Array;
}

/**
 * A `common.Block`. Header and lists are decoded immediately, everything else on first access, and the results are cached. Share one view
 * between all readers of the block. Every getter throws ProtoError if its bytes are malformed.
 */
export class BlockView implements BlockParts {
  readonly number: number;
  /** Empty in block 0. */
  readonly previousHash: Uint8Array;
  readonly dataHash: Uint8Array;
  /** One per transaction, decoded on first access. */
  readonly envelopes: readonly EnvelopeView[];
  /** Serialised envelopes. */
  readonly data: readonly Uint8Array[];
  /** By BlockMetadataIndex. */
  readonly metadata: readonly Uint8Array[];
  #bytes: Uint8Array | undefined;
  #message: common.Block | undefined;
  #hash: Uint8Array | undefined;
  #computedDataHash: Uint8Array | undefined;
  #metadataSignatures: common.Metadata | undefined;
  #signatures: readonly BlockSignatureView[] | undefined;
  #ordererMetadata: common.OrdererBlockMetadata | null | undefined;

  private constructor(parts: BlockParts, envelopes?: readonly EnvelopeView[]) {
    if (!Number.isSafeInteger(parts.number)) {
      throw new ProtoError('out_of_range', 'common.BlockHeader', 'number exceeds 2^53');
    }
    if (parts.data.length > MAX_BLOCK_TRANSACTIONS) {
      throw new ProtoError('too_large', 'common.BlockData', `more than ${MAX_BLOCK_TRANSACTIONS} transactions`);
    }
    this.number = parts.number;
    this.previousHash = parts.previousHash;
    this.dataHash = parts.dataHash;
    this.data = parts.data;
    this.metadata = parts.metadata;
    this.envelopes = envelopes ?? this.data.map((data) => EnvelopeView.fromBytes(data));
  }

  /** @throws ProtoError if the bytes are not a block, or for more than `maxBytes` (128 MiB) or 100,000 transactions. */
  static fromBytes(bytes: Uint8Array, options: { readonly maxBytes?: number } = {}): BlockView {
    const max = options.maxBytes ?? MAX_BLOCK_BYTES;
    if (bytes.length > max) {
      throw new ProtoError('too_large', 'common.Block', `${bytes.length} bytes, more than the maximum of ${max}`);
    }
    // With a Buffer as input, each part would also be a Buffer, which costs more than a plain view.
    const plain =
      bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const message = decodeMessage(common.Block, plain, 'common.Block');
    const header = message.getHeader();
    if (header === undefined) {
      throw new ProtoError('missing', 'common.Block', 'no header');
    }
    const view = new BlockView({
      number: header.getNumber(),
      previousHash: header.getPreviousHash_asU8(),
      dataHash: header.getDataHash_asU8(),
      data: message.getData()?.getDataList_asU8() ?? [],
      metadata: message.getMetadata()?.getMetadataList_asU8() ?? [],
    });
    view.#bytes = plain;
    view.#message = message;
    return view;
  }

  /**
   * @param envelopes existing views of `parts.data` in the same order, which keep what they have decoded
   * @throws ProtoError for a block number above 2^53 or more than 100,000 transactions.
   */
  static fromParts(parts: BlockParts, envelopes?: readonly EnvelopeView[]): BlockView {
    return new BlockView(parts, envelopes);
  }

  /** Creates a block with these transactions and without metadata. Computes the data hash. */
  static create(parts: Pick<BlockParts, 'number' | 'previousHash'>, envelopes: readonly EnvelopeView[]): BlockView {
    const data = envelopes.map(({ bytes }) => bytes);
    const dataHash = hashOfAll(data);
    const view = new BlockView({ ...parts, dataHash, data, metadata: [] }, envelopes);
    view.#computedDataHash = dataHash;
    return view;
  }

  /** The same block with other metadata, as a peer stores it after validation. Shares everything that is already decoded. */
  withMetadata(metadata: readonly Uint8Array[]): BlockView {
    const { number, previousHash, dataHash, data } = this;
    const view = new BlockView({ number, previousHash, dataHash, data, metadata }, this.envelopes);
    view.#hash = this.#hash;
    view.#computedDataHash = this.#computedDataHash;
    return view;
  }

  /** Serialised `common.Block`: the original bytes, or the same encoding as Go's. */
  get bytes(): Uint8Array {
    this.#bytes ??= encodeBlock(this);
    return this.#bytes;
  }

  get message(): common.Block {
    this.#message ??= decodeMessage(common.Block, this.bytes, 'common.Block');
    return this.#message;
  }

  /** SHA-256 of the header. It identifies the block and is the `previousHash` of the next one. */
  get hash(): Uint8Array {
    this.#hash ??= blockHeaderHash(this.number, this.previousHash, this.dataHash);
    return this.#hash;
  }

  /** SHA-256 of all concatenated envelopes. */
  get computedDataHash(): Uint8Array {
    this.#computedDataHash ??= hashOfAll(this.data);
    return this.#computedDataHash;
  }

  /** Whether the data matches the data hash in the header. */
  get dataHashMatches(): boolean {
    return Buffer.compare(this.computedDataHash, this.dataHash) === 0;
  }

  /** Channel ID of the first envelope that has one, or null if none has. */
  get channel(): string | null {
    for (const envelope of this.envelopes) {
      const channel = catching(ProtoError, () => envelope.channelHeader.channel, '');
      if (channel !== '') {
        return channel;
      }
    }
    return null;
  }

  /** One validation code (byte) per transaction, from the peer that stored this copy. Empty in an orderer's copy. */
  get transactionsFilter(): Uint8Array {
    return this.#metadataAt(TRANSACTIONS_FILTER);
  }

  /** TxValidationCode of transaction `index`, or null if this copy has no validation codes. */
  validationCode(index: number): number | null {
    const code = this.transactionsFilter[index];
    return code === undefined || code === NOT_VALIDATED ? null : code;
  }

  /** Name of the validation code, or null if this copy has no validation codes. */
  validationCodeName(index: number): string | null {
    const code = this.validationCode(index);
    return code === null ? null : validationCodeName(code);
  }

  /** The peer's commit hash, which covers the codes and writes of all blocks up to this one. Null in an orderer's copy and in block 0. */
  get commitHash(): Uint8Array | null {
    const bytes = this.#metadataAt(COMMIT_HASH);
    if (bytes.length === 0) {
      return null;
    }
    const value = decodeMessage(common.Metadata, bytes, 'common.Metadata (commit hash)').getValue_asU8();
    return value.length === 0 ? null : value;
  }

  get signatures(): readonly BlockSignatureView[] {
    this.#signatures ??= this.#readSignatures();
    return this.#signatures;
  }

  #readSignatures(): readonly BlockSignatureView[] {
    return this.#signaturesMetadata.getSignaturesList().map((one) => {
      const header = one.getSignatureHeader_asU8();
      const signature = one.getSignature_asU8();
      if (header.length === 0 && one.getIdentifierHeader_asU8().length > 0) {
        const identifier = decodeMessage(
          common.IdentifierHeader,
          one.getIdentifierHeader_asU8(),
          'common.IdentifierHeader',
        );
        return { creator: null, consenterId: identifier.getIdentifier(), signature };
      }
      const creator = decodeMessage(common.SignatureHeader, header, 'common.SignatureHeader').getCreator_asU8();
      return { creator, consenterId: null, signature };
    });
  }

  /** The signers, for signatures that contain an identity. */
  get signers(): readonly IdentityView[] {
    return this.signatures.flatMap(({ creator }) =>
      creator === null || creator.length === 0 ? [] : [IdentityView.fromBytes(creator)],
    );
  }

  /** Number of the last configuration block, or null if no orderer recorded it. */
  get lastConfig(): number | null {
    const fromOrderer = this.#ordererBlockMetadata?.getLastConfig();
    if (fromOrderer !== undefined) {
      return fromOrderer.getIndex();
    }
    // Fabric releases before 1.4.1 stored it in a separate metadata entry.
    const bytes = this.#metadataAt(LAST_CONFIG);
    if (bytes.length === 0) {
      return null;
    }
    const value = decodeMessage(common.Metadata, bytes, 'common.Metadata (last config)').getValue_asU8();
    return decodeMessage(common.LastConfig, value, 'common.LastConfig').getIndex();
  }

  /** Raft: node IDs in the order of the consenters in the configuration. Empty if the block does not contain them. */
  get consenterIds(): readonly number[] {
    let bytes = this.#ordererBlockMetadata?.getConsenterMetadata_asU8() ?? this.#metadataAt(ORDERER);
    if (bytes.length === 0) {
      return [];
    }
    bytes = decodeMessage(common.Metadata, bytes, 'common.Metadata (consenter)').getValue_asU8();
    return decodeMessage(orderer.etcdraft.BlockMetadata, bytes, 'etcdraft.BlockMetadata').getConsenterIdsList();
  }

  /** BFT: the view in which the block was proposed. Null if the block does not contain it. */
  get viewMetadata(): ViewMetadata | null {
    const bytes = this.#ordererBlockMetadata?.getConsenterMetadata_asU8();
    return bytes === undefined || bytes.length === 0 ? null : readViewMetadata(bytes);
  }

  get #signaturesMetadata(): common.Metadata {
    this.#metadataSignatures ??= decodeMessage(
      common.Metadata,
      this.#metadataAt(SIGNATURES),
      'common.Metadata (signatures)',
    );
    return this.#metadataSignatures;
  }

  get #ordererBlockMetadata(): common.OrdererBlockMetadata | null {
    if (this.#ordererMetadata === undefined) {
      const value = this.#signaturesMetadata.getValue_asU8();
      this.#ordererMetadata =
        value.length === 0 ? null : decodeMessage(common.OrdererBlockMetadata, value, 'common.OrdererBlockMetadata');
    }
    return this.#ordererMetadata;
  }

  #metadataAt(index: number): Uint8Array {
    return this.metadata[index] ?? EMPTY;
  }
}

/** SHA-256 of concatenated parts. */
function hashOfAll(parts: readonly Uint8Array[]): Uint8Array {
  const digest = createHash('sha256');
  for (const part of parts) {
    digest.update(part);
  }
  return digest.digest();
}

const EMPTY = new Uint8Array(0);
