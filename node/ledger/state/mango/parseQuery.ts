import { CouchError } from '../couch/couchError.ts';
import { VERSION_FIELD } from '#fabric/state/couch/refusals.ts';
import { findRequest } from '../couch/findRequest.ts';
import { type JsonObject, writeGoJson } from '#fabric/state/couch/goJson.ts';
import type { QueryRequest } from '../richQueries.ts';
import { parseSelector, type Selector } from './selector.ts';
import { badRequest, isObject, MAX_DEPTH, pathOf, unsupported } from './values.ts';

const MAX_QUERY_LENGTH = 256 * 1024;
const MAX_FIELDS = 1000;

/** The options after `use_index` concern clusters and statistics, and change no result here. */
const QUERY_KEYS = 'selector sort fields limit skip bookmark use_index r conflicts stable stale update execution_stats';
const INDEX_KEYS = 'index ddoc name type w partitioned';

export interface MangoQuery {
  readonly selector: Selector | null;
  readonly sort: readonly string[];
  readonly isDescending: boolean;
  /** Null for whole documents. */
  readonly fields: readonly (readonly string[])[] | null;
  readonly limit: number;
  readonly skip: number;
  readonly bookmark: string;
  /** Design document and name, as far as the query gives them. */
  readonly useIndex: readonly string[];
}

export interface MangoIndex {
  readonly designDocument: string;
  readonly name: string;
  readonly fields: readonly string[];
  /** The index holds only the documents that match it, and serves only queries that name it. */
  readonly filter: Selector | null;
}

/** @throws CouchError, QueryError */
export function parseQuery(request: QueryRequest): MangoQuery {
  if (request.query.length > MAX_QUERY_LENGTH) {
    throw unsupported(`a query of more than ${MAX_QUERY_LENGTH} characters`);
  }
  const text = writeGoJson(findRequest(request));
  const json = plainJson(text);
  if ('partition' in json) {
    throw unsupported('the option partition');
  }
  checkKeys(json, 'selector', QUERY_KEYS);
  checkOptions(json);
  const { sort = [], fields, skip = 0, bookmark = null, use_index: useIndex = null } = json;
  if (!Number.isInteger(skip) || (skip as number) < 0) {
    throw badRequest('invalid_non_neg_integer', 'skip is not an integer greater than or equal to zero');
  }
  if (typeof bookmark !== 'string' && bookmark !== null) {
    throw badRequest('invalid_bookmark', 'Invalid bookmark value');
  }
  return {
    selector: parseSelector(withExactIntegers(text)['selector']),
    ...parseSort(sort),
    fields: fields === undefined ? null : parseFields(fields as unknown[]),
    limit: request.pageSize,
    skip: skip as number,
    bookmark: bookmark ?? '',
    useIndex: parseIndexName(useIndex),
  };
}

/** @throws CouchError, QueryError, SyntaxError */
export function parseIndex(definition: string): MangoIndex {
  const json = plainJson(definition);
  checkKeys(json, 'index', INDEX_KEYS);
  const { index, type = 'json' } = json;
  if (type !== 'json' || json['partitioned'] === true) {
    throw unsupported('indexes of another type than json, or partitioned ones');
  }
  if (!isObject(index)) {
    throw badRequest('invalid_index', 'JSON indexes must be an object');
  }
  checkKeys(index, 'fields', 'fields partial_filter_selector');
  const fields = parseSort(index['fields']).sort;
  fields.forEach(pathOf);
  // Derive missing names from the fields. CouchDB derives them from a hash of the definition.
  const { ddoc = fields.join('-'), name = fields.join('-') } = json;
  if (typeof ddoc !== 'string' || typeof name !== 'string' || ddoc === '' || name === '') {
    throw badRequest('invalid_string', 'Index name and ddoc must be strings that are not empty');
  }
  const filter = parseSelector(index['partial_filter_selector'] ?? {});
  return { designDocument: withoutPrefix(ddoc), name, fields, filter };
}

