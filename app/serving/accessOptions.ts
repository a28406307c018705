import { join } from 'node:path';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { ServerSettings, StoreSettings, Options } from '#app/config/options.ts';
import { readElasticsearch } from '#app/config/readElasticsearch.ts';
import { durationMs } from '#base/settings/durations.ts';
import { formatAddress, parseAddress } from '#base/settings/elasticsearchAddress.ts';
import { readText } from '#base/readText.ts';
import type { AccessOptions } from '#server/access/access.ts';
import type { ClusterOptions } from '#server/access/elasticsearch/locatedAccounts.ts';
import { isSharedStore, storeFolder } from '../store/configuredStore.ts';

const SHORTEST_TOKEN = 16;

/** One file serves all networks of the process. */
export function accountsFileOf(options: Pick<Options, 'accounts' | 'store' | 'networkFolder'>): string {
  return options.accounts === '' ? join(storeFolder(options), 'accounts.db') : options.accounts;
}

/**
 * Returns the cluster that keeps the accounts of all networks, or could keep them; null if they are always in the file.
 * @throws ConfigError
 */
export function accountsClusterOf(
  options: Pick<Options, 'accounts' | 'accountsIn'> & StoreSettings,
): ClusterOptions | null {
  const { accounts, accountsIn, store } = options;
  const url = accountsIn.includes(':') ? accountsIn : store;
  if (accountsIn === 'file' || (accountsIn === 'auto' && !isSharedStore(options))) {
    return null;
  }
  if (!isSharedStore({ store: url })) {
    throw new ConfigError('Accounts can be in Elasticsearch only with a store there. Set --store elasticsearch:URL.');
  }
  const whileEmpty = accountsIn !== 'auto' ? 'move' : accounts === '' ? 'existing file' : 'file';
  return {
    url: formatAddress(parseAddress(url, (message) => new ConfigError(message))),
    access: readElasticsearch(options),
    whileEmpty,
  };
}

/** @throws ConfigError if the file of the metrics token cannot be used */
export function accessOptions(options: ServerSettings & StoreSettings): AccessOptions {
  const { signIn, forgetSignIn, metricsTokenFile, auditTrailRetention } = options;
  if (metricsTokenFile !== '') {
    checkTokenFile(metricsTokenFile);
  }
  const cluster = accountsClusterOf(options);
  return {
    file: accountsFileOf(options),
    ...(cluster === null ? {} : { cluster }),
    signIn,
    forgetSignIn,
    ...(metricsTokenFile === '' ? {} : { metricsTokenFile }),
    ...(auditTrailRetention === '' ? {} : { trailKeptMs: durationMs(auditTrailRetention) }),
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
