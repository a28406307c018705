import type { Certificate } from '#fabric/crypto/certificate.ts';
import { OID } from '#fabric/crypto/certificateExtensions.ts';
import { breaksNameConstraints } from './nameConstraints.ts';

/** As in Go, this limits the cost of cross-signed CAs. */
const MAX_SIGNATURE_CHECKS = 100;

/** Certificates to build chains from, without duplicates. */
export class CertificatePool {
  readonly #bySubject = new Map<string, Certificate[]>();
  readonly #all = new Set<string>();

  constructor(certificates: readonly Certificate[]) {
    for (const certificate of certificates) {
      if (!this.#all.has(certificate.fingerprint)) {
        this.#all.add(certificate.fingerprint);
        const key = nameKey(certificate.rawSubject);
        this.#bySubject.set(key, [...(this.#bySubject.get(key) ?? []), certificate]);
      }
    }
  }

  contains(certificate: Certificate): boolean {
    return this.#all.has(certificate.fingerprint);
  }

  possibleParents(certificate: Certificate): readonly Certificate[] {
    return this.#bySubject.get(nameKey(certificate.rawIssuer)) ?? [];
  }
}

export interface TrustAnchors {
  readonly roots: CertificatePool;
  readonly intermediates: CertificatePool;
}

/** Chains from the certificate (first) to a root (last), or the reason if there are none. */
export interface ChainResult {
  readonly chains: readonly (readonly Certificate[])[];
  readonly reason: string;
}

/**
 * All chains that Go's `Certificate.Verify` finds with Fabric's options: at the given time, and for the extended key usage of TLS servers
 * if certificates restrict their usage (Go's default, which Fabric does not change).
 */
export function findChains(
  leaf: Certificate,
  anchors: TrustAnchors,
  at: Date,
  usage: string = OID.serverAuth,
): ChainResult {
  const found: (readonly Certificate[])[] = [];
  let reason = 'certificate signed by unknown authority';
  let checks = 0;

  const extend = (chain: readonly Certificate[]): void => {
    const child = chain.at(-1) as Certificate;
    const consider = (parent: Certificate, isRoot: boolean): void => {
      if (chain.some((one) => sameHolder(one, parent)) || ++checks > MAX_SIGNATURE_CHECKS) {
        return;
      }
      if (!child.signedBy(parent)) {
        reason = 'the name of the issuing CA matches, but its key does not, or it is not allowed to sign certificates';
        return;
      }
      const problem = problemOf(parent, chain, isRoot ? 'root' : 'intermediate', at);
      if (problem !== null) {
        reason = problem;
      } else if (isRoot) {
        found.push([...chain, parent]);
      } else {
        extend([...chain, parent]);
      }
    };
    for (const root of anchors.roots.possibleParents(child)) {
      consider(root, true);
    }
    for (const intermediate of anchors.intermediates.possibleParents(child)) {
      consider(intermediate, false);
    }
  };

  const problem = problemOf(leaf, [], 'leaf', at);
  if (problem !== null) {
    return { chains: [], reason: problem };
  }
  if (anchors.roots.contains(leaf)) {
    found.push([leaf]);
  } else {
    extend([leaf]);
  }
  const usable = found.filter((chain) => allowsUsage(chain, usage));
  if (usable.length === 0 && found.length > 0) {
    reason = 'incompatible extended key usage';
  }
  return { chains: usable, reason };
}

/** Why a certificate is invalid at its position in a chain; null if it is valid (Go, `isValid`). */
function problemOf(
  certificate: Certificate,
  below: readonly Certificate[],
  place: 'leaf' | 'intermediate' | 'root',
  at: Date,
): string | null {
  const { unhandledCritical, basicConstraints } = certificate.extensions;
  if (unhandledCritical.length > 0) {
    return `unknown critical extension ${unhandledCritical[0]}`;
  }
  if (at < certificate.notBefore) {
    return 'the CA certificate is not valid yet when the certificate becomes valid';
  }
  if (at > certificate.notAfter) {
    return 'the CA certificate had expired when the certificate was issued';
  }
  if (place !== 'leaf' && breaksNameConstraints(certificate, below)) {
    return 'a name is not permitted by the name constraints of the CA';
  }
  if (place === 'intermediate' && basicConstraints?.isCa !== true) {
    return 'the issuer is not a CA';
  }
  const limit = basicConstraints?.maxPathLength ?? null;
  return limit !== null && below.length - 1 > limit ? 'too many intermediate CAs for the path length constraint' : null;
}

function allowsUsage(chain: readonly Certificate[], usage: string): boolean {
  return chain.every(({ extensions: { extendedKeyUsage: usages } }) => {
    // As in Go, an empty list restricts nothing.
    return usages === null || usages.length === 0 || usages.includes(OID.anyExtendedKeyUsage) || usages.includes(usage);
  });
}

/** Same name, key and alternative names: another certificate of a CA that is already in the chain. */
function sameHolder(one: Certificate, other: Certificate): boolean {
  return (
    Buffer.compare(one.rawSubject, other.rawSubject) === 0 &&
    Buffer.compare(one.rawPublicKey, other.rawPublicKey) === 0 &&
    Buffer.compare(one.extensions.rawSubjectAltName, other.extensions.rawSubjectAltName) === 0
  );
}

function nameKey(rawName: Uint8Array): string {
  return Buffer.from(rawName.buffer, rawName.byteOffset, rawName.byteLength).toString('latin1');
}

/**
 * Go 1.14's rule, which Fabric keeps: if a CA has name constraints, a certificate without alternative names must not have a common name
 * that looks like a host name (Fabric, `verifyLegacyNameConstraints`).
 */
export function breaksLegacyNameConstraints(chain: readonly Certificate[]): boolean {
  const [leaf, ...authorities] = chain;
  return (
    leaf !== undefined &&
    leaf.extensions.subjectAltNames === null &&
    looksLikeHost(leaf.subject.commonName ?? '') &&
    authorities.some(({ extensions }) => extensions.nameConstraints !== null)
  );
}

function looksLikeHost(name: string): boolean {
  const host = name.endsWith('.') ? name.slice(0, -1) : name;
  return (
    host !== '' &&
    host.split('.').every((part, index) => (index === 0 && part === '*') || /^[A-Za-z0-9_:][A-Za-z0-9_:-]*$/.test(part))
  );
}
