import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import { issueRevocationList } from '#fabric/crypto/certificateBuilder.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import { serialText } from '#fabric/crypto/serialText.ts';
import type { Issued } from '#fabric/crypto/issueCertificates.ts';
import type { OrganizationPaths } from './materialPaths.ts';

const FILE_NAME = /^revoked-[\da-f]+\.pem$/;

/** Each revoked certificate has its own list, so that commands that run side by side do not lose each other's entries. */
export function revocationFile({ msp }: OrganizationPaths, { serialNumber }: Certificate): string {
  return join(msp, 'crls', `revoked-${serialText(serialNumber)}.pem`);
}

/** Writes a revocation list into the organisation's MSP folder, unless the certificate has one. */
export function writeRevocation(paths: OrganizationPaths, ca: Issued, certificate: Certificate, now: Date): void {
  const list = issueRevocationList(ca, [certificate.serialNumber], { thisUpdate: now });
  addList(revocationFile(paths, certificate), encodePem('X509 CRL', list));
}

/** The files that `writeRevocation` has written. */
export function revocationFiles({ msp }: OrganizationPaths): readonly string[] {
  const folder = join(msp, 'crls');
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.filter((name) => FILE_NAME.test(name)).map((name) => join(folder, name));
}

/** Gives the local MSP of a node the revocation lists of its organisation. */
export function copyRevocations(paths: OrganizationPaths, host: string): void {
  for (const file of revocationFiles(paths)) {
    addList(join(paths.node(host).msp, 'crls', basename(file)), readFileSync(file, 'utf8'));
  }
}

function addList(file: string, text: string): void {
  if (existsSync(file)) {
    return;
  }
  // Write the temporary file outside `crls`, because a node reads every file there.
  const partial = join(dirname(dirname(file)), `${process.pid}.partial`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(partial, text);
  renameSync(partial, file);
}
