import type { KeyObject } from 'node:crypto';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';

/** A transaction that wrote to a namespace whose definition names a plugin. */
export interface ValidationContext {
  readonly bundle: ChannelBundle;
  /** The state after the previous block. */
  readonly state: StateReader;
  /** The chaincode that the plugin validates. */
  readonly namespace: string;
  readonly txId: string;
  readonly envelope: EnvelopeView;
  /** Reads and writes in this namespace; null if there are none. */
  readonly view: NamespaceView | null;
  /** Endorsers with valid signatures, without duplicates. Anonymous ones (Idemix) count only in `evaluatePolicy`. */
  readonly endorsers: readonly X509Identity[];
  /** The definition's validation parameter. The plugin defines its meaning. */
  readonly parameter: Uint8Array;
  /**
   * Evaluates a serialised `protos.ApplicationPolicy` for the endorsers, or a `common.SignaturePolicyEnvelope` on a channel without V2_0.
   * @returns null if it is satisfied, else the reason
   */
  readonly evaluatePolicy: (policy: Uint8Array) => string | null;
  /**
   * Verifies a signature on the peer's threads, by Fabric's rules: ECDSA in DER over SHA-256 with a low S, or Ed25519. Never rejects. The
   * threads cache keys by identity, so reuse the key object.
   */
  readonly verifySignature: (key: KeyObject, message: Uint8Array, signature: Uint8Array) => Promise<boolean>;
}

/**
 * Decides instead of Fabric's `vscc` (core/handlers/validation/api). Every peer must reach the same result, so a plugin may use only what
 * is in the context. The calls for a block start in its order, but they overlap, so none may depend on another.
 */
export interface ValidationPlugin {
  /**
   * @returns null if valid, else the reason why the transaction gets ENDORSEMENT_POLICY_FAILURE
   * @throws if it cannot decide. The channel then stops before the block
   */
  validate(context: ValidationContext): string | null | Promise<string | null>;
}

/** Plugins by the names that chaincode definitions use. The name `vscc` is never among them. */
export type ValidationPlugins = Readonly<Record<string, ValidationPlugin>>;
