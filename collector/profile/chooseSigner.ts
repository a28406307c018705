import { X509Certificate } from 'node:crypto';
import { catching, tryOr } from '#base/tryOr.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { attempt, pemBlocks } from './documents.ts';
import { PROFILE_TEXTS } from './texts.ts';
import type { WalletIdentity } from './wallet.ts';

export interface SignerWish {
  readonly mspId: string;
  /** The option `identity`. */
  readonly label?: string | undefined;
  /** The MSP's root and intermediate CAs (PEM), if known. They tell whether an identity without an MSP ID belongs to it. */
  readonly issuers?: Uint8Array | undefined;
  /** Without `issuers`, prefers an identity whose CA names the same organisation as these certificates (PEM). */
  readonly tlsRoots?: Uint8Array | undefined;
}

const MAX_LABELS = 20;

/**
 * Chooses an identity of an MSP that can sign: a user before an administrator, and a node's identity only if its label is given.
 * @throws SourceProblem
 */
export function chooseSigner(identities: readonly WalletIdentity[], wish: SignerWish): Signer {
  const { mspId, label = '' } = wish;
  const named = identities.filter((one) => label === '' || one.label === label);
  if (named.length === 0 && identities.length > 0) {
    const list = [...new Set(identities.map((one) => one.label))].slice(0, MAX_LABELS);
    throw new SourceProblem(PROFILE_TEXTS.unknownLabel({ label, labels: { list } }));
  }
  const issuers = certificatesIn(wish.issuers);
  const candidates = named
    .filter((identity) => (identity.mspId ?? mspId) === mspId)
    .flatMap((identity) => certificatesIn(identity.certificate).map((x509) => ({ identity, x509 })))
    .filter(({ x509 }) => label !== '' || !/\bOU=(peer|orderer)\b/.test(x509.subject))
    .filter(({ x509 }) => issuers.length === 0 || issuers.some(({ publicKey }) => x509.verify(publicKey)));
  const rank = ({ identity, x509 }: (typeof candidates)[number]) =>
    2 * Number(identity.mspId === null && !sharesOrganization(identity, wish.tlsRoots)) +
    Number(/\b(OU|CN)=\S*admin/i.test(x509.subject));
  const ranked = candidates.map((candidate) => ({ candidate, place: rank(candidate) }));
  let problem: SourceProblem | undefined;
  for (const { candidate } of ranked.toSorted((a, b) => a.place - b.place)) {
    const signer = attempt(() => signerOf(candidate.identity, candidate.x509, mspId));
    if (signer instanceof Signer) {
      return signer;
    }
    problem ??= signer;
  }
  throw problem ?? new SourceProblem(PROFILE_TEXTS.noIdentity({ msp: mspId }));
}

function signerOf(
  { label, certificate, keys }: WalletIdentity,
  { validToDate }: X509Certificate,
  mspId: string,
): Signer {
  if (validToDate.getTime() < Date.now()) {
    throw new SourceProblem(PROFILE_TEXTS.expired({ label, date: validToDate.toISOString().slice(0, 10) }));
  }
  for (const keyPem of keys()) {
    const signer = catching(CryptoError, () => new Signer({ mspId, keyPem, certificatePem: certificate }), null);
    if (signer !== null) {
      return signer;
    }
  }
  throw new SourceProblem(PROFILE_TEXTS.noKey({ label }));
}

/** Whether the CA of an identity names the same organisation as one of these CAs, or as the CA of these servers (PEM). */
export function sharesOrganization({ certificate }: WalletIdentity, tlsRoots: Uint8Array | undefined): boolean {
  return !issuingOrganizations(certificate).isDisjointFrom(issuingOrganizations(tlsRoots));
}

const issuingOrganizations = (pem: string | Uint8Array | undefined) =>
  new Set(certificatesIn(pem).map(({ ca, subject, issuer }) => organizationOf(ca ? subject : issuer)));

const organizationOf = (name: string): string => /^O=(.*)$/m.exec(name)?.[1] ?? name;

function certificatesIn(pem: string | Uint8Array = ''): X509Certificate[] {
  return pemBlocks(Buffer.from(pem).toString()).flatMap((block) => {
    return tryOr(() => [new X509Certificate(block)], []);
  });
}
