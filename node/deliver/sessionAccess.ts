import { catching } from '#base/tryOr.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { Chain } from './chain.ts';

/** Checks a request against the configuration in force. @returns the reason for a denial; null if access is granted */
export type Authorize = (chain: Chain, signed: SignedData) => Promise<string | null>;

/**
 * Checks whether a client may continue to read. The policy is evaluated once, and again whenever the channel's configuration changes. The
 * session ends when the client's certificate expires (Fabric, common/deliver `SessionAccessControl`).
 */
export class SessionAccess {
  readonly #chain: Chain;
  readonly #signed: SignedData;
  readonly #authorize: Authorize;
  readonly #now: () => number;
  readonly #endsAt: number;
  #asked: Chain['bundle'] | null = null;

  constructor(
    options: { readonly signed: SignedData; readonly expirationCheck: boolean },
    modules: { readonly chain: Chain; readonly authorize: Authorize; readonly now: () => number },
  ) {
    this.#chain = modules.chain;
    this.#authorize = modules.authorize;
    this.#now = modules.now;
    this.#signed = options.signed;
    this.#endsAt = options.expirationCheck ? expiry(options.signed.identity) : Number.POSITIVE_INFINITY;
  }

  /** Null if the client may continue. */
  async denialReason(): Promise<string | null> {
    const since = this.#now() - this.#endsAt;
    if (since > 0) {
      return `deliver client identity expired ${Math.round(since)} ms before`;
    }
    const { bundle } = this.#chain;
    if (bundle === this.#asked) {
      return null;
    }
    // Only the first check counts as a client's request, so that high load can refuse a new session but never ends an existing one.
    const reason = await this.#authorize(this.#chain, {
      ...this.#signed,
      origin: this.#asked === null ? 'request' : 'internal',
    });
    if (reason === null) {
      this.#asked = bundle;
    }
    return reason;
  }
}

/** When the certificate expires. Without a certificate this is never, because the identity is anonymous or the policy rejects it. */
function expiry(identity: Uint8Array): number {
  const certificate = identityOf(identity)?.certificate;
  return certificate == null ? Number.POSITIVE_INFINITY : certificate.x509.validToDate.getTime();
}

/** Null for bytes that are not an identity. */
export function identityOf(bytes: Uint8Array): IdentityView | null {
  return catching(ProtoError, () => IdentityView.fromBytes(bytes), null);
}
