import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { ConfigError } from './loadOptions.ts';
import { environmentName, flagName, type MonitoringSettings, type Options } from './options.ts';
import { type OutgoingTls, readOutgoingTls } from './readOutgoingTls.ts';
import { readReceivers } from './readReceivers.ts';
import { readSecret } from './readSecret.ts';

/** Where and how to send alerts. */
export interface AlertPushSettings {
  readonly urls: readonly string[];
  readonly format: Options['alertPushFormat'];
  readonly authorization?: string;
  readonly tls: OutgoingTls;
  readonly receivers?: readonly ReceiverSettings[];
}

/**
 * Returns null if no alerts are to be sent.
 * @throws ConfigError for unusable files and credentials; the message never contains a secret
 */
export function readAlertPush(options: MonitoringSettings): AlertPushSettings | null {
  const { alertPush: urls, alertPushFormat: format } = options;
  const receivers = readReceivers(options.receivers, process.env);
  if (urls.length === 0 && receivers.length === 0) {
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
  return {
    urls,
    format,
    ...(authorization !== '' && { authorization }),
    tls: readOutgoingTls(options, 'alertPush'),
    ...(receivers.length > 0 && { receivers }),
  };
}
