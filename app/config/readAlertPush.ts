import { getCACertificates } from 'node:tls';
import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { ConfigError } from './loadOptions.ts';
import { environmentName, flagName, type MonitoringSettings, type Options } from './options.ts';
import { type OutgoingTls, readOutgoingTls } from './readOutgoingTls.ts';
import { environmentProxy } from './readProxy.ts';
import { readReceivers } from './readReceivers.ts';
import { readSecret } from './readSecret.ts';

/** Where and how to send alerts. */
export interface AlertPushSettings {
  readonly urls: readonly string[];
  readonly format: Options['alertPushFormat'];
  readonly authorization?: string;
  readonly tls: OutgoingTls;
  readonly receivers?: readonly ReceiverSettings[];
  readonly heartbeat?: ReceiverSettings;
}

/**
 * Returns null if no alerts are to be sent.
 * @throws ConfigError for unusable files and credentials; the message never contains a secret
 */
export function readAlertPush(options: MonitoringSettings): AlertPushSettings | null {
  const { alertPush: urls, alertPushFormat: format, alertHeartbeat } = options;
  const receivers = readReceivers(options.receivers, process.env);
  if (urls.length === 0 && receivers.length === 0 && alertHeartbeat === '') {
    return null;
  }
  const variable = environmentName('alertPushAuthorization');
  if (urls.map((url) => new URL(url)).some(({ username, password }) => username !== '' || password !== '')) {
    throw new ConfigError(`--${flagName('alertPush')} must not contain a user or password. Set ${variable}.`);
  }
  const authorization = readSecret(options, 'alertPushAuthorization');
  if (!/^[\x20-\x7e]*$/.test(authorization)) {
    throw new ConfigError(`${variable} must consist of ASCII characters, such as \`Bearer TOKEN\`.`);
  }
  const tls = readOutgoingTls(options, 'alertPush');
  return {
    urls,
    format,
    ...(authorization !== '' && { authorization }),
    tls,
    ...(receivers.length > 0 && { receivers }),
    ...(alertHeartbeat !== '' && { heartbeat: readHeartbeat(new URL(alertHeartbeat), tls) }),
  };
}

/** The heartbeat goes to a different service than `alertPush`, so it gets none of the credentials of `alertPush`. */
function readHeartbeat(url: URL, { ca }: OutgoingTls): ReceiverSettings {
  const flag = `--${flagName('alertHeartbeat')}`;
  if (url.username + url.password !== '') {
    throw new ConfigError(
      `${flag} must not contain a user or password. Use an address with a token in its path or query.`,
    );
  }
  // Keep the default CAs too, so that the CAs of a private Alertmanager do not prevent connections to a public service.
  const tls = ca === undefined ? {} : { ca: [...getCACertificates('default'), ca].flat() };
  return { format: 'webhook', url: url.href, flag, tls, proxy: environmentProxy(url, process.env) };
}
