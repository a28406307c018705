import type { InputTls } from '#collector/inputServer.ts';
import { ConfigError } from './loadOptions.ts';
import { flagName, type CollectorSettings } from './options.ts';
import { readPem } from './readPem.ts';

/**
 * Reads the server certificate and key, and the CA certificates for client certificates if senders need them.
 * @throws ConfigError if a file is not set or cannot be read
 */
export function readBeatsFiles(options: CollectorSettings): InputTls {
  const { beatsCertificate, beatsKey, beatsClientCa } = options;
  if (beatsCertificate === '' || beatsKey === '') {
    throw new ConfigError(
      `The Beats input uses TLS, so --${flagName('beatsCertificate')} and --${flagName('beatsKey')} are required. On a trusted network, --beats tcp://HOST:PORT disables TLS.`,
    );
  }
  return {
    cert: readPem('beatsCertificate', beatsCertificate),
    key: readPem('beatsKey', beatsKey),
    ...(beatsClientCa === '' ? {} : { clientCa: readPem('beatsClientCa', beatsClientCa) }),
  };
}
