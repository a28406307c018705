import type { CouchClient } from './couchClient.ts';

/** A namespace of the state (`namespaces.ts`) and its database, which exists. */
export interface CouchNamespace {
  readonly client: CouchClient;
  readonly database: string;
  readonly namespace: string;
}
