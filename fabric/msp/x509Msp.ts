import { LRUCache } from 'lru-cache';
import { getOrMake } from '#base/getOrMake.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { identifierDigest, type SignatureDigest, signatureDigest } from '../crypto/hash.ts';
import { isEcdsa } from '#fabric/crypto/keys.ts';
import { decodePem } from '#fabric/crypto/pem.ts';
import { RevocationList } from '#fabric/crypto/revocationList.ts';
import type { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CURRENT_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { CertificateAuthorities, checkTlsAuthorities } from './certificateAuthorities.ts';
import type { CertificateMsp, CertifiedIdentity } from './certifiedIdentity.ts';
import type { MspDefinition } from './mspDefinition.ts';
import { MspError, type MspErrorCode } from './mspError.ts';
import { isAtLeast, type MspVersion } from './mspVersion.ts';
import { type CertifiedUnit, OrganizationalUnits } from './organizationalUnits.ts';
import { serializedIdentity } from './serializedIdentity.ts';
import { X509Identity } from './x509Identity.ts';

/** Maximum number of cached identities, valid or not. A channel has tens to thousands. */
const IDENTITIES = 2_000;
/** Larger identities, which do not occur in practice, are not cached. */
const IDENTITY_BYTES = 16 * 1024;

/** A membership service provider (MSP) whose members have X.509 certificates (Fabric, `msp/mspimpl*.go`). */
export class X509Msp implements CertificateMsp {
  readonly mspId: string;
  readonly version: MspVersion;
  readonly rules: RuleSet;
  readonly signatureDigest: SignatureDigest | null;
  readonly identifierDigest: string;
  readonly authorities: CertificateAuthorities;
  readonly units: OrganizationalUnits;
  readonly tlsRoots: readonly Certificate[];
  readonly tlsIntermediates: readonly Certificate[];
  readonly admins: readonly X509Identity[];
  readonly #adminCertificates: ReadonlySet<string>;
  /** By decoded view. The same bytes give the same view as long as it is in use. */
  readonly #ofViews = new WeakMap<IdentityView, X509Identity | MspError>();
  readonly #identities = new LRUCache<string, X509Identity | MspError>({ max: IDENTITIES });

  /**
   * Sets up the MSP with all of Fabric's checks.
   * @throws MspError
   */
  constructor(definition: MspDefinition, version: MspVersion, rules: RuleSet = CURRENT_RULES) {
    this.mspId = definition.mspId;
    this.version = version;
    this.rules = rules;
    this.signatureDigest = signatureDigest(definition.signatureHashFamily);
    this.identifierDigest = this.#read('bad_config', () => identifierDigest(definition.identifierHash));
    if (definition.rootCerts.length === 0) {
      throw new MspError('bad_config', this.mspId, 'at least one root CA certificate is required');
    }
    this.authorities = new CertificateAuthorities({
      mspId: this.mspId,
      roots: this.#identityAuthorities(definition.rootCerts),
      intermediates: this.#identityAuthorities(definition.intermediateCerts),
      revocationLists: definition.revocationLists.map((list) =>
        this.#read('bad_crl', () => RevocationList.parse(list)),
      ),
      identifierDigest: this.identifierDigest,
    });
    this.authorities.check();
    this.tlsRoots = this.#certificates(definition.tlsRootCerts);
    this.tlsIntermediates = this.#certificates(definition.tlsIntermediateCerts);
    checkTlsAuthorities(this.authorities, this.tlsRoots, this.tlsIntermediates);
    this.units = new OrganizationalUnits(definition, version, (pem) => this.#certifier(pem));
    this.admins = definition.admins.map((pem) => this.#identity(pem));
    this.#adminCertificates = new Set(this.admins.map(({ certificate }) => certificate.fingerprint));
    this.#checkAdmins();
  }

  /**
   * @param bytes a serialised `msp.SerializedIdentity`
   * @throws MspError
   */
  deserializeIdentity(bytes: Uint8Array): X509Identity {
    return this.identityOf(serializedIdentity(bytes));
  }

  /** Like `deserializeIdentity`, for a decoded identity. @throws MspError */
  identityOf(view: IdentityView): X509Identity {
    if (view.mspId !== this.mspId) {
      throw new MspError('unknown_msp', view.mspId, `the identity does not belong to MSP ${this.mspId}`);
    }
    const { idBytes } = view;
    if (idBytes.length > IDENTITY_BYTES) {
      return this.#identity(idBytes);
    }
    let known = this.#ofViews.get(view);
    if (known === undefined) {
      known = this.#known(idBytes);
      this.#ofViews.set(view, known);
    }
    if (known instanceof MspError) {
      throw known;
    }
    return known;
  }

  #known(idBytes: Uint8Array): X509Identity | MspError {
    const key = Buffer.from(idBytes.buffer, idBytes.byteOffset, idBytes.byteLength).toString('latin1');
    return getOrMake<string, X509Identity | MspError>(this.#identities, key, () => this.#identityOrError(idBytes));
  }

  /** Number of cached identities. */
  get cacheSize(): number {
    return this.#identities.size;
  }

  isConfiguredAdmin({ certificate }: CertifiedIdentity): boolean {
    return this.#adminCertificates.has(certificate.fingerprint);
  }

  invalidReason(identity: CertifiedIdentity): MspError | null {
    const { certificate } = identity;
    try {
      const { keyKind } = certificate;
      if (!isEcdsa(keyKind) && (keyKind !== 'Ed25519' || !isAtLeast(this.version, '3.0'))) {
        const needs = keyKind === 'Ed25519' ? ' without channel capability V3_0' : '';
        throw new MspError('unsupported_key', this.mspId, `keys of type ${keyKind} are not supported${needs}`);
      }
      const chain = this.#memberChain(certificate);
      this.authorities.checkRevocation(certificate, chain);
      this.units.check(identity.units);
      return null;
    } catch (error) {
      if (error instanceof MspError) {
        return error;
      }
      throw error;
    }
  }

  /** A certificate's organisational units with its chain; empty without a chain. */
  certifiedUnits(certificate: Certificate): readonly CertifiedUnit[] {
    try {
      const chain = this.authorities.chainIdentifier(this.#memberChain(certificate).slice(1));
      return certificate.subject.organizationalUnits.map((name) => ({ name, chain }));
    } catch (error) {
      if (error instanceof MspError) {
        return [];
      }
      throw error;
    }
  }

  #memberChain(certificate: Certificate): readonly Certificate[] {
    if (certificate.isCa) {
      throw new MspError('ca_as_identity', this.mspId, 'a CA certificate cannot be used as an identity');
    }
    return this.authorities.memberChain(certificate);
  }

  /** Administrators must be members or, if units distinguish roles, clients or administrators by their unit. */
  #checkAdmins(): void {
    const { units } = this;
    const byUnit = isAtLeast(this.version, '1.4.3');
    if (byUnit && this.admins.length === 0 && !(units.enforced && units.names('admin'))) {
      throw new MspError('bad_config', this.mspId, 'administrators must be listed because no admin OU is defined');
    }
    for (const [index, admin] of this.admins.entries()) {
      let reason: string | null;
      if (units.enforced && byUnit) {
        const client = units.lacks('client', admin.units);
        reason = client === null ? null : units.lacks('admin', admin.units);
      } else {
        reason = this.invalidReason(admin)?.message ?? (units.enforced ? units.lacks('client', admin.units) : null);
      }
      if (reason !== null) {
        throw new MspError('bad_config', this.mspId, `administrator ${index} is not valid: ${reason}`);
      }
    }
  }

  /** Digest of the chain that starts with a CA of this MSP. */
  #certifier(pem: Uint8Array): string {
    const certificate = this.authorities.sanitize(this.#certificate(pem, 'bad_config'));
    const { roots, intermediates } = this.authorities;
    if (roots.some((root) => root.equals(certificate))) {
      return this.authorities.chainIdentifier([certificate]);
    }
    if (intermediates.some((intermediate) => intermediate.equals(certificate))) {
      return this.authorities.chainIdentifier(this.authorities.memberChain(certificate, true));
    }
    throw new MspError(
      'bad_config',
      this.mspId,
      'the certificate of an OU identifier is not a root or intermediate CA certificate of the MSP',
    );
  }

  #identityOrError(idBytes: Uint8Array): X509Identity | MspError {
    try {
      return this.#identity(idBytes);
    } catch (error) {
      if (error instanceof MspError) {
        return error;
      }
      throw error;
    }
  }

  #identity(idBytes: Uint8Array): X509Identity {
    const certificate = this.#certificate(idBytes, 'bad_certificate');
    if (certificate.keyKind === null) {
      throw new MspError('unsupported_key', this.mspId, 'the certificate has an unsupported key type');
    }
    return new X509Identity(this, this.authorities.sanitize(certificate), Uint8Array.from(idBytes));
  }

  /** CAs that issue members' certificates are identities themselves, so their key algorithms must be supported. TLS CAs are exempt. */
  #identityAuthorities(pems: readonly Uint8Array[]): readonly Certificate[] {
    const certificates = this.#certificates(pems);
    if (certificates.some(({ keyKind }) => keyKind === null)) {
      throw new MspError('bad_config', this.mspId, 'a CA certificate has an unsupported key type');
    }
    return certificates;
  }

  #certificates(pems: readonly Uint8Array[]): readonly Certificate[] {
    return pems.map((pem) => this.#certificate(pem, 'bad_config'));
  }

  #certificate(pem: Uint8Array, code: 'bad_certificate' | 'bad_config'): Certificate {
    const block = decodePem(pem);
    if (block === null) {
      throw new MspError(
        code === 'bad_config' ? code : 'bad_pem',
        this.mspId,
        'expected a certificate, but found no PEM block',
      );
    }
    return this.#read(code, () => Certificate.fromDer(block.bytes));
  }

  /** @throws MspError with this code */
  #read<T>(code: MspErrorCode, read: () => T): T {
    try {
      return read();
    } catch (cause) {
      if (cause instanceof CryptoError) {
        throw new MspError(code, this.mspId, cause.message, { cause });
      }
      throw cause;
    }
  }
}
