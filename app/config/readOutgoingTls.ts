import { createSecureContext } from 'node:tls';
import { ConfigError } from './loadOptions.ts';
import { flagName } from './options.ts';
import { readPem } from './readPem.ts';

/** PEM texts. The defaults are the system's CAs and no client certificate. */
export interface OutgoingTls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * Reads the options `…Ca`, `…Certificate` and `…Key` of a destination.
 * @param pair names the certificate and the key if they do not match. The default is their flags
 * @throws ConfigError
 */
export function readOutgoingTls<Name extends 'otlpExport' | 'alertPush' | 'operations'>(
  options: Readonly<Record<`${NoInfer<Name>}${'Ca' | 'Certificate' | 'Key'}`, string>>,
  destination: Name,
  pair?: string,
): OutgoingTls {
  const [caKey, certificateKey, keyKey] = [
    `${destination}Ca`,
    `${destination}Certificate`,
    `${destination}Key`,
  ] as const;
  const files = `--${flagName(certificateKey)} and --${flagName(keyKey)}`;
  if ((options[certificateKey] === '') !== (options[keyKey] === '')) {
    throw new ConfigError(`${files} must be set together.`);
  }
  const ca = options[caKey] === '' ? {} : { ca: readPem(caKey, options[caKey]) };
  if (options[certificateKey] === '') {
    return ca;
  }
  const cert = readPem(certificateKey, options[certificateKey]);
  const key = readPem(keyKey, options[keyKey]);
  try {
    createSecureContext({ cert, key });
  } catch (error) {
    throw new ConfigError(`${pair ?? files} do not form a valid key pair: ${(error as Error).message}`, {
      cause: error,
    });
  }
  return { ...ca, cert, key };
}
