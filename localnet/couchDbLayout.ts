import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import type { CouchDbInput, StateInput } from './layoutSchema.ts';
import { NetworkError } from './networkError.ts';

/** Both fields are absent if the peer uses LevelDB. */
export interface StateLayout {
  readonly stateDatabase?: 'couchdb' | undefined;
  readonly couchDB?: CouchDbInput | undefined;
}

/** A peer's own keys override those of the whole network. @throws NetworkError `bad_layout` */
export function stateLayout(host: string, network: StateInput, peer: StateInput): StateLayout {
  const refuse = (detail: string): never => {
    throw new NetworkError('bad_layout', `invalid layout:\n  peers (${host}): ${detail}`);
  };
  if ((peer.stateDatabase ?? network.stateDatabase) !== 'couchdb') {
    const isUnused = (peer.couchDB ?? (peer.stateDatabase === undefined ? network.couchDB : undefined)) !== undefined;
    return isUnused ? refuse('couchDB needs stateDatabase: couchdb') : {};
  }
  return {
    stateDatabase: 'couchdb',
    couchDB:
      peer.couchDB ??
      network.couchDB ??
      refuse('stateDatabase: couchdb needs couchDB: { address: HOST:PORT, username: NAME, passwordFile: FILE }'),
  };
}

/**
 * Gives a new peer its CouchDB prefix. The prefix is random, so that peers, and a network that is created again, can use the same server.
 * @param base folder for a relative path
 */
export function withOwnDatabases<P extends StateLayout & { readonly host: string }>(peer: P, base: string): P {
  if (peer.couchDB === undefined) {
    return peer;
  }
  const name = peer.host.toLowerCase().split('.').slice(0, 2).join('-').slice(0, 28);
  const { passwordFile, databasePrefix = `ftl-${name}-${randomBytes(3).toString('hex')}` } = peer.couchDB;
  return { ...peer, couchDB: { ...peer.couchDB, passwordFile: resolve(base, passwordFile), databasePrefix } };
}

/** A peer that is added to a network uses the same server as an existing peer, because they must agree on validation codes. */
export function stateLike({ stateDatabase, couchDB }: StateLayout, host: string): StateLayout {
  const shared = couchDB === undefined ? {} : { stateDatabase, couchDB: { ...couchDB, databasePrefix: undefined } };
  return withOwnDatabases({ ...shared, host }, '.');
}

/** The section `ledger` of `core.yaml`. A local network should start quickly, so its peers wait only briefly for CouchDB. */
export function ledgerSection({ address, username }: CouchDbInput): object {
  const couchDBConfig = { couchDBAddress: address, username, maxRetriesOnStartup: 3 };
  return { state: { stateDatabase: 'CouchDB', couchDBConfig } };
}
