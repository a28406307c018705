import { join } from 'node:path';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { ServerSettings, StorePlace, Options } from '#app/config/options.ts';
import { doubtfulRetention, durationMs } from '#base/settings/durations.ts';
import { readText } from '#base/readText.ts';
import type { AccessOptions } from '#server/access/access.ts';
import { storeFolder } from '../store/configuredStore.ts';

const SHORTEST_TOKEN = 16;

/** One file serves all networks of the process. */
export function accountsFileOf(options: Pick<Options, 'accounts' | 'store' | 'networkFolder'>): string {
  return options.accounts === '' ? join(storeFolder(options), 'accounts.db') : options.accounts;
}

/** @throws ConfigError if the file of the metrics token cannot be used */
export function accessOptions(options: ServerSettings & StorePlace): AccessOptions {
  const { signIn, forgetSignIn, metricsTokenFile, auditTrailRetention } = options;
  if (metricsTokenFile !== '') {
    checkTokenFile(metricsTokenFile);
  }
  return {
    file: accountsFileOf(options),
    signIn,
    forgetSignIn,
    ...(metricsTokenFile === '' ? {} : { metricsTokenFile }),
    ...(auditTrailRetention === '' ? {} : { trailKeptMs: durationMs(auditTrailRetention) }),
    isTrailKeptInDoubt: doubtfulRetention(auditTrailRetention) !== null,
  };
}

function checkTokenFile(path: string): void {
  let token: string;
  try {
    token = readText(path).trim();
  } catch (cause) {
    throw new ConfigError(`metricsTokenFile: cannot read ${path}: ${(cause as Error).message}`, { cause });
  }
  if (token.length < SHORTEST_TOKEN || /\s/.test(token)) {
    throw new ConfigError(
      `metricsTokenFile: ${path} must contain a token of at least ${SHORTEST_TOKEN} characters, such as the output of \`openssl rand -hex 32\`.`,
    );
  }
}
