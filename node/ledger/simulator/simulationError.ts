import { CodedError } from '#base/codedError.ts';

/**
 * Why a simulation refuses a request of the chaincode.
 *
 * - `done`: used after `done()`; `results_taken`: the results can be read only once;
 * - `write_after_private_query`, `write_after_page`: a transaction must not write after a query over private data or a paginated query,
 *   because the commit could not check whether the query still returns the same results; `private_query_after_write`, `page_after_write`:
 *   such a query after a write;
 * - `no_collections`, `no_such_collection`: the chaincode has no collections, or none with that name;
 * - `private_data_missing`: this peer does not have the private value that matches the hash;
 * - `metadata_by_hash`: a read set cannot record such a read; `rich_query`, `rich_query_page`: needs another state database;
 * - `invalid_key`: the key is not valid UTF-8; `not_storable`: CouchDB reserves the key or a field of the value;
 * - `too_large`: the reads and writes exceed `ledger.state.maxRWSetSize`.
 */
export type SimulationErrorCode =
  | 'done'
  | 'results_taken'
  | 'write_after_private_query'
  | 'write_after_page'
  | 'private_query_after_write'
  | 'page_after_write'
  | 'no_collections'
  | 'no_such_collection'
  | 'private_data_missing'
  | 'metadata_by_hash'
  | 'rich_query'
  | 'not_storable'
  | 'rich_query_page'
  | 'invalid_key'
  | 'too_large';

/** The error that query executors and simulators throw. The chaincode receives its message. */
export class SimulationError extends CodedError<SimulationErrorCode> {
  override readonly name = 'SimulationError';
}
