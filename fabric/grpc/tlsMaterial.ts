import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { sha256 } from '#base/sha256.ts';
import { GrpcServerError } from './grpcServerError.ts';

/** A certificate, optionally followed by intermediates, and its key. Both in PEM. */
export interface KeyPair {
  readonly certificate: Uint8Array;
  readonly key: Uint8Array;
}

/** Settings whose certificate and key may be replaced while they are in use. */
export interface Renewable {
  /** Absent if the certificate and key are never replaced. */
  readonly onRenewal?: ((listener: (pair: KeyPair) => void) => void) | undefined;
}

/** For an orderer, which must run with expired certificates until its channels have replaced them. */
export interface ExpiryTolerance {
  /** Whether the server starts although its own certificate has expired. */
  readonly mayBeExpired?: boolean | undefined;
  /** The server also accepts clients that were valid this many milliseconds ago. */
  readonly timeShiftMs?: number | undefined;
}

/** TLS settings of a server: its certificate, and the clients that it accepts. */
export interface ServerTls extends Renewable, ExpiryTolerance {
  /** PEM; intermediate certificates may follow. */
  readonly certificate: string | Uint8Array;
  /** PEM. */
  readonly key: string | Uint8Array;
  /** PEM roots of client certificates, if one is required. */
  readonly clientRoots?: readonly (string | Uint8Array)[];
  /** Default false: a client may send a certificate, and is not rejected because of it (Go's `RequestClientCert`). */
  readonly requireClientCertificate?: boolean;
}

/**
 * Checks that a server can use its certificate, key and client roots.
 * @param what name of the certificate in error messages
 * @throws GrpcServerError `bad_certificate`, `bad_key`, `key_mismatch`, `expired_certificate`
 */
export function checkServerTls(
  { certificate, key, clientRoots = [], mayBeExpired = false }: ServerTls,
  what = 'TLS',
): void {
  const parsed = checkKeyPair(certificate, key, what);
  if (!mayBeExpired && parsed.validToDate < new Date()) {
    throw new GrpcServerError(
      'expired_certificate',
      `${named(parsed, what)} expired at ${parsed.validToDate.toISOString()}, so clients would reject it. Issue a new one`,
    );
  }
  for (const root of clientRoots) {
    // OpenSSL ignores what it cannot read, and would then reject clients without a clear reason.
    readCertificate(root, `root certificate for ${what} clients`);
  }
}

/**
 * Checks that a certificate and a key belong together.
 * @throws GrpcServerError `bad_certificate`, `bad_key`, `key_mismatch`
 */
export function checkKeyPair(
  certificate: string | Uint8Array,
  key: string | Uint8Array,
  what: string,
): X509Certificate {
  const parsed = readCertificate(certificate, `${what} certificate`);
  let privateKey: KeyObject;
  try {
    privateKey = createPrivateKey(Buffer.from(key as string));
  } catch (cause) {
    throw new GrpcServerError('bad_key', `cannot read the ${what} key. Check that the file is a PEM private key`, {
      cause,
    });
  }
  if (!parsed.checkPrivateKey(privateKey)) {
    throw new GrpcServerError('key_mismatch', `${named(parsed, what)} does not match the configured private key`);
  }
  return parsed;
}

function readCertificate(pem: string | Uint8Array, what: string): X509Certificate {
  try {
    return new X509Certificate(Buffer.from(pem as string));
  } catch (cause) {
    throw new GrpcServerError('bad_certificate', `cannot read the ${what}. Check that the file is a PEM certificate`, {
      cause,
    });
  }
}

function named({ subject, subjectAltName }: X509Certificate, what: string): string {
  return `the ${what} certificate of ${subject?.replaceAll('\n', ', ') || subjectAltName || '(no subject)'}`;
}

/** SHA-256 of the first certificate of a chain, which binds messages to a TLS connection. @param pem as configured */
export function certificateHash(pem: string | Uint8Array): Uint8Array {
  const [, base64 = ''] =
    /-----BEGIN CERTIFICATE-----([^-]*)-----END/.exec(Buffer.from(pem as string).toString()) ?? [];
  return sha256(Buffer.from(base64, 'base64'));
}
