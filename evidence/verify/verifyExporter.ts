import { createPublicKey, type KeyObject, X509Certificate } from 'node:crypto';
import { tryOr } from '#base/tryOr.ts';
import type { ArchiveReader } from '../archive/archiveReader.ts';
import { keyFingerprint, publicKeyOf, signatureHolds } from '../exporter.ts';
import { LIMITS, type Manifest, PUBLIC_KEY, SIGNATURE } from '../format.ts';
import {
  authorityName,
  type ExporterAuthority,
  exporterAuthority,
  type VouchingConfiguration,
} from './exporterCertificate.ts';
import type { Report } from './report.ts';
import type { Trust } from './trust.ts';

/** Checks the exporter's signature. Returns the certificate of the key that made it; null if there is none. */
export async function verifyExporterSignature(
  archive: ArchiveReader,
  manifest: Uint8Array,
  { key, certificate }: Manifest['exporter'],
  report: Report,
): Promise<X509Certificate | null> {
  const pem = await archive.read(PUBLIC_KEY, LIMITS.certificateBytes);
  const signature = await archive.read(SIGNATURE, LIMITS.certificateBytes);
  const publicKey = pem === null ? null : keyIn(pem);
  const isSigned =
    publicKey !== null &&
    signature !== null &&
    keyFingerprint(publicKey) === key &&
    signatureHolds(publicKey, manifest, signature);
  if (!isSigned) {
    report.fail('exporter_signature', 'The exporter did not sign this list of files, or it was changed since.');
    return null;
  }
  const found = certificate === null ? null : certificateIn(certificate);
  if (certificate !== null && publicKeyOf(found ?? undefined)?.equals(publicKey) !== true) {
    report.fail('exporter_certificate', "The certificate of the exporter does not belong to the exporter's key.");
    return null;
  }
  report.add(
    'proved',
    'exporter_signature',
    `The holder of the key ${key} signed the list of files with their hashes. Ask the exporter for this fingerprint.`,
  );
  return found;
}

/** Says whether a CA vouches for the name in the exporter's certificate. */
export function reportExporterName(
  certificate: X509Certificate | null,
  configurations: readonly VouchingConfiguration[],
  trust: Trust,
  report: Report,
): { readonly certificate: string | null; readonly vouchedBy: ExporterAuthority | null } {
  if (certificate === null) {
    return { certificate: null, vouchedBy: null };
  }
  const vouchedBy = exporterAuthority(certificate.toString(), configurations, trust);
  // Node has no subject for a certificate whose subject is empty.
  const name = (certificate.subject as string | undefined)?.replaceAll('\n', ', ') ?? '';
  if (vouchedBy === null) {
    report.add(
      'stated',
      'exporter_name',
      `The exporter claims to be ${name}. No CA of the channel or of --trust vouches for this certificate. Either it is revoked, or anyone could have created it.`,
    );
  } else {
    report.add('proved', 'exporter_name', `The exporter is ${name}. ${authorityName(vouchedBy)} vouches for it.`);
  }
  return { certificate: name, vouchedBy };
}

function keyIn(pem: Buffer): KeyObject | null {
  return tryOr(() => createPublicKey(pem), null);
}

function certificateIn(pem: string): X509Certificate | null {
  return tryOr(() => new X509Certificate(pem), null);
}
