import { dirname, join } from 'node:path';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { notPem, type PemFile } from '../files/pemFiles.ts';
import { entryAt } from '../files/scanFolders.ts';
import { type Flaw, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { TlsPair } from './tlsPairs.ts';
import type { TlsPairUse } from './tlsPairUse.ts';
import { distrust, isLeftOver } from './trust.ts';

const EXTENDED_KEY_USAGE = { server: OID.serverAuth, client: OID.clientAuth } as const;

/** The result of verifying a certificate with some CAs. It is unknown if there are no CAs. */
type Verification =
  | { readonly result: 'accepted' | 'unknown' }
  | { readonly result: 'refused'; readonly reason: string };

const certificatesIn = (files: readonly PemFile[]): Certificate[] => files.flatMap(({ certificates }) => certificates);

/**
 * Verifies a TLS certificate with `ca.crt` beside it, and with the TLS CAs in its organisation's MSP folder.
 *
 * If a CA file refuses the certificate, either file may be wrong, so a third one decides. The finding names the CA file if the third one
 * accepts the certificate, and the certificate otherwise.
 */
export function checkIssuer(
  { pems, findings, now }: Inspection,
  { folder, owner, role }: TlsPair,
  tls: PemFile,
  severities: TlsPairUse['severities'],
): void {
  const inOrganization = (path: string) => (owner === null ? [] : pems.inFolder(join(owner.organizationMsp, path)));
  const roots = inOrganization('tlscacerts');
  const intermediates = inOrganization('tlsintermediatecerts');
  const chain = certificatesIn([tls, ...intermediates, ...pems.inFolder(join(folder, 'tlsintermediatecerts'))]);
  const verifyWith = (authorities: readonly PemFile[]) =>
    verify(chain, certificatesIn(authorities), now, EXTENDED_KEY_USAGE[role]);

  const caPath = join(folder, 'ca.crt');
  const caFile = entryAt(caPath) === 'file' ? pems.read(caPath) : null;
  if (caFile?.isReadable === true && caFile.certificates.length === 0) {
    findings.add(severities.caFile, notPem(caFile, 'certificate'));
  }

  const byCaFile = verifyWith(caFile === null ? [] : [caFile]);
  const byOrganization = verifyWith([...roots, ...intermediates]);
  const [root] = roots;
  if (byCaFile.result === 'refused') {
    const flaw =
      byOrganization.result === 'accepted'
        ? wrongCaFile(tls.file, caPath, byCaFile.reason, dirname(root?.file ?? folder))
        : refusedByCaFile(tls.file, caPath, byCaFile.reason);
    // If the organisation refuses the certificate too, this one finding covers both refusals.
    const isErrorForOrganization = byOrganization.result === 'refused' && severities.organization === 'error';
    findings.add(isErrorForOrganization ? 'error' : severities.caFile, flaw);
  } else if (byOrganization.result === 'refused' && root !== undefined) {
    // cryptogen keeps the CA that issues the TLS certificates in `tlsca`, beside the MSP folder.
    const byIssuingCa = verifyWith(inOrganization('../tlsca'));
    findings.add(
      severities.organization,
      byIssuingCa.result === 'accepted'
        ? wrongOrganizationRoot(root.file)
        : refusedByOrganization(tls.file, root.file, byOrganization.reason),
    );
  }
}

function verify(chain: Certificate[], trusted: Certificate[], now: Date, extendedKeyUsage: string): Verification {
  if (trusted.length === 0) {
    return { result: 'unknown' };
  }
  const reason = distrust(chain, trusted, now, extendedKeyUsage);
  return reason === null ? { result: 'accepted' } : { result: 'refused', reason };
}

const refusedByCaFile = (certificate: string, caFile: string, reason: string): Flaw => ({
  code: 'tls_untrusted',
  file: certificate,
  problem: `${shown(caFile)} does not verify ${shown(certificate)}: ${reason}.`,
  fix: "Issue the TLS certificate with the organisation's current TLS CA, and put that CA's certificate into ca.crt.",
  isLeftOver: isLeftOver(reason),
  related: [certificate, caFile],
});

const wrongCaFile = (certificate: string, caFile: string, reason: string, rootsFolder: string): Flaw => ({
  ...refusedByCaFile(certificate, caFile, reason),
  file: caFile,
  fix: `Replace it with the organisation's TLS CA certificate from ${shown(rootsFolder)}.`,
});

const USE_ORGANIZATION_CA =
  "Issue TLS certificates with the CA in the organisation's tlscacerts, or add their CA there and to the channels.";

const refusedByOrganization = (certificate: string, root: string, reason: string): Flaw => ({
  code: 'tls_untrusted',
  file: certificate,
  problem: `The organisation's TLS CA ${shown(root)} does not verify this certificate: ${reason}.`,
  fix: USE_ORGANIZATION_CA,
  isLeftOver: isLeftOver(reason),
  related: [root],
});

const wrongOrganizationRoot = (root: string): Flaw => ({
  code: 'tls_untrusted',
  file: root,
  problem: "The organisation's MSP folder lacks the TLS CA that issued its members' TLS certificates.",
  fix: USE_ORGANIZATION_CA,
});
