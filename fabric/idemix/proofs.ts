import { G1, type G1Point, isPairingEqual } from './curve.ts';
import { g1Bytes, hashToScalar, isChallenge, readG1, readG2, readScalar, reasonOf } from './encoding.ts';
import type { IssuerKey } from './issuerKey.ts';
import { CREDENTIAL_PROOF, NO_REVOCATION, NYM_SIGNATURE } from './messages.ts';
import { commitment } from './multiplication.ts';
import { bytesOf, NUMBER_BYTES } from './parameters.ts';
import { decode, type Message } from './schemaMessage.ts';

/**
 * The two zero-knowledge proofs of a member (eprint 2016/663, section 4.5). The grouping of the terms in each commitment is Go's, and must
 * stay: see `multiplication.ts`.
 */

const LABEL = Buffer.from('sign');
/** Unit and role are disclosed. Enrollment ID and revocation handle are hidden. */
const DISCLOSURE = Uint8Array.of(1, 1, 0, 0);

/** An identity's claim that the issuer certified this unit and role. */
export interface CredentialClaim {
  readonly proof: Uint8Array;
  readonly unit: string;
  /** One of `ROLE_ATTRIBUTE`. */
  readonly role: number;
}

export interface NymSignature {
  /** Both coordinates of the pseudonym. */
  readonly nym: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

/**
 * Why the proof of a credential is invalid; null if it is valid. Like Go, this ignores the epoch and the revocation authority's signature,
 * and does not compare the proof's pseudonym with the identity's.
 */
export function credentialProblem(key: IssuerKey, { proof: bytes, unit, role }: CredentialClaim): string | null {
  return reasonOf(() => {
    const what = 'the proof of the credential';
    const proof = decode(CREDENTIAL_PROOF, bytes, what);
    const [aPrime, aBar] = [readG1(proof.aPrime, what), readG1(proof.aBar, what)];
    const [bPrime, nym] = [readG1(proof.bPrime, what), readG1(proof.nym, what)];
    readG2(proof.epochKey, what);
    if (proof.nonRevocation?.algorithm !== NO_REVOCATION) {
      return `${what} has no known revocation algorithm`;
    }
    if (proof.sAttrs.length !== 2 || aPrime.is0()) {
      return `${what} is incomplete`;
    }
    const { hSk, hRand } = key;
    const [hUnit, hRole, hId, hHandle] = key.hAttrs as readonly [G1Point, G1Point, G1Point, G1Point];
    const [sId, sHandle] = proof.sAttrs.map(readScalar) as [bigint, bigint];
    const c = readScalar(proof.proofC);
    const ofSignature = commitment((by) =>
      by.sum(aPrime, readScalar(proof.sE), hRand, readScalar(proof.sR2)).subtract(by.times(aBar.subtract(bPrime), c)),
    );
    const ofAttributes = commitment((by) => {
      const disclosed = G1.BASE.add(by.times(hUnit, hashToScalar(Buffer.from(unit)))).add(
        by.times(hRole, BigInt(role)),
      );
      return by
        .times(hRand, readScalar(proof.sSPrime))
        .add(by.sum(bPrime, readScalar(proof.sR3), hSk, readScalar(proof.sSk)))
        .add(by.sum(hId, sId, hHandle, sHandle))
        .add(by.times(disclosed, c));
    });
    const points = [ofSignature, ofAttributes, nymCommitment(key, nym, proof), aPrime, aBar, bPrime, nym];
    // The pairing comes last, because it costs the most.
    return answers(proof, key, points, DISCLOSURE) && isPairingEqual(aPrime, key.w, aBar) ? null : `${what} is invalid`;
  });
}

/** Why a signature does not prove knowledge of the pseudonym's secrets; null if it does. */
export function signatureProblem(
  key: IssuerKey,
  { nym: coordinates, message, signature }: NymSignature,
): string | null {
  return reasonOf(() => {
    const proof = decode(NYM_SIGNATURE, signature, 'the signature');
    const nym = readG1(
      { x: coordinates.subarray(0, NUMBER_BYTES), y: coordinates.subarray(NUMBER_BYTES) },
      'pseudonym',
    );
    return answers(proof, key, [nymCommitment(key, nym, proof), nym], message) ? null : 'the signature is invalid';
  });
}

type NymProof = Message<typeof NYM_SIGNATURE>;

function nymCommitment({ hSk, hRand }: IssuerKey, nym: G1Point, { proofC, sSk, sRNym }: NymProof): G1Point {
  return commitment((by) =>
    by.sum(hSk, readScalar(sSk), hRand, readScalar(sRNym)).subtract(by.times(nym, readScalar(proofC))),
  );
}

/** Whether the proof's challenge is the Fiat-Shamir hash of these values. */
function answers({ proofC, nonce }: NymProof, key: IssuerKey, points: readonly G1Point[], data: Uint8Array): boolean {
  const digest = hashToScalar(LABEL, ...points.map(g1Bytes), key.hash, data);
  return isChallenge(proofC, hashToScalar(bytesOf(digest), bytesOf(readScalar(nonce))));
}
