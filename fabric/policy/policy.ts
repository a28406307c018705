import type { MspIdentity, SignatureOrigin } from '#fabric/msp/mspIdentity.ts';

/** A signature with the data that it covers and its claimed signer. */
export interface SignedData {
  readonly data: Uint8Array;
  /** A serialised `msp.SerializedIdentity`. */
  readonly identity: Uint8Array;
  readonly signature: Uint8Array;
  readonly origin?: SignatureOrigin;
}

/** A principal, in the policy language (`Org1MSP.peer`), and the identity that satisfies it. */
export interface SatisfiedPrincipal {
  readonly principal: string;
  readonly identity: MspIdentity;
}

/** A principal that no identity satisfies, with the reason for each candidate. */
export interface UnsatisfiedPrincipal {
  readonly principal: string;
  readonly reasons: readonly string[];
}

/** A signature that did not count: its index in the set, and the reason. */
export interface RejectedSignature {
  readonly index: number;
  readonly reason: string;
}

export interface PolicyResult {
  readonly satisfied: boolean;
  /** The policy in the policy language. */
  readonly expression: string;
  /** Satisfied principals, in the order of the policy. */
  readonly satisfiedBy: readonly SatisfiedPrincipal[];
  /** Unsatisfied principals, whether or not the policy needed them. */
  readonly unsatisfied: readonly UnsatisfiedPrincipal[];
  /** Empty if only identities were evaluated. */
  readonly rejected: readonly RejectedSignature[];
  /** The result as a readable sentence. */
  readonly reason: string;
  /** Fabric's own message if the policy is not satisfied, so that users can search for it; null if it is satisfied. */
  readonly refusal: string | null;
}

export interface Policy {
  /** In the policy language: `OR('Org1MSP.peer','Org2MSP.peer')`, `MAJORITY Endorsement`. */
  readonly expression: string;

  /**
   * Verifies signatures in parallel, drops invalid ones and all but the first of each identity, then evaluates the policy. Never rejects
   * because of its input.
   */
  evaluate(signed: readonly SignedData[]): Promise<PolicyResult>;

  /**
   * Evaluates the policy for identities whose signatures were already verified, in the given order. Callers remove duplicates, as Fabric's
   * do (`validIdentities` returns such a list).
   */
  evaluateIdentities(identities: readonly MspIdentity[]): PolicyResult;
}
