import type { X509Certificate } from 'node:crypto';
import { tryOr } from '#base/tryOr.ts';
import { certificateDetails } from '#fabric/protos/certificateDetails.ts';
import type { CertificateView } from '#fabric/protos/serializedIdentity.ts';
import { CERTIFICATE_ROLES, type CertificateRole, type SeenCertificate } from '#trace/record/recordedNetwork.ts';
import { printable } from './printable.ts';

/** The place in a block at which a certificate was found. */
export interface CertificatePlace {
  readonly msp: string;
  /** The role to record if the certificate does not state a role. */
  readonly role: CertificateRole;
  readonly use: SeenCertificate['use'];
}

/** Describes a certificate; null if its validity cannot be read. The key may be of a kind that Node.js cannot use, such as SM2. */
export function certificateFields(view: CertificateView, place: CertificatePlace): SeenCertificate | null {
  const { x509, commonName, organizationalUnits } = view;
  const notBefore = timestampOf(x509.validFromDate);
  const notAfter = timestampOf(x509.validToDate);
  if (notBefore === null || notAfter === null) {
    return null;
  }
  const { key, attributes } = certificateDetails(x509.raw);
  const type = CERTIFICATE_ROLES.find((role) => role === attributes['hf.Type'] && role !== 'ca');
  const role = place.role === 'ca' ? 'ca' : (view.role ?? type ?? place.role);
  return {
    fingerprint: view.fingerprint,
    msp: printable(place.msp),
    ...(commonName === null ? {} : { name: printable(commonName) }),
    role,
    use: place.use,
    subject: distinguishedName(x509.subject),
    issuer: distinguishedName(x509.issuer),
    serial: x509.serialNumber.toLowerCase(),
    ...(organizationalUnits.length === 0 ? {} : { units: organizationalUnits.map(printable) }),
    not_before: notBefore,
    not_after: notAfter,
    ...(key === null ? {} : { key: key === 'RSA' ? `RSA ${rsaBits(x509) ?? ''}`.trim() : key }),
  };
}

export function timestampOf(date: Date): string | null {
  const year = date.getUTCFullYear();
  return year >= 0 && year <= 9999 ? date.toISOString() : null;
}

/** Converts a name from OpenSSL's format, one attribute per line, to the format of RFC 4514. */
export function distinguishedName(lines: string | undefined): string {
  return printable((lines ?? '').split('\n').toReversed().join(','));
}

function rsaBits(x509: X509Certificate): number | null {
  return tryOr(() => x509.publicKey.asymmetricKeyDetails?.modulusLength ?? null, null);
}
