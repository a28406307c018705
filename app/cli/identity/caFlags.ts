import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { CaClient } from '#fabric/ca/caClient.ts';
import { CaError } from '#fabric/ca/caError.ts';
import { decodePem } from '#fabric/crypto/pem.ts';
import { textOfError } from '#base/errorText.ts';

/** The options of all subcommands of `ftl identity`. */
export interface CaFlags {
  readonly url: string;
  readonly msp: string;
  readonly caName?: string;
  readonly tlsRoots?: string;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly json?: boolean;
}

/** No message repeats `--url`, which may contain a secret. @throws CaError `bad_input` */
export function clientOf(flags: CaFlags, onNote: (text: string) => void): CaClient {
  const url = URL.parse(flags.url);
  if (url === null || !['http:', 'https:'].includes(url.protocol)) {
    throw new CaError('bad_input', '--url must have the form https://HOST:PORT');
  }
  if (url.username !== '' || url.password !== '') {
    throw new CaError(
      'bad_input',
      '--url must not contain a name or secret, because other users can see the command line. Give the name as the argument, and the secret with --secret-file or on standard input',
    );
  }
  const { tlsRoots, clientCertificate, clientKey } = flags;
  if (url.protocol === 'http:' && (tlsRoots ?? clientCertificate) !== undefined) {
    throw new CaError('bad_input', '--tls-roots and --client-certificate need https:// in --url');
  }
  if ((clientCertificate === undefined) !== (clientKey === undefined)) {
    throw new CaError('bad_input', '--client-certificate and --client-key must be given together');
  }
  if (url.protocol === 'http:' && !/^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(url.hostname)) {
    onNote('With http://, others on the network can read secrets and replace the CA certificates. Use https://');
  }
  const tls = {
    ...(tlsRoots !== undefined && { ca: readPem('--tls-roots', tlsRoots) }),
    ...(clientCertificate !== undefined && { cert: readPem('--client-certificate', clientCertificate) }),
    ...(clientKey !== undefined && { key: readPem('--client-key', clientKey) }),
  };
  try {
    createSecureContext(tls);
  } catch (cause) {
    throw new CaError('bad_input', `cannot use --client-certificate with --client-key: ${textOfError(cause)}`, {
      cause,
    });
  }
  return new CaClient({ url, caName: flags.caName ?? null, tls });
}

/** @throws CaError `bad_input` */
export function readPem(flag: string, file: string): Buffer {
  const bytes = readFlagFile(flag, file);
  if (decodePem(bytes) === null) {
    throw new CaError('bad_input', `${flag}: ${file} is not a PEM file`);
  }
  return bytes;
}

/** @throws CaError `bad_input` */
export function readFlagFile(flag: string, file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new CaError('bad_input', `${flag}: ${textOfError(cause)}`, { cause });
  }
}
