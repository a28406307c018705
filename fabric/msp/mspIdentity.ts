import type { msp } from '@hyperledger/fabric-protos';

/**
 * Where a signature comes from. A client can repeat a `request`, so it is refused with RpcError RESOURCE_EXHAUSTED if too many anonymous
 * signatures wait. A signature from another node or from a block is `internal`, which is the default, and is always verified.
 */
export type SignatureOrigin = 'request' | 'internal';

/** The proof that comes with an anonymous identity (Idemix). It takes too long to be verified on the calling thread. */
export interface AnonymousCredential {
  /** Identities with the same `id` can have different proofs and roles. This digest distinguishes them. */
  readonly digest: string;
  /** Verifies the proof. Until then, `validate` and `satisfies` refuse the identity. */
  check(origin?: SignatureOrigin): Promise<void>;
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

  /** An unreadable signature is invalid. After a valid signature, the `credential` is checked too. Never rejects for a certificate. */
  verify(message: Uint8Array, signature: Uint8Array, origin?: SignatureOrigin): Promise<boolean>;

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
