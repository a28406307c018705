import { CodedError } from '#base/codedError.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { localPolicyFor } from '#fabric/channel/aclResources.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { Policy, PolicyResult, SignedData } from '#fabric/policy/policy.ts';
import { rolePrincipal } from '#fabric/policy/policyDsl.ts';

/**
 * Why access to a resource is denied.
 *
 * - `unknown_resource`: it has no policy, so access is always denied;
 * - `no_channel`: the policy belongs to a channel, but the request names none;
 * - `denied`: the signature is invalid, or the identity does not satisfy the policy.
 */
export type AccessErrorCode = 'unknown_resource' | 'no_channel' | 'denied';

/** The one error of {@link AccessControl}. The message is Fabric's own; details are in the cause. */
export class AccessError extends CodedError<AccessErrorCode> {
  override readonly name = 'AccessError';
  readonly resource: string;

  constructor(code: AccessErrorCode, resource: string, message: string, options?: ErrorOptions) {
    super(code, message, options);
    this.resource = resource;
  }
}

/** The parts of a channel that access control needs. */
export interface GuardedChannel {
  readonly channelId: string;
  readonly bundle: ChannelBundle;
}

export const NO_CHANNEL =
  'Invalid channel ID name during check policy on signed data. Name must be different from nil.';

/** Go has different messages for proposals and for other signed requests. */
const OF_PROPOSAL = {
  unreadable: 'Failed deserializing proposal creator',
  unsatisfied: "Failed verifying that proposal's creator",
} as const;
const OF_REQUEST = {
  unreadable: 'failed deserializing signed data identity',
  unsatisfied: 'failed verifying that the signed data identity',
} as const;

/**
 * Access control lists (ACLs) of the peer. Resources of the node need a role in its own organisation, and resources of a channel need the
 * policy in the channel's configuration, or Fabric's default (core/aclmgmt, core/policy).
 */
export class AccessControl {
  readonly #localMsp: X509Msp;

  constructor(modules: { readonly localMsp: X509Msp }) {
    this.#localMsp = modules.localMsp;
  }

  /**
   * @param channel null for a request outside any channel. A resource of the node is checked against the local MSP either way.
   * @param verified the signer, if the caller has already verified the signature with this channel's MSPs. It is not verified again
   * @throws AccessError
   */
  async check(
    resource: string,
    channel: GuardedChannel | null,
    signed: SignedData,
    verified?: MspIdentity,
  ): Promise<void> {
    const role = localPolicyFor(resource);
    if (role !== null) {
      await this.#checkLocal(resource, role, signed);
    } else if (channel === null) {
      throw new AccessError('no_channel', resource, NO_CHANNEL);
    } else {
      await checkChannel(resource, channel, signed, verified);
    }
  }

  async #checkLocal(resource: string, policy: 'Admins' | 'Members', signed: SignedData): Promise<void> {
    const words = resource.startsWith('snapshot/') ? OF_REQUEST : OF_PROPOSAL;
    const during = `during channelless check policy with policy [${policy}]`;
    let identity: X509Identity;
    try {
      identity = this.#localMsp.deserializeIdentity(signed.identity);
    } catch (cause) {
      if (!(cause instanceof MspError)) {
        throw cause;
      }
      const message = `${words.unreadable} ${during}: [${this.#whyUnreadable(cause)}]`;
      throw new AccessError('denied', resource, message, { cause });
    }
    const reason = identity.satisfies(rolePrincipal(this.#localMsp.mspId, policy === 'Admins' ? 'admin' : 'member'));
    if (reason !== null) {
      throw new AccessError(
        'denied',
        resource,
        `${words.unsatisfied} satisfies local MSP principal ${during}: [${reason}]`,
      );
    }
    if (!(await identity.verify(signed.data, signed.signature))) {
      throw new AccessError('denied', resource, 'The signature is invalid');
    }
  }

  /** In Go's words (msp/mspimpl.go). */
  #whyUnreadable({ code, mspId, message }: MspError): string {
    switch (code) {
      case 'unknown_msp':
        return `expected MSP ID ${this.#localMsp.mspId}, received ${mspId ?? ''}`;
      case 'bad_pem':
        return 'could not decode the PEM structure';
      case 'bad_certificate':
        return `parseCertificate failed: ${message}`;
      case 'malformed':
        return `could not deserialize a SerializedIdentity: ${message}`;
      default:
        return message;
    }
  }
}

async function checkChannel(
  resource: string,
  { channelId, bundle }: GuardedChannel,
  signed: SignedData,
  verified: MspIdentity | undefined,
): Promise<void> {
  const configured = bundle.application?.acls.configured.get(resource);
  const path = bundle.application?.acls.policyFor(resource) ?? null;
  if (path === null) {
    throw new AccessError('unknown_resource', resource, `Unmapped policy for ${resource}`);
  }
  const policy = bundle.policies.policy(path);
  if (configured !== undefined) {
    const denial = policy === null ? notFound(path) : await whyDenied(policy, signed, verified);
    if (denial !== null) {
      throw denied(resource, `failed evaluating policy on signed data during check policy [${path}]`, denial);
    }
    return;
  }
  const denial = await whyDenied(bundle.policies.policyOrReject(path), signed, verified);
  if (denial !== null) {
    const during = `during check policy on channel [${channelId}] with policy [${path}]`;
    throw denied(resource, `Failed evaluating policy on signed data ${during}`, denial);
  }
}

/** Why a policy denies access. */
interface Denial {
  /** Fabric's own message, which has few details. */
  readonly refusal: string;
  /** Details for the node's trace records. */
  readonly reason: string;
}

function notFound(path: string): Denial {
  const reason = `policy ${path} not found`;
  return { refusal: reason, reason };
}

function denied(resource: string, what: string, { refusal, reason }: Denial): AccessError {
  return new AccessError('denied', resource, `${what}: [${refusal}]`, { cause: new Error(reason) });
}

async function whyDenied(
  policy: Policy,
  signed: SignedData,
  verified: MspIdentity | undefined,
): Promise<Denial | null> {
  return verified === undefined ? denialOf(await policy.evaluate([signed])) : whyUnsatisfied(policy, verified);
}

function denialOf({ refusal, reason }: PolicyResult): Denial | null {
  return refusal === null ? null : { refusal, reason };
}

/** Results of the policies of one configuration for an identity. They hold as long as the identity is valid, which the caller checks. */
const denials = new WeakMap<Policy, WeakMap<MspIdentity, Denial | null>>();

function whyUnsatisfied(policy: Policy, identity: MspIdentity): Denial | null {
  const ofPolicy = getOrMake(denials, policy, () => new WeakMap());
  return getOrMake(ofPolicy, identity, () => denialOf(policy.evaluateIdentities([identity])));
}
