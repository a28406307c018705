import { getOrMake } from '#base/getOrMake.ts';
import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspIdentity, SignatureOrigin } from '#fabric/msp/mspIdentity.ts';
import type { Policy } from '#fabric/policy/policy.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError, decodedOrNull } from '#fabric/protos/protoError.ts';
import type { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { OrdererError } from './ordererError.ts';

/** Cached result for a creator under one configuration, so that each message costs only a signature check. */
interface KnownCreator {
  /** Milliseconds since 1970; Infinity if no certificate sets an expiry date. */
  readonly expiresAt: number;
  /** Null if no MSP of the channel knows the creator. */
  readonly identity: MspIdentity | null;
  /** Why the policy does not allow the creator to write; null if it does. Set after its first valid signature. */
  refusal?: string | null;
}

/**
 * Checks whether a creator may submit messages to a channel under one configuration. Its certificate must not have expired, its signature
 * must be valid, and it must satisfy `/Channel/Writers`, or `/Channel/Orderer/Writers` in maintenance mode (Fabric, `msgprocessor`
 * expiration and signature filters).
 */
export class CreatorCheck {
  readonly #bundle: ChannelBundle;
  readonly #policyPath: string;
  readonly #policy: Policy | null;
  readonly #checkExpiration: boolean;
  readonly #known = new WeakMap<IdentityView, KnownCreator>();

  constructor(
    bundle: ChannelBundle,
    options: { readonly checkExpiration: boolean; readonly ignoresMaintenance?: boolean },
  ) {
    this.#bundle = bundle;
    const isRestricted = bundle.orderer?.maintenance === true && options.ignoresMaintenance !== true;
    this.#policyPath = isRestricted ? POLICY_PATHS.ordererWriters : POLICY_PATHS.channelWriters;
    this.#policy = bundle.policies.policy(this.#policyPath);
    this.#checkExpiration = options.checkExpiration && bundle.orderer?.capabilities.expirationCheck === true;
  }

  /** @throws OrdererError `expired`, `permission_denied`, `malformed`; RpcError RESOURCE_EXHAUSTED for a request */
  async check(envelope: EnvelopeView, now: number, origin: SignatureOrigin = 'internal'): Promise<void> {
    const creator = this.#creatorOf(envelope);
    if (this.#checkExpiration && creator !== null && now >= creator.expiresAt) {
      throw new OrdererError('expired', 'broadcast client identity expired');
    }
    if (this.#policy === null) {
      throw new OrdererError('malformed', `could not find policy ${this.#policyPath}`);
    }
    let refusal: string | null;
    if (creator?.identity && (await creator.identity.verify(envelope.payloadBytes, envelope.signature, origin))) {
      if (creator.refusal === undefined) {
        creator.refusal = this.#policy.evaluateIdentities([creator.identity]).refusal;
      }
      ({ refusal } = creator);
    } else {
      ({ refusal } = this.#policy.evaluateIdentities([]));
    }
    if (refusal !== null) {
      throw new OrdererError('permission_denied', `${refusal}: permission denied`);
    }
  }

  /** Null if the header has no creator. */
  #creatorOf(envelope: EnvelopeView): KnownCreator | null {
    try {
      void envelope.signatureHeader;
    } catch (cause) {
      if (cause instanceof ProtoError) {
        const detail = `could not convert message to signedData: ${cause.message}`;
        throw new OrdererError('malformed', detail, { cause });
      }
      throw cause;
    }
    const view = decodedOrNull(() => envelope.creator);
    return view === null ? null : getOrMake(this.#known, view, () => this.#know(view));
  }

  #know(view: IdentityView): KnownCreator {
    const expiresAt = view.certificate?.x509.validToDate.getTime() ?? Number.POSITIVE_INFINITY;
    return { expiresAt, identity: catching(MspError, () => this.#bundle.mspManager.identityOf(view), null) };
  }
}
