import { QueryError, type QueryRequest } from '../richQueries.ts';
import { VERSION_FIELD } from '#fabric/state/couch/refusals.ts';
import { type JsonObject, parseKeepingNumbers } from '#fabric/state/couch/goJson.ts';
import { queryError } from '#fabric/state/couch/readGoJson.ts';

/** What CouchDB's `_find` gets for one page of a chaincode's query. @throws QueryError `invalid` */
export function findRequest({ query, pageSize, bookmark }: QueryRequest): JsonObject {
  const request = readObject(query);
  const { fields } = request;
  if (fields !== undefined && !Array.isArray(fields)) {
    throw new QueryError('invalid', 'fields definition must be an array');
  }
  return {
    ...request,
    // Add the key and the version to the requested fields, because every result needs them.
    ...(fields !== undefined && { fields: [...(fields as unknown[]), '_id', VERSION_FIELD] }),
    limit: pageSize,
    ...(bookmark !== '' && { bookmark }),
  };
}

function readObject(query: string): JsonObject {
  // Go's message begins alike, but quotes the query, and the peer's log must not show its values.
  const error = queryError(query);
  if (error !== null) {
    throw new QueryError('invalid', `jsontext: ${error} in the JSON of the query`);
  }
  return parseKeepingNumbers(query) as JsonObject;
}
