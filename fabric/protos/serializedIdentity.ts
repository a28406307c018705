import { hash, X509Certificate } from 'node:crypto';
import { msp } from '@hyperledger/fabric-protos';
import { LRUCache } from 'lru-cache';
import { tryOr } from '#base/tryOr.ts';
import { decodeMessage } from './decodeMessage.ts';
import { type DisclosedAttributes, disclosedAttributes } from './idemixIdentity.ts';

/** Maximum number of decoded identities in the cache. A network has tens to thousands. */
const CACHE_ENTRIES = 2_000;
/** Larger identities, which do not occur in practice, are not cached. */
const CACHE_BYTES = 8 * 1024;

/** The role that a node OU assigns to a certificate's holder. */
export type NodeRole = 'client' | 'peer' | 'admin' | 'orderer';
const NODE_ROLES: ReadonlySet<string> = new Set(['client', 'peer', 'admin', 'orderer']);

/** The parts of a certificate that identify its holder. */
export class CertificateView {
  /** Null if the subject has none. */
  readonly commonName: string | null;
  readonly organizationalUnits: readonly string[];
  /** SHA-256 of the DER, lower-case hex. */
  readonly fingerprint: string;
  readonly x509: X509Certificate;

  private constructor(x509: X509Certificate) {
    const subject = x509.toLegacyObject().subject as Record<string, string | string[] | undefined> | undefined;
    this.x509 = x509;
    this.commonName = valuesOf(subject?.['CN']).at(-1) ?? null;
    this.organizationalUnits = valuesOf(subject?.['OU']);
    this.fingerprint = hash('sha256', x509.raw, 'hex');
  }

  /** Parses PEM or DER. Returns null if the bytes are not an X.509 certificate (but e.g. an idemix credential). */
  static parse(bytes: Uint8Array): CertificateView | null {
    return tryOr(() => new CertificateView(new X509Certificate(bytes)), null);
  }

  /** Role from Fabric's default node OUs, or null without one. */
  get role(): NodeRole | null {
    return (this.organizationalUnits.find((unit) => NODE_ROLES.has(unit)) as NodeRole | undefined) ?? null;
  }

  /** Whether the CA `authority` signed this certificate. */
  issuedBy(authority: CertificateView): boolean {
    return tryOr(() => this.x509.checkIssued(authority.x509) && this.x509.verify(authority.x509.publicKey), false);
  }
}

function valuesOf(value: string | string[] | undefined): readonly string[] {
  return value === undefined ? [] : typeof value === 'string' ? [value] : value;
}

/** An `msp.SerializedIdentity` of a creator, endorser or signer. */
export class IdentityView {
  readonly mspId: string;
  /** The certificate as Fabric transmits it, in PEM. */
  readonly idBytes: Uint8Array;
  #certificate: CertificateView | null | undefined;
  #pkiId: string | undefined;

  private constructor(mspId: string, idBytes: Uint8Array) {
    this.mspId = mspId;
    this.idBytes = idBytes;
  }

  static of(mspId: string, idBytes: Uint8Array): IdentityView {
    return new IdentityView(mspId, idBytes);
  }

  /**
   * Returns the same object for the same bytes, as long as it is among the 2,000 most recently used.
   * @throws ProtoError
   */
  static fromBytes(bytes: Uint8Array): IdentityView {
    if (bytes.length > CACHE_BYTES) {
      return decode(bytes);
    }
    const slot = slotOf(bytes);
    const recent = slots[slot];
    if (recent !== undefined && recent.bytes.length === bytes.length && Buffer.compare(recent.bytes, bytes) === 0) {
      return recent.identity;
    }
    const identity = IdentityView.#cached(bytes);
    slots[slot] = { bytes: Uint8Array.from(bytes), identity };
    return identity;
  }

  static #cached(bytes: Uint8Array): IdentityView {
    const key = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
    let identity = cache.get(key);
    if (identity === undefined) {
      // Copies the bytes, because a view would keep the whole block in memory.
      identity = decode(Uint8Array.from(bytes));
      cache.set(key, identity);
    }
    return identity;
  }

  /** Null if the identity is not an X.509 certificate. */
  get certificate(): CertificateView | null {
    if (this.#certificate === undefined) {
      this.#certificate = CertificateView.parse(this.idBytes);
    }
    return this.#certificate;
  }

  /** Null unless the identity has the form of an anonymous credential (Idemix). */
  get anonymous(): DisclosedAttributes | null {
    return this.certificate === null ? disclosedAttributes(this.idBytes) : null;
  }

  get pem(): string | null {
    return this.certificate === null ? null : this.certificate.x509.toString();
  }

  get commonName(): string | null {
    return this.certificate?.commonName ?? null;
  }

  get organizationalUnits(): readonly string[] {
    return this.certificate?.organizationalUnits ?? [];
  }

  /** SHA-256 of the certificate's DER in lower-case hex, or null without a certificate. */
  get fingerprint(): string | null {
    return this.certificate?.fingerprint ?? null;
  }

  /**
   * The PKI-ID of a peer in gossip: SHA-256 of the MSP ID and the certificate bytes as transmitted (Fabric, `GetPKIidOfCert`), lower-case
   * hex.
   */
  get pkiId(): string {
    this.#pkiId ??= hash('sha256', Buffer.concat([Buffer.from(this.mspId), this.idBytes]), 'hex');
    return this.#pkiId;
  }

  get role(): NodeRole | null {
    return this.certificate?.role ?? null;
  }
}

const cache = new LRUCache<string, IdentityView>({ max: CACHE_ENTRIES });

/**
 * A first-level cache with the last identity used in each slot. A block contains the same few identities hundreds of times, and comparing
 * a certificate costs less than creating a cache key from it.
 */
const slots = Array.from<{ readonly bytes: Uint8Array; readonly identity: IdentityView } | undefined>({ length: 256 });

/** Computes the slot from some characters of the certificate's signature, which are the last ones before the end line of the PEM. */
function slotOf(bytes: Uint8Array): number {
  let sum = bytes.length;
  for (let at = bytes.length - 30, least = Math.max(0, at - 40); at > least; at -= 4) {
    sum = (Math.imul(sum, 31) + (bytes[at] as number)) | 0;
  }
  return (sum ^ (sum >>> 8)) & 0xff;
}

export function identityCacheSize(): number {
  return cache.size;
}

function decode(bytes: Uint8Array): IdentityView {
  const message = decodeMessage(msp.SerializedIdentity, bytes, 'msp.SerializedIdentity');
  return IdentityView.of(message.getMspid(), message.getIdBytes_asU8());
}
