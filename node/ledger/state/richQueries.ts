import { CodedError } from '#base/codedError.ts';
import type { Height } from '#fabric/state/height.ts';

/** One page of a Mango query, which is one request to CouchDB. */
export interface QueryRequest {
  readonly namespace: string;
  /** JSON, as the chaincode wrote it. Its own `limit` is ignored. */
  readonly query: string;
  readonly pageSize: number;
  /** The bookmark of the page before, or empty for the first page. */
  readonly bookmark: string;
}

export interface QueryMatch {
  readonly key: string;
  /** Only the query's `fields`, if it names any. */
  readonly value: Uint8Array;
  readonly version: Height;
}

export interface QueryPage {
  readonly matches: readonly QueryMatch[];
  /** Opaque. The last page has one too. */
  readonly bookmark: string;
  /** Documents that the database read for this page, or null if it does not tell. */
  readonly examined: number | null;
  /** The index that served the query as `DESIGN_DOCUMENT/NAME`, `_all_docs` if none did, or null if the database does not tell. */
  readonly index: string | null;
}

/** Rich queries on one state. */
export interface RichQueries {
  readonly database: 'couchdb' | 'peer';
  /** The largest page to ask for (`internalQueryLimit`). */
  readonly maxPageSize: number;
  /** @throws QueryError, CouchError, StateError. The chaincode receives the message */
  readonly find: (request: QueryRequest) => Promise<QueryPage>;
}

/** The indexes of a database that answers rich queries. */
export interface QueryIndexes {
  /**
   * Creates an index, or replaces the one with the same design document and name.
   * @param definition a JSON file from a chaincode's `META-INF`
   */
  create(namespace: string, definition: string): Promise<void>;
  /** Removes the indexes of a chaincode and its collections before a new package's indexes are created. CouchDB keeps old indexes. */
  forget?(chaincode: string): void;
}

/** `invalid`: not a JSON object; `unsupported`: only CouchDB answers it. */
export class QueryError extends CodedError<'invalid' | 'unsupported'> {
  override readonly name = 'QueryError';
}
