import { createHash, getHashes } from 'node:crypto';
import { common } from '@hyperledger/fabric-protos';
import { memoised } from '#base/memoised.ts';
import { blockHeaderBytes, blockHeaderHash } from './blockHeader.ts';
import type { BlockView } from './blockView.ts';
import { decodeMessage } from './decodeMessage.ts';
import type { EnvelopeView } from './envelopeView.ts';
import { ProtoError } from './protoError.ts';

/**
 * How a chain hashes its blocks:
 * - `fabric`: with SHA-256;
 * - `sm3`: with SM3 for data, headers, transaction IDs and PKI-IDs, as builds with Chinese national cryptography do;
 * - `fabric_x`: with SHA-256, but each transaction after its length (fabric-x-common, `ComputeBlockDataHash`).
 *
 * Only programs that read chains use it. Peers and orderers use the hashes of `BlockView`, which are always Fabric's. Anybody can hash
 * a forged block in another dialect, so a reader must require one dialect for all blocks of a channel.
 */
export type Dialect = 'fabric' | 'sm3' | 'fabric_x';

export type BlockHeader = Pick<BlockView, 'number' | 'previousHash' | 'dataHash'>;

export const SM3_NOT_CHECKED =
  'hashed with SM3, as in builds of Fabric with Chinese national cryptography. FTL does not check their signatures, so compare the last block hash with that of a peer that you trust';
export const FABRIC_X_REFUSED =
  'Fabric-X, which has other transactions and status codes. FTL supports Hyperledger Fabric 2.2 to 3.x';

/** Some distributions build OpenSSL without SM3. */
const HAS_SM3 = getHashes().includes('sm3');

/** The dialect in which the transactions match the data hash in the header; null if they match in none. */
export function dialectOf(block: BlockView): Dialect | null {
  return block.dataHashMatches ? 'fabric' : foreignDialectOf(block);
}

const foreignDialectOf = memoised(({ data, dataHash }: BlockView): Dialect | null => {
  if (HAS_SM3 && digest('sm3', data).equals(dataHash)) {
    return 'sm3';
  }
  return digest('sha256', data.flatMap(withLength)).equals(dataHash) ? 'fabric_x' : null;
});

/** Like `dialectOf`, but also for a block that is damaged, reduced or restored from JSON, whose data hash does not match. */
export function likelyDialectOf(block: BlockView): Dialect {
  return dialectOf(block) ?? (HAS_SM3 && block.envelopes.some(usesSm3) ? 'sm3' : 'fabric');
}

function usesSm3(envelope: EnvelopeView): boolean {
  try {
    const { txId, typeName } = envelope.channelHeader;
    const named = typeName === 'CONFIG' ? envelope.config.root.values.get('HashingAlgorithm') : undefined;
    const algorithm = named && decodeMessage(common.HashingAlgorithm, named, 'common.HashingAlgorithm').getName();
    return algorithm?.endsWith('SM3') === true || txId === txIdIn('sm3', envelope);
  } catch (error) {
    if (error instanceof ProtoError) {
      return false;
    }
    throw error;
  }
}

/** The header hash, which the next block contains as its previous hash. */
export function headerHashIn(dialect: Dialect, { number, previousHash, dataHash }: BlockHeader): Uint8Array {
  return dialect === 'sm3'
    ? digest('sm3', [blockHeaderBytes(number, previousHash, dataHash)])
    : blockHeaderHash(number, previousHash, dataHash);
}

/** Whether the header has this hash (hex) in any dialect. It does not depend on the transactions, which may be damaged or absent. */
export function hasHeaderHash(header: BlockHeader, hash: string): boolean {
  return hashingDialects().some((dialect) => Buffer.from(hash, 'hex').equals(headerHashIn(dialect, header)));
}

/** Returns one dialect for each available hash function. */
export const hashingDialects = (): readonly Dialect[] => (HAS_SM3 ? ['fabric', 'sm3'] : ['fabric']);

/**
 * Computes the transaction ID from nonce and creator.
 * @throws ProtoError
 */
export function txIdIn(dialect: Dialect, { signatureHeader: { nonce, creator } }: EnvelopeView): string {
  return digest(algorithmOf(dialect), [nonce, creator]).toString('hex');
}

/** The ID of a peer in gossip. */
export function pkiIdIn(dialect: Dialect, mspId: string, certificate: Uint8Array): string {
  return digest(algorithmOf(dialect), [Buffer.from(mspId), certificate]).toString('hex');
}

const algorithmOf = (dialect: Dialect) => (dialect === 'sm3' ? 'sm3' : 'sha256');

function withLength(envelope: Uint8Array): Uint8Array[] {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(envelope.length);
  return [length, envelope];
}

function digest(algorithm: 'sha256' | 'sm3', parts: readonly Uint8Array[]): Buffer {
  return parts.reduce((hash, part) => hash.update(part), createHash(algorithm)).digest();
}
