import { CryptoError } from './cryptoError.ts';

/** node:crypto's name of the digest for signatures of a hash family. It has 256 bits for every key size (Fabric, `identity.getHashOpt`). */
export type SignatureDigest = 'sha256' | 'sha3-256';

/** Null for an unknown family. An MSP may specify one, but then all ECDSA signatures of its members are invalid. */
export function signatureDigest(family: string): SignatureDigest | null {
  return family === 'SHA2' ? 'sha256' : family === 'SHA3' ? 'sha3-256' : null;
}

const IDENTIFIER_DIGESTS: ReadonlyMap<string, string> = new Map([
  ['SHA256', 'sha256'],
  ['SHA384', 'sha384'],
  ['SHA3_256', 'sha3-256'],
  ['SHA3_384', 'sha3-384'],
]);

/**
 * node:crypto's name of the digest in `FabricCryptoConfig.identity_identifier_hash_function`.
 * @throws CryptoError `unsupported_hash`
 */
export function identifierDigest(name: string): string {
  const digest = IDENTIFIER_DIGESTS.get(name);
  if (digest === undefined) {
    throw new CryptoError('unsupported_hash', `unknown hash function ${name}`);
  }
  return digest;
}
