/** `ledger.state.couchDBConfig` */
export interface CouchSettings {
  /** `host:port` */
  readonly address: string;
  readonly username: string;
  readonly password: string;
  /** Of a request that gets no answer or a status of 500 and above. */
  readonly maxRetries: number;
  readonly maxRetriesOnStartup: number;
  /** 0 for none. */
  readonly requestTimeoutMs: number;
  /** Documents that one request of a range or rich query asks for. */
  readonly internalQueryLimit: number;
  /** Documents in one bulk request. */
  readonly maxBatchUpdateSize: number;
  readonly createGlobalChangesDB: boolean;
  /** Of the cache for the state of chaincodes; 0 for none. */
  readonly cacheBytes: number;
  /** Starts the name of every database, so that peers can share a server. Empty gives the names of a Go peer. */
  readonly databasePrefix: string;
}
