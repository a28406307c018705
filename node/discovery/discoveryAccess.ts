import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { Policy, SignedData } from '#fabric/policy/policy.ts';
import { signedByAny } from '#fabric/policy/policyDsl.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { AuthCache, type AuthCacheOptions } from './authCache.ts';

export interface DiscoveryAccessOptions {
  /** Whether any member of this peer's organisation may ask for its known peers, and not only administrators. */
  readonly orgMembersAllowedAccess: boolean;
  readonly authCache: AuthCacheOptions;
}

/**
 * Controls access to discovery. Writers of a channel may query that channel, and administrators of this peer's organisation may list its
 * known peers (Fabric, discovery/support/acl).
 */
export class DiscoveryAccess {
  readonly #cache: AuthCache;
  readonly #localPolicy: Policy;

  constructor(options: DiscoveryAccessOptions, { localMsp }: { readonly localMsp: X509Msp }) {
    const role = options.orgMembersAllowedAccess ? 'member' : 'admin';
    this.#cache = new AuthCache(options.authCache);
    this.#localPolicy = SignaturePolicy.fromEnvelope(signedByAny(role, [localMsp.mspId]), localMsp);
  }

  /** @param bundle null for a query outside any channel */
  isAllowed(bundle: ChannelBundle | null, signed: SignedData): Promise<boolean> {
    const policy = bundle === null ? this.#localPolicy : bundle.policies.policy(POLICY_PATHS.applicationWriters);
    const channel = { channel: bundle?.channelId ?? '', sequence: bundle?.sequence ?? 0 };
    const request = { ...signed, origin: 'request' } as const;
    return this.#cache.isAllowed(channel, signed, async () => (await policy?.evaluate([request]))?.satisfied ?? false);
  }
}
