import { tryParseJson } from '#base/json.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { DER, DerReader } from '#fabric/crypto/der.ts';

/** Details that node:crypto does not expose. They are also read from certificates whose key it cannot use. */
export interface CertificateDetails {
  /** `ECDSA P-256`, `Ed25519`, `RSA`, `SM2` …, or the algorithm's OID; null if it cannot be read. */
  readonly key: string | null;
  /** The attributes that Fabric CA adds, such as `hf.Type`. Empty if there are none. */
  readonly attributes: Readonly<Record<string, unknown>>;
}

const EC_PUBLIC_KEY = '1.2.840.10045.2.1';
const ALGORITHMS: ReadonlyMap<string, string> = new Map([
  ['1.2.840.113549.1.1.1', 'RSA'],
  ['1.3.101.112', 'Ed25519'],
  ['1.3.101.113', 'Ed448'],
]);
const CURVES: ReadonlyMap<string, string> = new Map([
  ['1.2.840.10045.3.1.7', 'ECDSA P-256'],
  ['1.3.132.0.33', 'ECDSA P-224'],
  ['1.3.132.0.34', 'ECDSA P-384'],
  ['1.3.132.0.35', 'ECDSA P-521'],
  ['1.3.132.0.10', 'ECDSA secp256k1'],
  ['1.2.156.10197.1.301', 'SM2'],
]);
/** The attributes that Fabric CA adds to a certificate, as JSON. */
const FABRIC_ATTRIBUTES = '1.2.3.4.5.6.7.8.1';

export function certificateDetails(der: Uint8Array): CertificateDetails {
  let key: string | null = null;
  try {
    const fields = new DerReader(der).sequence().sequence();
    fields.optional(0xa0);
    fields.expect(DER.integer);
    for (const _ of ['signature', 'issuer', 'validity', 'subject']) {
      fields.expect(DER.sequence);
    }
    key = keyOf(fields.sequence().sequence());
    fields.optional(0x81);
    fields.optional(0x82);
    const extensions = fields.optional(0xa3);
    return { key, attributes: extensions === null ? {} : attributesOf(new DerReader(extensions.content).sequence()) };
  } catch (error) {
    // Return no attributes if the certificate is not strict DER. OpenSSL accepts such encodings too.
    if (error instanceof CryptoError) {
      return { key, attributes: {} };
    }
    throw error;
  }
}

function keyOf(algorithm: DerReader): string {
  const oid = algorithm.oid();
  if (oid !== EC_PUBLIC_KEY) {
    return ALGORITHMS.get(oid) ?? oid;
  }
  const curve = algorithm.peek === DER.objectIdentifier ? algorithm.oid() : null;
  return curve === null ? 'ECDSA' : (CURVES.get(curve) ?? `ECDSA ${curve}`);
}

function attributesOf(extensions: DerReader): CertificateDetails['attributes'] {
  while (!extensions.done) {
    const extension = extensions.sequence();
    if (extension.oid() === FABRIC_ATTRIBUTES) {
      extension.optional(DER.boolean);
      const { content } = extension.expect(DER.octetString);
      const json = tryParseJson(Buffer.from(content).toString('utf8'));
      return (json as { readonly attrs?: CertificateDetails['attributes'] } | null | undefined)?.attrs ?? {};
    }
  }
  return {};
}
