import { generateKeyPairSync, type KeyObject, randomBytes } from 'node:crypto';
import {
  authorityExtensions,
  extendedKeyUsageExtension,
  issueCertificate,
  type KeyedCertificate,
  memberExtensions,
  subjectAltNameExtension,
} from '#fabric/crypto/certificateBuilder.ts';
import type { ServerTls } from '#fabric/grpc/tlsMaterial.ts';

const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';
const YEAR_MS = 365 * 24 * 3600 * 1000;
/** How far certificates are backdated, because the clocks of chaincode on other machines may be slow. */
const BACKDATED_MS = 24 * 3600 * 1000;

/** A name that the listener's certificate always includes. */
export const LISTENER_NAME = 'localhost';

/** PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

export interface LaunchCertificate {
  readonly pair: KeyPair;
  /** Revokes the certificate when the launch is over, so that it cannot open new streams. */
  revoke(): void;
}

/**
 * Controls which chaincode may register under which ID. A certificate authority that lives as long as the process issues one certificate
 * for each launch. It identifies that chaincode, so nothing else on the machine can impersonate it (core/chaincode/accesscontrol).
 */
export class ChaincodeCertificates {
  readonly #authority: KeyedCertificate;
  readonly #packageIds = new Map<string, string>();

  constructor() {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const request = { commonName: 'chaincode authority', key: privateKey, extensions: authorityExtensions(privateKey) };
    const certificate = issueCertificate({ ...request, ...validity() }, { certificate: null, privateKey });
    this.#authority = { certificate, privateKey };
  }

  /** PEM: the root that both ends trust. */
  get root(): string {
    return this.#authority.certificate.pem;
  }

  /** @param names host names and addresses under which chaincode reaches the peer */
  server(names: readonly string[]): KeyPair {
    return this.#issue(names[0] ?? 'localhost', [
      extendedKeyUsageExtension([SERVER_AUTH]),
      subjectAltNameExtension([...new Set([...names, LISTENER_NAME])]),
    ]).pair;
  }

  /** TLS settings of a listener that accepts only chaincode with a certificate from this authority. @param names as for `server` */
  listenerTls(names: readonly string[]): ServerTls {
    return { ...this.server(names), clientRoots: [this.root], requireClientCertificate: true };
  }

  /** Issues the certificate of one launch. */
  client(packageId: string): LaunchCertificate {
    // Truncate the ID, because a common name has at most 64 characters. Only the certificate's hash identifies the launch.
    const { pair, fingerprint } = this.#issue(packageId.slice(0, 64), [extendedKeyUsageExtension([CLIENT_AUTH])]);
    this.#packageIds.set(fingerprint, packageId);
    return { pair, revoke: () => void this.#packageIds.delete(fingerprint) };
  }

  /** Null for a certificate that was not issued here, or whose launch is over. */
  packageIdOf(certificateHash: Uint8Array): string | null {
    return this.#packageIds.get(Buffer.from(certificateHash).toString('hex')) ?? null;
  }

  #issue(
    commonName: string,
    extensions: ReturnType<typeof memberExtensions>,
  ): { readonly pair: KeyPair; readonly fingerprint: string } {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const issued = [...memberExtensions(this.#authority.certificate), ...extensions];
    const certificate = issueCertificate(
      { commonName, key: privateKey, extensions: issued, ...validity() },
      this.#authority,
    );
    return { pair: { certificate: certificate.pem, key: keyPem(privateKey) }, fingerprint: certificate.fingerprint };
  }
}

function validity(): { serialNumber: Uint8Array; notBefore: Date; notAfter: Date } {
  const serialNumber = randomBytes(16);
  // A positive INTEGER without a leading zero.
  serialNumber[0] = ((serialNumber[0] as number) & 0x7f) | 0x40;
  const now = Date.now();
  return { serialNumber, notBefore: new Date(now - BACKDATED_MS), notAfter: new Date(now + 10 * YEAR_MS) };
}

function keyPem(key: KeyObject): string {
  return key.export({ format: 'pem', type: 'pkcs8' });
}
