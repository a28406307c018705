import { getOrMake } from '#base/getOrMake.ts';
import type { Certificate } from './certificate.ts';
import { OID, readAuthorityKeyIdentifier } from './certificateExtensions.ts';
import { CryptoError } from './cryptoError.ts';
import { DER, DerReader, derTime } from './der.ts';
import { encodeEcdsaSignature, readEcdsaSignature } from './ecdsaSignature.ts';
import { decodePem } from './pem.ts';
import { algorithmOid, authoritySigned, isEcdsaAlgorithm } from './signatureAlgorithm.ts';

const MAX_BYTES = 16 * 1024 * 1024;
const PEM_START = '-----BEGIN X509 CRL';

/** A certificate revocation list, parsed like Go's `x509.ParseCRL`. */
export class RevocationList {
  /** Null without the extension. */
  readonly authorityKeyIdentifier: Uint8Array | null;
  readonly rawIssuer: Uint8Array;
  readonly #revoked: ReadonlySet<string>;
  readonly #tbs: Uint8Array;
  readonly #algorithm: string;
  readonly #signature: Uint8Array;
  readonly #signers = new Map<string, boolean>();

  private constructor(der: Uint8Array) {
    const outer = new DerReader(der);
    const parts = outer.sequence();
    if (!outer.done) {
      throw new CryptoError('malformed_der', 'trailing data');
    }
    const tbs = parts.expect(DER.sequence);
    this.#tbs = tbs.raw;
    this.#algorithm = algorithmOid(parts.expect(DER.sequence).content);
    this.#signature = readableSignature(this.#algorithm, parts.octetBits());

    const fields = new DerReader(tbs.content);
    fields.optional(DER.integer);
    fields.expect(DER.sequence);
    this.rawIssuer = fields.expect(DER.sequence).raw;
    derTime(fields.next());
    if (fields.peek === DER.utcTime || fields.peek === DER.generalizedTime) {
      derTime(fields.next());
    }
    const revoked = new Set<string>();
    const entries = fields.optional(DER.sequence);
    if (entries !== null) {
      const list = new DerReader(entries.content);
      while (!list.done) {
        const entry = list.sequence();
        revoked.add(serialKey(entry.integer()));
        derTime(entry.next());
      }
    }
    this.#revoked = revoked;
    this.authorityKeyIdentifier = readAuthority(fields.optional(0xa0)?.content ?? null);
  }

  /**
   * Parses PEM or DER.
   * @throws CryptoError `malformed_crl`
   */
  static parse(bytes: Uint8Array): RevocationList {
    if (bytes.length > MAX_BYTES) {
      throw new CryptoError('malformed_crl', `revocation list too large: ${bytes.length} bytes`);
    }
    let der = bytes;
    if (Buffer.from(bytes.subarray(0, PEM_START.length)).toString('latin1') === PEM_START) {
      const block = decodePem(bytes);
      der = block !== null && block.type === 'X509 CRL' ? block.bytes : bytes;
    }
    try {
      return new RevocationList(Uint8Array.from(der));
    } catch (cause) {
      throw new CryptoError('malformed_crl', `cannot parse revocation list: ${(cause as Error).message}`, { cause });
    }
  }

  /** Whether the list contains a serial number (content octets of the INTEGER). */
  names(serialNumber: Uint8Array): boolean {
    return this.#revoked.has(serialKey(serialNumber));
  }

  /** The content octets of the serial numbers, in the order of the list. */
  get serialNumbers(): readonly Uint8Array[] {
    return [...this.#revoked].map((key) => Buffer.from(key, 'latin1'));
  }

  /** Whether the key of `authority` signed the list. */
  signedBy(authority: Certificate): boolean {
    return getOrMake(
      this.#signers,
      authority.fingerprint,
      () =>
        authority.keyKind !== null &&
        authoritySigned({
          key: authority.publicKey,
          algorithm: this.#algorithm,
          message: this.#tbs,
          signature: this.#signature,
          allowSha1: true,
        }),
    );
  }
}

function readAuthority(extensions: Uint8Array | null): Uint8Array | null {
  if (extensions === null) {
    return null;
  }
  const list = new DerReader(extensions).sequence();
  while (!list.done) {
    const extension = list.sequence();
    const oid = extension.oid();
    extension.optional(DER.boolean);
    const { content } = extension.expect(DER.octetString);
    if (oid === OID.authorityKeyIdentifier) {
      return readAuthorityKeyIdentifier(content);
    }
  }
  return null;
}

/** Re-encodes an ECDSA signature as Fabric does, so that a signature with superfluous bytes is still valid. */
function readableSignature(algorithm: string, signature: Uint8Array): Uint8Array {
  if (!isEcdsaAlgorithm(algorithm)) {
    return signature;
  }
  const read = readEcdsaSignature(signature);
  if (read === null) {
    throw new CryptoError('malformed_der', 'cannot parse the signature');
  }
  return encodeEcdsaSignature(read);
}

function serialKey(content: Uint8Array): string {
  return Buffer.from(content).toString('latin1');
}
