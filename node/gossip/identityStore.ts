import { tryOr } from '#base/tryOr.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { textOfError } from '#base/errorText.ts';
import type { Clock, Timer } from '#base/clock.ts';
import type { GossipCrypto, KnownIdentity } from './gossipCrypto.ts';
import type { PkiId } from './message/gossipMessage.ts';

/** Identities that were not used for so long are forgotten, as in Fabric. */
const USED_WITHIN_MS = 3_600_000;
/** Maximum number of identities per organisation, because the owner of a CA can issue any number of certificates. */
const MAX_IDENTITIES = 2000;
/** How often identities are checked again (Fabric: a tenth of an hour). */
const REVIEW_MS = 360_000;

interface Entry {
  readonly identity: KnownIdentity;
  /** When the peer last connected, or one of its signatures was last checked. */
  usedAt: number;
}

export interface IdentityStoreModules {
  readonly crypto: GossipCrypto;
  readonly clock: Clock;
  /** The identity has expired, was revoked, or has long been unused. No more messages are exchanged with this peer. */
  readonly onRemoved: (pkiId: PkiId) => void;
  /** Called before `onRemoved` if the certificate has expired. */
  readonly onExpired?: (identity: KnownIdentity) => void;
}

/** The identities of peers by PKI-ID, which is all that most messages contain. */
export class IdentityStore {
  readonly #entries = new Map<PkiId, Entry>();
  readonly #counts = new Map<string, number>();
  readonly #modules: IdentityStoreModules;
  /** Null unless the store is started. */
  #nextReview: { readonly at: number; readonly timer: Timer } | null = null;

  constructor(modules: IdentityStoreModules) {
    this.#modules = modules;
  }

  /** Reviews the identities regularly, and whenever one expires. */
  start(): void {
    const now = this.#modules.clock.now();
    let at = now + REVIEW_MS;
    for (const { identity } of this.#entries.values()) {
      at = Math.min(at, identity.expiresAt.getTime());
    }
    this.#reviewAt(at);
  }

  stop(): void {
    this.#nextReview?.timer.cancel();
    this.#nextReview = null;
  }

  /** Accepts an identity for the peer that claims this ID. Returns the reason if it does not, else null. */
  put(pkiId: PkiId, bytes: Uint8Array): string | null {
    const { crypto, clock } = this.#modules;
    if (pkiId === crypto.self.pkiId) {
      return null;
    }
    const known = this.#entries.get(pkiId);
    if (known !== undefined && !this.#hasExpired(known.identity) && Buffer.compare(known.identity.bytes, bytes) === 0) {
      known.usedAt = clock.now();
      return null;
    }
    let identity: KnownIdentity;
    try {
      // Copy the bytes, because a view would keep the whole message in memory.
      identity = crypto.identify(Uint8Array.from(bytes));
    } catch (error) {
      return textOfError(error);
    }
    if (identity.pkiId !== pkiId) {
      return 'the identity does not belong to this PKI-ID';
    }
    if (this.#hasExpired(identity)) {
      return `the certificate expired at ${identity.expiresAt.toISOString()}`;
    }
    const { mspId } = identity;
    if (known === undefined) {
      const count = this.#counts.get(mspId) ?? 0;
      if (count >= MAX_IDENTITIES) {
        return `${MAX_IDENTITIES} identities of ${mspId} are known already`;
      }
      this.#counts.set(mspId, count + 1);
    }
    this.#entries.set(pkiId, { identity, usedAt: clock.now() });
    if (this.#nextReview !== null && identity.expiresAt.getTime() < this.#nextReview.at) {
      this.#reviewAt(identity.expiresAt.getTime());
    }
    return null;
  }

  /** Null for an unknown or expired identity. Expiry is checked here because timers fire late after a suspend or a clock jump. */
  get(pkiId: PkiId): KnownIdentity | null {
    const { self } = this.#modules.crypto;
    if (pkiId === self.pkiId) {
      return self;
    }
    const identity = this.#entries.get(pkiId)?.identity;
    return identity === undefined || this.#hasExpired(identity) ? null : identity;
  }

  /**
   * Whether the identity was used lately. Only such identities are offered to other peers: otherwise peers would keep sending each other
   * the identities of departed peers, and never forget them.
   */
  isInUse(pkiId: PkiId): boolean {
    const { crypto, clock } = this.#modules;
    const entry = this.#entries.get(pkiId);
    return pkiId === crypto.self.pkiId || (entry !== undefined && entry.usedAt + USED_WITHIN_MS / 2 > clock.now());
  }

  /** Null for an unknown peer. */
  organizationOf(pkiId: PkiId): string | null {
    return this.get(pkiId)?.mspId ?? null;
  }

  isOwnOrganization(pkiId: PkiId): boolean {
    return this.organizationOf(pkiId) === this.#modules.crypto.self.mspId;
  }

  /** Whether the peer with this ID has signed the data. Never rejects. */
  async verify(pkiId: PkiId, { data, signature }: Omit<SignedData, 'identity'>): Promise<boolean> {
    const { crypto, clock } = this.#modules;
    const identity = this.get(pkiId);
    if (identity === null || !(await crypto.verify({ identity: identity.bytes, data, signature }))) {
      return false;
    }
    const entry = this.#entries.get(pkiId);
    if (entry !== undefined) {
      entry.usedAt = clock.now();
    }
    return true;
  }

  /** Forgets identities that have expired, that no organisation accepts any more, or that were not used for long. */
  review(): void {
    const { crypto, clock, onRemoved, onExpired } = this.#modules;
    const now = clock.now();
    for (const [pkiId, { identity, usedAt }] of this.#entries) {
      const hasExpired = this.#hasExpired(identity);
      if (hasExpired) {
        onExpired?.(identity);
      }
      if (usedAt + USED_WITHIN_MS < now || hasExpired || tryOr(() => crypto.identify(identity.bytes), null) === null) {
        this.#entries.delete(pkiId);
        this.#counts.set(identity.mspId, (this.#counts.get(identity.mspId) ?? 1) - 1);
        onRemoved(pkiId);
      }
    }
  }

  #hasExpired({ expiresAt }: KnownIdentity): boolean {
    return expiresAt.getTime() <= this.#modules.clock.now();
  }

  #reviewAt(at: number): void {
    const { clock } = this.#modules;
    this.#nextReview?.timer.cancel();
    const timer = clock.after(Math.max(1, at - clock.now()), () => {
      this.review();
      this.start();
    });
    this.#nextReview = { at, timer };
  }
}
