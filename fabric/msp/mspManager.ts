import type { IdemixIdentity } from '#fabric/idemix/idemixIdentity.ts';
import type { IdemixMsp } from '#fabric/idemix/idemixMsp.ts';
import type { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { MspError } from './mspError.ts';
import type { IdentityDeserializer } from './mspIdentity.ts';
import { serializedIdentity } from './serializedIdentity.ts';
import type { X509Identity } from './x509Identity.ts';
import type { X509Msp } from './x509Msp.ts';

/** The MSPs of one channel, by ID. Immutable: a new configuration gets a new manager. */
export class MspManager implements IdentityDeserializer {
  readonly #msps: ReadonlyMap<string, X509Msp>;
  readonly #idemix: ReadonlyMap<string, IdemixMsp | null>;

  /** @param idemix by ID; null for an MSP whose identities are refused unchecked */
  constructor(msps: Iterable<X509Msp>, idemix: ReadonlyMap<string, IdemixMsp | null> = new Map()) {
    this.#idemix = idemix;
    this.#msps = new Map(Array.from(msps, (one) => [one.mspId, one]));
  }

  /** The MSPs with X.509 certificates. */
  get msps(): readonly X509Msp[] {
    return [...this.#msps.values()];
  }

  get idemixMspIds(): readonly string[] {
    return [...this.#idemix.keys()];
  }

  /** Whether the channel has this MSP, of either kind. */
  has(mspId: string): boolean {
    return this.#msps.has(mspId) || this.#idemix.has(mspId);
  }

  /** Null if the channel has no MSP with certificates of this ID. */
  msp(mspId: string): X509Msp | null {
    return this.#msps.get(mspId) ?? null;
  }

  /**
   * @param bytes a serialised `msp.SerializedIdentity`
   * @throws MspError
   */
  deserializeIdentity(bytes: Uint8Array): X509Identity | IdemixIdentity {
    return this.identityOf(serializedIdentity(bytes));
  }

  /** Like `deserializeIdentity`, for a decoded identity. @throws MspError */
  identityOf(view: IdentityView): X509Identity | IdemixIdentity {
    return (this.#msps.get(view.mspId) ?? this.#idemix.get(view.mspId) ?? this.#refuse(view)).identityOf(view);
  }

  /** Like `deserializeIdentity`, but accepts only an identity with a certificate, as nodes must have. @throws MspError */
  certifiedIdentity(bytes: Uint8Array): X509Identity {
    const view = serializedIdentity(bytes);
    return (this.#msps.get(view.mspId) ?? this.#refuse(view)).identityOf(view);
  }

  #refuse({ mspId }: IdentityView): never {
    throw this.#idemix.has(mspId)
      ? new MspError('unsupported_type', mspId, 'anonymous credentials (Idemix) are not checked here')
      : new MspError('unknown_msp', mspId, 'not defined on the channel');
  }
}
