import { hash, type KeyObject } from 'node:crypto';
import type { msp } from '@hyperledger/fabric-protos';
import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import { isOwnSignature } from '#fabric/crypto/ownSignatures.ts';
import { verifySignature } from '#fabric/crypto/verify.ts';
import type { CertificateMsp, CertifiedIdentity } from './certifiedIdentity.ts';
import type { CertifiedUnit } from './organizationalUnits.ts';
import { MspError } from './mspError.ts';
import { principalKey, denialReason } from './principal.ts';

/** Maximum number of cached results for one identity. A channel uses tens of principals. */
const PRINCIPALS = 200;

/** An identity with an X.509 certificate. Results are cached, because an MSP is immutable and a new configuration gets a new MSP. */
export class X509Identity implements CertifiedIdentity {
  readonly msp: CertificateMsp;
  readonly certificate: Certificate;
  readonly idBytes: Uint8Array;
  readonly id: string;
  readonly #answers = new BoundedMap<string, string | null>(PRINCIPALS);
  #validation: { readonly error: MspError | null } | undefined;
  #units: readonly CertifiedUnit[] | undefined;
  #pkiId: string | undefined;

  /** @param certificate with its signature in low-S form */
  constructor(owner: CertificateMsp, certificate: Certificate, idBytes: Uint8Array) {
    this.msp = owner;
    this.certificate = certificate;
    this.idBytes = idBytes;
    this.id = hash(owner.identifierDigest, certificate.raw, 'hex');
  }

  get mspId(): string {
    return this.msp.mspId;
  }

  get commonName(): string | null {
    return this.certificate.subject.commonName;
  }

  get organizationalUnits(): readonly string[] {
    return this.certificate.subject.organizationalUnits;
  }

  get der(): Uint8Array {
    return this.certificate.raw;
  }

  get publicKey(): KeyObject {
    return this.certificate.publicKey;
  }

  get pkiId(): string {
    this.#pkiId ??= hash('sha256', Buffer.concat([Buffer.from(this.mspId), this.idBytes]), 'hex');
    return this.#pkiId;
  }

  get expiresAt(): Date {
    return this.certificate.notAfter;
  }

  get label(): string {
    return `${this.mspId}/${this.commonName ?? this.id.slice(0, 16)}`;
  }

  get units(): readonly CertifiedUnit[] {
    this.#units ??= this.msp.certifiedUnits(this.certificate);
    return this.#units;
  }

  validate(at?: Date): void {
    this.#validation ??= { error: this.msp.invalidReason(this) };
    if (this.#validation.error !== null) {
      throw this.#validation.error;
    }
    if (at !== undefined && at > this.expiresAt) {
      throw new MspError('expired', this.mspId, `the certificate expired at ${this.expiresAt.toISOString()}`);
    }
  }

  verify(message: Uint8Array, signature: Uint8Array): Promise<boolean> {
    const { signatureDigest } = this.msp;
    if (signatureDigest === null && this.certificate.keyKind !== 'Ed25519') {
      return Promise.resolve(false);
    }
    const { publicKey } = this.certificate;
    const digest = signatureDigest ?? undefined;
    return isOwnSignature(publicKey, message, signature, digest)
      ? Promise.resolve(true)
      : verifySignature(publicKey, message, signature, digest);
  }

  satisfies(principal: msp.MSPPrincipal): string | null {
    return getOrMake(this.#answers, principalKey(principal), () => denialReason(this, principal));
  }
}
