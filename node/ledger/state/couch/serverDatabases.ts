import { StateError } from '#fabric/state/stateError.ts';
import type { CouchClient } from './couchClient.ts';
import { CouchError } from './couchError.ts';

/** Go's mark of its format. A Go peer refuses a server that has databases but not this mark. */
const FORMAT = { database: 'fabric__internal', path: 'dataformatVersion' } as const;

/** @returns false if it exists already */
export async function createDatabase(client: CouchClient, database: string): Promise<boolean> {
  try {
    await client.request({ operation: 'CreateDatabaseIfNotExist', method: 'PUT', database });
    return true;
  } catch (error) {
    if (error instanceof CouchError && error.status === 412) {
      return false;
    }
    throw error;
  }
}

/** Only the peer's user and the server's administrators may read it. */
export async function restrictDatabase(client: CouchClient, database: string): Promise<void> {
  const { username } = client.settings;
  if (username !== '') {
    const body = JSON.stringify({
      admins: { names: [username], roles: [] },
      members: { names: [username], roles: [] },
    });
    await client.request({ operation: 'ApplyDatabaseSecurity', method: 'PUT', database, path: '_security', body });
  }
}

export async function dropDatabase(client: CouchClient, database: string): Promise<void> {
  await client.find({ operation: 'DropDatabase', method: 'DELETE', database });
}

export function listDatabases(client: CouchClient): Promise<readonly string[]> {
  return client.request({ operation: 'IsEmpty', method: 'GET', database: '', path: '_all_dbs' });
}

/** Checks the server, and creates what a Go peer creates when it starts. @throws CouchError, StateError `refused` */
export async function prepareServer(client: CouchClient, retries: number): Promise<void> {
  const { address, createGlobalChangesDB } = client.settings;
  const request = { operation: 'VerifyCouchConfig', method: 'GET', database: '', retries } as const;
  const { version } = await client.request<{ version?: unknown }>(request);
  if (typeof version !== 'string' || !(Number.parseInt(version, 10) >= 3)) {
    throw new StateError(
      'refused',
      `${address} is not CouchDB 3 or newer. Check ledger.state.couchDBConfig.couchDBAddress`,
    );
  }
  const existing = await listDatabases(client);
  for (const database of [
    '_users',
    '_replicator',
    ...(createGlobalChangesDB ? ['_global_changes'] : []),
    FORMAT.database,
  ]) {
    if (!existing.includes(database)) {
      await createDatabase(client, database);
    }
  }
  if (existing.every((name) => name.startsWith('_') || name === FORMAT.database)) {
    const body = '{"Version":"2.0"}';
    await client.request({ ...FORMAT, operation: 'SaveDoc', method: 'PUT', body }).catch((error: unknown) => {
      if (!(error instanceof CouchError && error.status === 409)) {
        throw error;
      }
    });
  }
}
