import { ConfigError } from '#app/config/loadOptions.ts';
import { flagName, type ServerSettings } from '#app/config/options.ts';
import { durationMs } from '#base/settings/durations.ts';
import type { ServerOptions } from '#server/options.ts';

/**
 * The certificate of the server; nothing for plain HTTP.
 * @throws ConfigError if only one of the files is set
 */
export function tlsOptions({ tlsCertificate, tlsKey, hsts }: ServerSettings): Pick<ServerOptions, 'tls'> {
  if (tlsCertificate === '' && tlsKey === '') {
    return {};
  }
  if (tlsCertificate === '' || tlsKey === '') {
    throw new ConfigError(`--${flagName('tlsCertificate')} and --${flagName('tlsKey')} must be set together.`);
  }
  return { tls: { certificate: tlsCertificate, key: tlsKey, hstsSeconds: durationMs(hsts) / 1000 } };
}
