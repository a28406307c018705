/** The ASN.1 structures that SmartBFT's consenters hash and sign. Every byte must equal Go's. */
import { createHash, type Hash } from 'node:crypto';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { DER, DerReader } from '#fabric/crypto/der.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { derInteger, derParts } from '#fabric/protos/derEncode.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { Proposal, Signature } from './messages.ts';

/** `Proposal.header`. */
export interface ProposalHeader {
  readonly number: number;
  readonly previousHash: Uint8Array;
  readonly dataHash: Uint8Array;
}

/** `Proposal.payload`. */
export interface ProposalPayload {
  /** A serialised `common.BlockData`. */
  readonly data: Uint8Array;
  /** A serialised `common.BlockMetadata`, without signatures. */
  readonly metadata: Uint8Array;
}

/** `Signature.msg`. */
export interface SignatureMessage {
  /** A serialised `common.IdentifierHeader`. */
  readonly identifierHeader: Uint8Array;
  /** The same as `Proposal.header`. */
  readonly blockHeader: Uint8Array;
  /** A serialised `common.OrdererBlockMetadata`. */
  readonly ordererBlockMetadata: Uint8Array;
}

/** The digest by which prepares and commits refer to a proposal, in hexadecimal. */
export function proposalDigest({ payload, header, metadata, verificationSequence }: Proposal): string {
  const fields = [...octetStrings(payload, header, metadata), derInteger(BigInt(verificationSequence))];
  return hashOf(sequence(fields)).digest('hex');
}

/** `ViewMetadata.prevCommitSignatureDigest`, which depends on the order. Empty for no signatures. */
export function commitSignaturesDigest(signatures: readonly Signature[]): Uint8Array {
  if (signatures.length === 0) {
    return new Uint8Array(0);
  }
  const entries = signatures.flatMap(({ signer, value, msg }) =>
    sequence([derInteger(BigInt(signer)), ...octetStrings(value, msg)]),
  );
  return new Uint8Array(hashOf(sequence(sequence(entries))).digest());
}

/** The inverse of `blockHeaderBytes`. No other encoding is accepted, because no block would have that hash. @throws ProtoError */
export function decodeProposalHeader(encoded: Uint8Array): ProposalHeader {
  return readSequence(encoded, 'proposal header', (reader) => {
    const number = reader.integer().reduce((value, octet) => value * 256 + octet, 0);
    const [previousHash, dataHash] = [octets(reader), octets(reader)];
    if (
      !Number.isSafeInteger(number) ||
      Buffer.compare(blockHeaderBytes(number, previousHash, dataHash), encoded) !== 0
    ) {
      throw new ProtoError('malformed', 'proposal header', 'it is not the encoding of a block header');
    }
    return { number, previousHash, dataHash };
  });
}

export function encodeProposalPayload({ data, metadata }: ProposalPayload): Uint8Array {
  return joined(sequence(octetStrings(data, metadata)));
}

/** @returns views of the input @throws ProtoError */
export function decodeProposalPayload(encoded: Uint8Array): ProposalPayload {
  return readSequence(encoded, 'proposal payload', (reader) => ({ data: octets(reader), metadata: octets(reader) }));
}

export function encodeSignatureMessage(message: SignatureMessage): Uint8Array {
  return joined(sequence(octetStrings(message.identifierHeader, message.blockHeader, message.ordererBlockMetadata)));
}

/** @returns views of the input @throws ProtoError */
export function decodeSignatureMessage(encoded: Uint8Array): SignatureMessage {
  return readSequence(encoded, 'signature message', (reader) => ({
    identifierHeader: octets(reader),
    blockHeader: octets(reader),
    ordererBlockMetadata: octets(reader),
  }));
}

/** The bytes that `Signature.value` signs, which peers also verify in a block. */
export function signedBytes({ identifierHeader, blockHeader, ordererBlockMetadata }: SignatureMessage): Uint8Array {
  return joined([ordererBlockMetadata, identifierHeader, blockHeader]);
}

function sequence(parts: readonly Uint8Array[]): Uint8Array[] {
  return derParts(DER.sequence, parts);
}

function octetStrings(...values: readonly Uint8Array[]): Uint8Array[] {
  return values.flatMap((value) => derParts(DER.octetString, [value]));
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const { buffer, byteOffset, length } = Buffer.concat(parts);
  return new Uint8Array(buffer, byteOffset, length);
}

/** Does not join the parts, because one is a whole block. */
function hashOf(parts: readonly Uint8Array[]): Hash {
  return parts.reduce((hash, part) => hash.update(part), createHash('sha256'));
}

function octets(reader: DerReader): Uint8Array {
  return reader.expect(DER.octetString).content;
}

/** Like Go, it ignores what follows the known fields. An honest Go leader may forward a signature that a faulty node has padded. */
function readSequence<T>(encoded: Uint8Array, what: string, read: (reader: DerReader) => T): T {
  try {
    return read(new DerReader(encoded).sequence());
  } catch (cause) {
    throw cause instanceof CryptoError ? new ProtoError('malformed', what, cause.message, { cause }) : cause;
  }
}
