import { X509Certificate } from 'node:crypto';
import { sameBytes } from '#base/bytes.ts';
import { tryOr } from '#base/tryOr.ts';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import { isValidFor } from '#fabric/crypto/hostNames.ts';
import { CertificatePool, findChains } from '#fabric/msp/certificateChain.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';
import { type Flaw, shown } from '../findings.ts';
import { hasOwnName } from '../msp/authorityNames.ts';
import { isValidAt, nameOf } from './validity.ts';

export const tlsAuthoritiesOf = (msp: X509Msp): Certificate[] => [...msp.tlsRoots, ...msp.tlsIntermediates];

/** Whether a CA has the issuer's name, which no other CA has, but another key, as after generating a network's material again. */
export function hasNamesakeIssuer(certificate: Certificate, authorities: readonly Certificate[]): boolean {
  const named = authorities.filter(({ rawSubject }) => sameBytes(rawSubject, certificate.rawIssuer));
  return named.some((one) => hasOwnName(one, named)) && !named.some((one) => certificate.signedBy(one));
}

export const NAMESAKE =
  'its issuer has the same name but another key, which suggests that one of them is left over from an earlier network';

/** Whether a certificate was refused for that reason. */
export const isLeftOver = (reason: string | null | undefined): boolean => reason === NAMESAKE;

/**
 * Why a TLS client that trusts these CAs would refuse a certificate. Null if it would not, or if the certificate itself has expired.
 * @param chain the certificate, and any intermediate certificates
 */
export function distrust(
  [certificate, ...intermediates]: readonly Certificate[],
  trusted: readonly Certificate[],
  now: Date,
  usage?: string,
): string | null {
  if (certificate === undefined || !isValidAt(certificate, now)) {
    return null;
  }
  const anchors = { roots: new CertificatePool(trusted), intermediates: new CertificatePool(intermediates) };
  const { chains, reason } = findChains(certificate, anchors, now, usage);
  if (chains.length > 0) {
    return null;
  }
  const expired = trusted.find((one) => !isValidAt(one, now) && certificate.signedBy(one));
  if (expired !== undefined) {
    return `the certificate of the CA ${nameOf(expired)} has expired or is not valid yet`;
  }
  return hasNamesakeIssuer(certificate, [...trusted, ...intermediates]) ? NAMESAKE : reason;
}

export const hasName = ({ raw }: Certificate, host: string): boolean =>
  tryOr(() => isValidFor({ x509: new X509Certificate(raw) }, host), false);

export function namesText({ raw }: Certificate): string {
  const names = tryOr(() => new X509Certificate(raw).subjectAltName, undefined)?.replaceAll(/DNS:|IP Address:/g, '');
  return names === undefined ? 'It has no subject alternative names.' : `Its names are ${names}.`;
}

/** @param dialled where the name comes from, such as a setting and its file. Null for the name of the node's folder */
export function nameMissing(
  file: string,
  certificate: Certificate,
  host: string,
  dialled: { readonly name: string; readonly file: string } | null,
): Flaw {
  return {
    code: 'tls_name_missing',
    file,
    problem: `The TLS certificate lacks the name ${host}, which ${dialled === null ? 'its folder has' : `others dial (${dialled.name} in ${shown(dialled.file)})`}. ${namesText(certificate)}`,
    fix: `Use one of the certificate's names as the address, or issue it again with ${host} (\`--csr.hosts\` of fabric-ca-client, \`SANS\` of cryptogen).`,
    related: dialled === null ? [] : [dialled.file],
  };
}
