import { randomBytes } from 'node:crypto';
import type { Signer } from '#fabric/crypto/sign.ts';
import { g1Bytes, hashToScalar } from '#fabric/idemix/encoding.ts';
import { readIssuerKey } from '#fabric/idemix/issuerKey.ts';
import { bytesOf, GROUP_ORDER } from '#fabric/idemix/parameters.ts';
import { field, join, withValue } from './changes.ts';
import { MATERIAL, serialized } from './material.ts';

const { hSk, hash } = readIssuerKey(MATERIAL.issuerKey);
export const randomScalar = (): bigint => hashToScalar(randomBytes(32));

/**
 * Signs with a recorded proof under a pseudonym of its own. Fabric accepts that, because it does not compare the two pseudonyms. Tests
 * therefore need neither Go nor a credential's secrets.
 * @param secret the same secret gives the same pseudonym
 */
export function borrowedSigner(idBytes = MATERIAL.member.idBytes, secret = randomScalar()): Signer {
  const nym = g1Bytes(hSk.multiplyUnsafe(secret));
  const withX = withValue(idBytes, '1', () => nym.subarray(1, 33));
  return signerOf(serialized(withValue(withX, '2', () => nym.subarray(33))), async (message) => {
    const [blinding, nonce] = [randomScalar(), bytesOf(randomScalar())];
    const digest = hashToScalar(Buffer.from('sign'), g1Bytes(hSk.multiplyUnsafe(blinding)), nym, hash, message);
    const challenge = hashToScalar(bytesOf(digest), nonce);
    const answer = (blinding + challenge * secret) % GROUP_ORDER;
    return join(field(1, bytesOf(challenge)), field(2, bytesOf(answer)), field(3, bytesOf(0n)), field(4, nonce));
  });
}

/** Clients need only these two members of a signer. */
export function signerOf(identity: Uint8Array, sign: (message: Uint8Array) => Promise<Uint8Array>): Signer {
  return { identity, sign } as Signer;
}
