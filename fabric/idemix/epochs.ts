import { createPublicKey, hash, verify } from 'node:crypto';
import { BoundedMap } from '#base/boundedMap.ts';
import { DerReader } from '#fabric/crypto/der.ts';
import { encodeEcdsaSignature, readEcdsaSignature } from '#fabric/crypto/ecdsaSignature.ts';
import { CANONICAL } from './encoding.ts';
import { type CREDENTIAL_PROOF, NO_REVOCATION, REVOCATION_INFORMATION } from './messages.ts';
import { encode, type Message } from './schemaMessage.ts';

/** The parts of an MSP that say which epochs count. */
export interface RevocationAuthority {
  /** An ECDSA key as DER. */
  readonly revocationKey: Uint8Array;
  /** 0 admits every epoch that the authority has signed. */
  readonly epoch: bigint;
}

/** All members present the same few epochs, and checking an epoch's key costs half as much as a proof. */
const signedEpochs = new BoundedMap<string, true>(100);

/** Why the epoch of a proof does not count; null if it does. Fabric checks it from 3.1.6 on. @throws ProtoError */
export function epochProblem(
  { revocationKey, epoch: wanted }: RevocationAuthority,
  { epoch, epochKey, epochSignature }: Message<typeof CREDENTIAL_PROOF>,
): string | null {
  if (epoch < 0n) {
    return `the credential has the negative epoch ${epoch}`;
  }
  if (wanted !== 0n && epoch !== wanted) {
    return `the credential is of epoch ${epoch}, but the MSP requires epoch ${wanted}`;
  }
  const signed = encode(REVOCATION_INFORMATION, { epoch, epochKey, algorithm: NO_REVOCATION });
  const name = [revocationKey, signed, epochSignature].map((part) => hash('sha256', part, 'base64')).join();
  if (!signedEpochs.has(name)) {
    if (!isSigned(revocationKey, signed, epochSignature)) {
      return `the revocation authority has not signed epoch ${epoch} of the credential`;
    }
    CANONICAL.g2(epochKey, 'the key of the epoch');
    signedEpochs.set(name, true);
  }
  return null;
}

/** Unlike Fabric's other signatures, this one may have a high S, and no bytes may follow it. */
function isSigned(publicKey: Uint8Array, message: Uint8Array, bytes: Uint8Array): boolean {
  const signature = readEcdsaSignature(bytes);
  if (signature === null || new DerReader(bytes).next().raw.length !== bytes.length) {
    return false;
  }
  const key = createPublicKey({ key: Buffer.from(publicKey), format: 'der', type: 'spki' });
  return verify('sha256', message, key, encodeEcdsaSignature(signature));
}
