import type { InputTls } from '#collector/inputServer.ts';
import { ConfigError } from './loadOptions.ts';
import { flagName, type CollectorSettings } from './options.ts';
import { readPem } from './readPem.ts';
import { readSecret } from './readSecret.ts';

/** Shorter tokens can be guessed. */
const SHORTEST_TOKEN = 16;

/**
 * Reads the server certificate and key, and the CA certificates for client certificates if applications need them. Returns null if no
 * certificate is configured.
 * @throws ConfigError if a file cannot be read or one of them is missing
 */
export function readOtlpFiles({ otlpCertificate, otlpKey, otlpClientCa }: CollectorSettings): InputTls | null {
  if (otlpCertificate === '' && otlpKey === '' && otlpClientCa === '') {
    return null;
  }
  if (otlpCertificate === '' || otlpKey === '') {
    throw new ConfigError(
      `--${flagName('otlpCertificate')} and --${flagName('otlpKey')} must be set together, and are required for --${flagName('otlpClientCa')}.`,
    );
  }
  return {
    cert: readPem('otlpCertificate', otlpCertificate),
    key: readPem('otlpKey', otlpKey),
    ...(otlpClientCa === '' ? {} : { clientCa: readPem('otlpClientCa', otlpClientCa) }),
  };
}

/**
 * Returns null if the token is not set.
 * @throws ConfigError if the token cannot be read or used
 */
export function readOtlpToken(options: CollectorSettings, key: 'otlpToken' | 'otlpLogsToken'): string | null {
  const token = readSecret(options, key);
  if (token === '') {
    return null;
  }
  if (token.length < SHORTEST_TOKEN || /\s/.test(token)) {
    throw new ConfigError(
      `The token for OTLP must have at least ${SHORTEST_TOKEN} characters and no spaces, such as the output of \`openssl rand -hex 32\`.`,
    );
  }
  return token;
}
