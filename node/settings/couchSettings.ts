import { DATABASE_PREFIX } from '#base/settings/databasePrefix.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { FabricConfigError } from './fabricConfigError.ts';

/** `ledger.state.couchDBConfig` and `ftl.couchDB` of `core.yaml`. */
export interface CouchSettings {
  /** `host:port` */
  readonly address: string;
  readonly username: string;
  readonly password: string;
  /** Retries of a request that gets no response or a status of 500 and above. */
  readonly maxRetries: number;
  readonly maxRetriesOnStartup: number;
  /** 0 for none. */
  readonly requestTimeoutMs: number;
  /** Documents that one request of a range or rich query asks for. */
  readonly internalQueryLimit: number;
  /** Documents in one bulk request. */
  readonly maxBatchUpdateSize: number;
  readonly createGlobalChangesDB: boolean;
  /** Size of the cache for chaincode state; 0 disables it. */
  readonly cacheBytes: number;
  /** The prefix of every database name, so that peers can share a server. If it is empty, the names are a Go peer's. */
  readonly databasePrefix: string;
}

const SECTION = 'ledger.state.couchDBConfig';
/** Go's cache size is a multiple of this size. */
const CACHE_STEP_MB = 32;
/** The longest timeout. Node fires a timer with a longer delay immediately. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/** @throws FabricConfigError, which never shows the password */
export function couchSettings(config: FabricConfig): CouchSettings {
  const atLeastZero = (name: string, kind: 'count' | 'duration'): number => {
    const value = config.value(`${SECTION}.${name}`, kind);
    if (value < 0) {
      throw bad(`${SECTION}.${name} must not be negative`);
    }
    return value;
  };
  const address = config.value(`${SECTION}.couchDBAddress`, 'text');
  if (!/^[^\s/@?#]+$/.test(address) || !URL.canParse(`http://${address}`)) {
    throw bad(
      `${SECTION}.couchDBAddress must be host:port, such as 127.0.0.1:5984, without http://, user and password`,
    );
  }
  const prefix = config.get('ftl.couchDB.databasePrefix', 'text');
  if (prefix !== null && !DATABASE_PREFIX.test(prefix)) {
    throw bad(
      'ftl.couchDB.databasePrefix must be at most 40 lower-case letters, digits and hyphens, with a letter first',
    );
  }
  return {
    address,
    username: config.get(`${SECTION}.username`, 'text') ?? '',
    password: password(config),
    maxRetries: atLeastZero('maxRetries', 'count'),
    maxRetriesOnStartup: atLeastZero('maxRetriesOnStartup', 'count'),
    requestTimeoutMs: Math.min(atLeastZero('requestTimeout', 'duration'), MAX_TIMEOUT_MS),
    internalQueryLimit: config.positive(`${SECTION}.internalQueryLimit`, 'count') as number,
    maxBatchUpdateSize: config.positive(`${SECTION}.maxBatchUpdateSize`, 'count') as number,
    createGlobalChangesDB: config.value(`${SECTION}.createGlobalChangesDB`, 'switch'),
    cacheBytes:
      Math.max(0, Math.ceil(config.value(`${SECTION}.cacheSize`, 'count') / CACHE_STEP_MB)) * CACHE_STEP_MB * 2 ** 20,
    // Channel names contain no plus sign, so the databases of two peers cannot have the same name.
    databasePrefix: prefix === null ? '' : `${prefix}+`,
  };
}

function password(config: FabricConfig): string {
  const given = config.get(`${SECTION}.password`, 'text');
  if (config.get('ftl.couchDB.passwordFile', 'path') === null) {
    return given ?? '';
  }
  if (given !== null) {
    throw bad(`set either ${SECTION}.password or ftl.couchDB.passwordFile`);
  }
  return Buffer.from(config.read('ftl.couchDB.passwordFile'))
    .toString()
    .replace(/\r?\n$/, '');
}

const bad = (message: string): FabricConfigError => new FabricConfigError('bad_value', message);
