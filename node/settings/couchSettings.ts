import { MAX_TIMEOUT_MS } from '#base/clock.ts';
import { DATABASE_PREFIX } from '#base/settings/databasePrefix.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';

/** `ledger.state.couchDBConfig` and `ftl.couchDB` of `core.yaml`. */
export type CouchSettings = ReturnType<typeof couchSettings>;

const SECTION = 'ledger.state.couchDBConfig';
/** Go's cache size is a multiple of this size. */
const CACHE_STEP_MB = 32;

/** @throws FabricConfigError, which never shows the password */
export function couchSettings(config: FabricConfig) {
  const atLeastZero = (name: string, kind: 'count' | 'duration'): number => {
    const value = config.value(`${SECTION}.${name}`, kind);
    if (value < 0) {
      throw badValue(`${SECTION}.${name} must not be negative`);
    }
    return value;
  };
  const address = config.value(`${SECTION}.couchDBAddress`, 'text');
  if (!/^[^\s/@?#]+$/.test(address) || !URL.canParse(`http://${address}`)) {
    throw badValue(
      `${SECTION}.couchDBAddress must be host:port, such as 127.0.0.1:5984, without http://, user and password`,
    );
  }
  const prefix = config.get('ftl.couchDB.databasePrefix', 'text');
  if (prefix !== null && !DATABASE_PREFIX.test(prefix)) {
    throw badValue(
      'ftl.couchDB.databasePrefix must be at most 40 lower-case letters, digits and hyphens, with a letter first',
    );
  }
  return {
    /** `host:port` */
    address,
    username: config.get(`${SECTION}.username`, 'text') ?? '',
    password: password(config),
    /** Retries of a request that gets no response or a status of 500 and above. */
    maxRetries: atLeastZero('maxRetries', 'count'),
    maxRetriesOnStartup: atLeastZero('maxRetriesOnStartup', 'count'),
    /** 0 for none. */
    requestTimeoutMs: Math.min(atLeastZero('requestTimeout', 'duration'), MAX_TIMEOUT_MS),
    /** Documents that one request of a range or rich query asks for. */
    internalQueryLimit: config.positive(`${SECTION}.internalQueryLimit`, 'count') as number,
    /** Documents in one bulk request. */
    maxBatchUpdateSize: config.positive(`${SECTION}.maxBatchUpdateSize`, 'count') as number,
    createGlobalChangesDB: config.value(`${SECTION}.createGlobalChangesDB`, 'switch'),
    /** Size of the cache for chaincode state; 0 disables it. */
    cacheBytes:
      Math.max(0, Math.ceil(config.value(`${SECTION}.cacheSize`, 'count') / CACHE_STEP_MB)) * CACHE_STEP_MB * 2 ** 20,
    // Channel names contain no plus sign, so the databases of two peers cannot have the same name.
    /** The prefix of every database name, so that peers can share a server. If it is empty, the names are a Go peer's. */
    databasePrefix: prefix === null ? '' : `${prefix}+`,
  } as const;
}

function password(config: FabricConfig): string {
  const given = config.get(`${SECTION}.password`, 'text');
  if (config.get('ftl.couchDB.passwordFile', 'path') === null) {
    return given ?? '';
  }
  if (given !== null) {
    throw badValue(`set either ${SECTION}.password or ftl.couchDB.passwordFile`);
  }
  return Buffer.from(config.read('ftl.couchDB.passwordFile'))
    .toString()
    .replace(/\r?\n$/, '');
}