function plainJson(text: string): JsonObject {
  const json: unknown = JSON.parse(text);
  let level = [json];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > MAX_DEPTH) {
      throw unsupported(`JSON with more than ${MAX_DEPTH} levels`);
    }
    level = level.flatMap((one): unknown[] => (typeof one === 'object' && one !== null ? Object.values(one) : []));
  }
  if (!isObject(json)) {
    throw badRequest('bad_request', 'Request body must be a JSON object');
  }
  return json;
}

/** Go rounds the numbers of documents to float64, but not those in queries. Check the depth of the JSON first. */
function withExactIntegers(text: string): JsonObject {
  return JSON.parse(text, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
    typeof value === 'number' && /^-?\d{16,}$/.test(source) && source !== String(value) ? BigInt(source) : value,
  ) as JsonObject;
}

/** These options change no result, but a query with an invalid option fails in CouchDB. */
function checkOptions(json: JsonObject): void {
  const { r = 1, stale = false } = json;
  if (!Number.isInteger(r) || (r as number) < 1) {
    throw badRequest('invalid_pos_integer', 'r is not an integer greater than zero');
  }
  for (const name of ['conflicts', 'stable', 'update', 'execution_stats']) {
    if (name in json && typeof json[name] !== 'boolean') {
      throw badRequest('invalid_boolean', `Invalid boolean value of ${name}`);
    }
  }
  if (stale !== false && stale !== 'ok') {
    throw CouchError.answered(500, 'unknown_error', 'stale is neither "ok" nor false');
  }
}

function checkKeys(json: JsonObject, required: string, allowed: string): void {
  if (!(required in json)) {
    throw badRequest('missing_required_key', `Missing required key: ${required}`);
  }
  const unknown = Object.keys(json).find((key) => !allowed.split(' ').includes(key));
  if (unknown !== undefined) {
    throw badRequest('invalid_key', `Invalid key ${unknown} for this request.`);
  }
}

function parseSort(json: unknown): Pick<MangoQuery, 'sort' | 'isDescending'> {
  if (!Array.isArray(json)) {
    throw badRequest('invalid_sort_json', 'Sort must be an array of sort specs');
  }
  const specs = json.map((one: unknown) => {
    const [[field, direction] = ['', ''], ...more] = isObject(one) ? Object.entries(one) : [[one, 'asc']];
    if (typeof field !== 'string' || field === '' || more.length > 0 || (direction !== 'asc' && direction !== 'desc')) {
      throw badRequest('invalid_sort_field', `Invalid sort field: ${JSON.stringify(one)}`);
    }
    return { field, direction };
  });
  if (new Set(specs.map(({ direction }) => direction)).size > 1) {
    throw badRequest('unsupported_mixed_sort', 'Sorts currently only support a single direction for all fields.');
  }
  return { sort: specs.map(({ field }) => field), isDescending: specs[0]?.direction === 'desc' };
}

function parseFields(fields: readonly unknown[]): (readonly string[])[] {
  if (!fields.every((field) => typeof field === 'string')) {
    throw badRequest('invalid_field', 'Invalid JSON for field spec');
  }
  if (fields.length > MAX_FIELDS) {
    throw unsupported(`more than ${MAX_FIELDS} fields`);
  }
  // Leave out the fields that results never contain.
  return fields.filter((field) => !['_id', '_rev', VERSION_FIELD].includes(field)).map(pathOf);
}

function parseIndexName(json: unknown): string[] {
  const parts: unknown = typeof json === 'string' ? withoutPrefix(json).split('/') : (json ?? []);
  if (!Array.isArray(parts) || parts.length > 2 || !parts.every((one) => typeof one === 'string')) {
    throw badRequest('invalid_index_name', 'Invalid index name');
  }
  // CouchDB reads `_design/a/b` as the design document `a/b`.
  const isOneName = typeof json === 'string' && json.startsWith('_design/');
  return isOneName ? [withoutPrefix(json)] : parts.map((one, at) => (at === 0 ? withoutPrefix(one) : one));
}

const withoutPrefix = (designDocument: string): string => designDocument.replace(/^_design\//, '');
