import { QueryError, type QueryRequest } from '../richQueries.ts';
import { VERSION_FIELD } from './documents.ts';
import { type JsonObject, parseKeepingNumbers } from './goJson.ts';

/** What CouchDB's `_find` gets for one page of a chaincode's query. The messages are Go's. @throws QueryError `invalid` */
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

/** The text up to the end of its first object, or null if that does not end. Go ignores the rest, such as a brace too many. */
export function leadingObject(text: string): string | null {
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') {
      for (at++; at < text.length && text[at] !== '"'; at++) {
        at += text[at] === '\\' ? 1 : 0;
      }
    } else if (text[at] === '{') {
      depth++;
    } else if (text[at] === '}' && --depth === 0) {
      return text.slice(0, at + 1);
    }
  }
  return null;
}

function readObject(query: string): JsonObject {
  const first = /[^ \t\r\n]/.exec(query)?.[0];
  if (first !== '{') {
    throw new QueryError(
      'invalid',
      first === undefined ? 'EOF' : `invalid character '${first}': expected a JSON object`,
    );
  }
  const json = leadingObject(query);
  if (json === null) {
    throw new QueryError('invalid', 'unexpected EOF');
  }
  try {
    return parseKeepingNumbers(json) as JsonObject;
  } catch (error) {
    // Report only the position, because the parser's message quotes the query, and the peer's log must not show its values.
    const position = / at position \d+/.exec((error as Error).message)?.[0] ?? '';
    throw new QueryError('invalid', `invalid character${position} in the JSON of the query`);
  }
}
