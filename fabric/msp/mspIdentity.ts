import type { msp } from '@hyperledger/fabric-protos';

/** The proof that comes with an anonymous identity (Idemix). It takes too long to be verified on the calling thread. */
export interface AnonymousCredential {
  /** Identities with the same `id` can have different proofs and roles. This tells them apart. */
  readonly digest: string;
  /**
   * Verifies the proof. Until then, `validate` and `satisfies` refuse the identity.
   * @param isRequest see `MspIdentity.verify`
   */
  check(isRequest?: boolean): Promise<void>;
}

/**
 * An identity as its MSP sees it. It exists only if it could be read and, if it has a certificate signed with ECDSA, has a chain to a root.
 * `validate` checks whether it is a valid member.
 */
export interface MspIdentity {
  readonly mspId: string;
  /** Hex digest of the certificate with its signature in low-S form, or a pseudonym. Together with `mspId`, it identifies the identity. */
  readonly id: string;
  readonly organizationalUnits: readonly string[];
  /** The original certificate (PEM in Fabric), or the pseudonym with its proof. */
  readonly idBytes: Uint8Array;
  /** MSP ID and common name (or the digest), which identify a node in traces: `Org1MSP/peer0.org1.example.com`. */
  readonly label: string;
  /** Absent for a certificate. */
  readonly credential?: AnonymousCredential;

  /**
   * Checks key algorithm, chain, revocation and organisational units. As in Fabric, the certificate's own validity period is ignored,
   * unless `at` is given.
   * @throws MspError
   */
  validate(at?: Date): void;

  /**
   * A signature that cannot be read is invalid. A valid one also has the `credential` checked. Never rejects for a certificate.
   * @param isRequest a client asks, who can try again. If too many anonymous ones wait, it rejects with RpcError RESOURCE_EXHAUSTED
   */
  verify(message: Uint8Array, signature: Uint8Array, isRequest?: boolean): Promise<boolean>;

  /** Null if the identity satisfies the principal, else the reason. */
  satisfies(principal: msp.MSPPrincipal): string | null;
}

/** The MSP functions that policies need: implemented by the manager of a channel, and by a single MSP. */
export interface IdentityDeserializer {
  /**
   * @param bytes a serialised `msp.SerializedIdentity`
   * @throws MspError
   */
  deserializeIdentity(bytes: Uint8Array): MspIdentity;
}
