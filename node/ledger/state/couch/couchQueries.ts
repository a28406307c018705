import { LRUCache } from 'lru-cache';
import { queryShape } from '#trace/record/queryShape.ts';
import { ALL_DOCUMENTS } from '#trace/record/richQuery.ts';
import { project } from '../mango/project.ts';
import { pathOf } from '../mango/values.ts';
import type { QueryMatch, QueryPage, QueryRequest } from '../richQueries.ts';
import type { CouchClient } from './couchClient.ts';
import { CouchError } from './couchError.ts';
import type { CouchNamespace } from './couchNamespace.ts';
import { type CouchDocument, entryOfDocument, lacksAttachment } from './documents.ts';
import { findRequest } from './findRequest.ts';
import { type JsonObject, writeGoJson } from '#fabric/state/couch/goJson.ts';

interface FindAnswer {
  readonly docs: readonly CouchDocument[];
  /** Absent if the selector contradicts itself. */
  readonly bookmark?: string;
  readonly warning?: string;
  readonly execution_stats?: { readonly total_docs_examined: number; readonly total_quorum_docs_examined: number };
}

/** Caches the index that `_explain` names for each query shape. Entries expire, because operators may add indexes at any time. */
const EXPLAINED = new WeakMap<CouchClient, LRUCache<string, string>>();
const EXPLAINED_MS = 60_000;

/** @throws QueryError, CouchError, StateError */
export async function findInCouch(place: CouchNamespace, query: QueryRequest): Promise<QueryPage> {
  const { client, database } = place;
  const request = findRequest(query);
  const body = writeGoJson({ execution_stats: true, ...request });
  const answer = await client.request<FindAnswer>({
    operation: 'QueryDocuments',
    method: 'POST',
    database,
    path: '_find',
    body,
  });
  const { docs, bookmark = '', warning = '', execution_stats: stats } = answer;
  const matches: QueryMatch[] = [];
  for (const document of docs) {
    const found = lacksAttachment(document) ? await whole(place, document) : inRequestedOrder(document, request);
    matches.push(entryOfDocument(place.namespace, found));
  }
  const examined = stats === undefined ? null : stats.total_docs_examined + stats.total_quorum_docs_examined;
  return {
    matches,
    bookmark,
    // CouchDB 3.3 omits the number of examined documents if the page is full before the end.
    examined: examined === null || examined < docs.length ? null : examined,
    index: /no matching index found/i.test(warning) ? ALL_DOCUMENTS : await indexOf(place, request, body),
  };
}

/** @throws CouchError */
export async function createCouchIndex({ client, database }: CouchNamespace, definition: string): Promise<void> {
  await client.request({ operation: 'CreateIndex', method: 'POST', database, path: '_index', body: definition });
  EXPLAINED.delete(client);
}

/** Restores the order in which CouchDB listed nested fields, which JavaScript's objects do not keep. */
function inRequestedOrder(document: CouchDocument, { fields }: JsonObject): CouchDocument {
  if (!Array.isArray(fields)) {
    return document;
  }
  const own = fields.filter(
    (field): field is string => typeof field === 'string' && !/^(?:_|~version(?:\.|$))/.test(field),
  );
  return { ...document, ...project(document, own.map(pathOf)) };
}

/** Does not fetch by URL: the key may be too long, and the client would mistake a document's field `error` for a CouchDB error. */
async function whole({ client, database }: CouchNamespace, { _id: id }: CouchDocument): Promise<CouchDocument> {
  const { rows } = await client.request<{ rows: readonly { doc?: CouchDocument | null }[] }>({
    operation: 'ReadDoc',
    method: 'POST',
    database,
    path: '_all_docs',
    body: JSON.stringify({ keys: [id], include_docs: true, attachments: true }),
  });
  const document = rows[0]?.doc ?? null;
  if (document === null) {
    throw CouchError.answered(404, 'not_found', 'missing');
  }
  return document;
}

/** Finds the index that serves a query. Never rejects, because only the trace record needs the result. */
async function indexOf(
  { client, database }: CouchNamespace,
  request: JsonObject,
  body: string,
): Promise<string | null> {
  const known = EXPLAINED.get(client) ?? new LRUCache<string, string>({ max: 500, ttl: EXPLAINED_MS });
  EXPLAINED.set(client, known);
  const shape = queryShape(body);
  const key = `${database} ${shape} ${writeGoJson(request['use_index'] ?? null).slice(0, 500)}`;
  // Skip the cache for `$exists` and for queries of unknown shape, because their values can affect the choice of index.
  const isReusable = shape !== '?' && !shape.includes('"$exists"');
  const before = isReusable ? known.get(key) : undefined;
  if (before !== undefined) {
    return before;
  }
  try {
    const { index } = await client.request<{ index: { ddoc: string | null; name: string } }>({
      operation: 'ExplainQuery',
      method: 'POST',
      database,
      path: '_explain',
      body,
      retries: 0,
    });
    if (index.ddoc === null) {
      return ALL_DOCUMENTS;
    }
    const name = `${index.ddoc.replace(/^_design\//, '')}/${index.name}`;
    known.set(key, name);
    return name;
  } catch {
    return null;
  }
}
