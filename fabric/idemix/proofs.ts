import { hasChecksOf } from '#fabric/validation/ruleSets.ts';
import { G1, type G1Point, isPairingEqual } from './curve.ts';
import { g1Bytes, hashToScalar, isChallenge, reasonOf } from './encoding.ts';
import { epochProblem, type RevocationAuthority } from './epochs.ts';
import type { IssuerKey } from './issuerKey.ts';
import { CREDENTIAL_PROOF, NO_REVOCATION, NYM_SIGNATURE } from './messages.ts';
import { bytesOf, NUMBER_BYTES } from './parameters.ts';
import { decode, type Message } from './schemaMessage.ts';

/**
 * The two zero-knowledge proofs of a member (eprint 2016/663, section 4.5). The grouping of the terms in each commitment is Go's, and must
 * stay: see `multiplication.ts`.
 */

const LABEL = Buffer.from('sign');
/** Unit and role are disclosed. Enrollment ID and revocation handle are hidden. */
const DISCLOSURE = Uint8Array.of(1, 1, 0, 0);

/** An identity's claim that the issuer certified this unit and role for the owner of this pseudonym. */
export interface CredentialClaim extends RevocationAuthority {
  /** Both coordinates of the pseudonym. */
  readonly nym: Uint8Array;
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

/** Why the proof of a credential is invalid; null if it is valid. */
export function credentialProblem(key: IssuerKey, claim: CredentialClaim): string | null {
  const { encoding, rules } = key;
  const { unit, role } = claim;
  return reasonOf(() => {
    const what = 'the proof of the credential';
    const readScalar = (bytes: Uint8Array) => encoding.scalar(bytes, what);
    const proof = decode(CREDENTIAL_PROOF, claim.proof, what, rules);
    const [aPrime, aBar] = [encoding.g1(proof.aPrime, what), encoding.g1(proof.aBar, what)];
    const [bPrime, nym] = [encoding.g1(proof.bPrime, what), encoding.g1(proof.nym, what)];
    if (proof.nonRevocation?.algorithm !== NO_REVOCATION) {
      return `${what} has no known revocation algorithm`;
    }
    if (proof.sAttrs.length !== 2 || aPrime.is0()) {
      return `${what} is incomplete`;
    }
    if (hasChecksOf(rules, '3.1.6')) {
      // Without this comparison, anybody could copy a proof from a block, and sign under a pseudonym of their own.
      const problem = nym.equals(nymOf(key, claim.nym))
        ? epochProblem(claim, proof)
        : `${what} belongs to another pseudonym`;
      if (problem !== null) {
        return problem;
      }
    } else {
      encoding.g2(proof.epochKey, what);
    }
    const { hSk, hRand } = key;
    const [hUnit, hRole, hId, hHandle] = key.hAttrs as readonly [G1Point, G1Point, G1Point, G1Point];
    const [sId, sHandle] = proof.sAttrs.map(readScalar) as [bigint, bigint];
    const c = readScalar(proof.proofC);
    const ofSignature = encoding.commitment((by) =>
      by.sum(aPrime, readScalar(proof.sE), hRand, readScalar(proof.sR2)).subtract(by.times(aBar.subtract(bPrime), c)),
    );
    const ofAttributes = encoding.commitment((by) => {
      const disclosed = G1.BASE.add(by.times(hUnit, hashToScalar(Buffer.from(unit)))).add(
        by.times(hRole, BigInt(role)),
      );
      return by
        .times(hRand, readScalar(proof.sSPrime))
        .add(by.sum(bPrime, readScalar(proof.sR3), hSk, readScalar(proof.sSk)))
        .add(by.sum(hId, sId, hHandle, sHandle))
        .add(by.times(disclosed, c));
    });
    const points = [ofSignature, ofAttributes, nymCommitment(key, nym, proof, what), aPrime, aBar, bPrime, nym];
    // The pairing comes last, because it costs the most.
    return answers(proof, key, points, DISCLOSURE, what) && isPairingEqual(aPrime, key.w, aBar)
      ? null
      : `${what} is invalid`;
  });
}

/** Why a signature does not prove knowledge of the pseudonym's secrets; null if it does. */
export function signatureProblem(
  key: IssuerKey,
  { nym: coordinates, message, signature }: NymSignature,
): string | null {
  return reasonOf(() => {
    const what = 'the signature';
    const proof = decode(NYM_SIGNATURE, signature, what);
    const nym = nymOf(key, coordinates);
    return answers(proof, key, [nymCommitment(key, nym, proof, what), nym], message, what)
      ? null
      : `${what} is invalid`;
  });
}

function nymOf({ encoding }: IssuerKey, coordinates: Uint8Array): G1Point {
  return encoding.g1({ x: coordinates.subarray(0, NUMBER_BYTES), y: coordinates.subarray(NUMBER_BYTES) }, 'pseudonym');
}

type NymProof = Message<typeof NYM_SIGNATURE>;

function nymCommitment({ hSk, hRand, encoding }: IssuerKey, nym: G1Point, proof: NymProof, what: string): G1Point {
  const [sSk, sRNym, c] = [
    encoding.scalar(proof.sSk, what),
    encoding.scalar(proof.sRNym, what),
    encoding.scalar(proof.proofC, what),
  ];
  return encoding.commitment((by) => by.sum(hSk, sSk, hRand, sRNym).subtract(by.times(nym, c)));
}

/** Whether the proof's challenge is the Fiat-Shamir hash of these values. */
function answers(
  { proofC, nonce }: NymProof,
  key: IssuerKey,
  points: readonly G1Point[],
  data: Uint8Array,
  what: string,
): boolean {
  const digest = hashToScalar(LABEL, ...points.map(g1Bytes), key.hash, data);
  return isChallenge(proofC, hashToScalar(bytesOf(digest), bytesOf(key.encoding.scalar(nonce, what))));
}
