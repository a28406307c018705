import { setImmediate } from 'node:timers/promises';
import { tryParseJson } from '#base/json.ts';
import { ALL_DOCUMENTS } from '#trace/record/richQuery.ts';
import { isReservedField } from '#fabric/state/couch/refusals.ts';
import { writeGoJson } from '#fabric/state/couch/goJson.ts';
import { readGoObject } from '#fabric/state/couch/readGoJson.ts';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import type { QueryMatch, QueryPage, QueryRequest } from '../richQueries.ts';
import type { StateReader, VersionedEntry } from '#fabric/state/stateReader.ts';
import { chooseIndex, type FieldRange, type QueryPlan } from './chooseIndex.ts';
import { matches } from './matcher.ts';
import { type MangoIndex, type MangoQuery, parseQuery } from './parseQuery.ts';
import { project } from './project.ts';
import { badRequest, collate, isValue, pathOf, unsupported, valueAt } from './values.ts';

export { parseIndex } from './parseQuery.ts';

/** Limits the documents to sort. Without stored indexes, all documents in the range of an index are sorted for each page. */
const MAX_SORTED = 100_000;
/** Other work of the peer runs at least this often. */
const SLICE_MS = 10;
/** What CouchDB answers if neither this page nor an earlier one had a result. */
const NO_BOOKMARK = 'nil';

/** A document's place in the order of the index. */
interface Position {
  readonly values: readonly unknown[];
  readonly key: string;
}

interface Row extends Position {
  /** Null if it does not match. */
  readonly entry: VersionedEntry | null;
}

/** Answers one page as CouchDB with these indexes would, from all values of the namespace. @throws CouchError, QueryError, StateError */
export async function runQuery(
  state: Pick<StateReader, 'range'>,
  request: QueryRequest,
  indexes: readonly MangoIndex[],
): Promise<QueryPage> {
  const query = parseQuery(request);
  const plan = chooseIndex(query, indexes);
  const index = plan.index === null ? ALL_DOCUMENTS : `${plan.index.designDocument}/${plan.index.name}`;
  if (isEmpty(query, plan)) {
    return { matches: [], bookmark: '', examined: 0, index };
  }
  const found: VersionedEntry[] = [];
  let last: Position | null = null;
  let examined = 0;
  for await (const row of await orderedRows(state, request.namespace, query, plan)) {
    examined++;
    if (row.entry !== null) {
      last = row;
      if (found.push(row.entry) === query.skip + query.limit) {
        break;
      }
    }
  }
  return {
    matches: found.slice(query.skip).map((entry) => matchOf(entry, query)),
    bookmark: last === null ? query.bookmark || NO_BOOKMARK : encodeBookmark(last),
    examined,
    index,
  };
}

/** CouchDB reads nothing for an empty `$and` or `$or` at the top, and for a range that ends before it begins. */
function isEmpty({ selector }: MangoQuery, { ranges: [first] }: QueryPlan): boolean {
  const hasNoParts = selector !== null && 'parts' in selector && selector.parts.length === 0;
  return hasNoParts || (first?.low !== undefined && first.high !== undefined && collate(first.low, first.high) > 0);
}

async function orderedRows(
  state: Pick<StateReader, 'range'>,
  namespace: string,
  query: MangoQuery,
  plan: QueryPlan,
): Promise<AsyncIterable<Row> | Iterable<Row>> {
  const after = query.bookmark === '' ? null : decodeBookmark(query.bookmark);
  const sign = query.isDescending ? -1 : 1;
  const order = (a: Position, b: Position): number => sign * (collate(a.values, b.values) || compareKeys(a.key, b.key));
  const isAhead = (position: Position): boolean => after === null || order(position, after) > 0;
  const { low, high } = (plan.index === null && plan.ranges[0]) || {};
  const isInOrder = plan.index === null && !query.isDescending;
  const start = isInOrder && after !== null ? after.key : typeof low === 'string' ? low : '';
  const rows = scan(state.range(namespace, start, typeof high === 'string' ? `${high}\0` : ''), query, plan, isAhead);
  if (isInOrder) {
    return rows;
  }
  const all: Row[] = [];
  for await (const row of rows) {
    if (all.push(row) > MAX_SORTED) {
      throw unsupported(`sorting more than ${MAX_SORTED} documents`);
    }
  }
  return all.toSorted(order);
}

/** The documents that CouchDB would examine, in the order of their keys. */
async function* scan(
  entries: AsyncIterable<VersionedEntry>,
  { selector }: MangoQuery,
  { index, ranges }: QueryPlan,
  isAhead: (position: Position) => boolean,
): AsyncGenerator<Row> {
  const paths = index?.fields.map(pathOf) ?? [];
  let since = performance.now();
  for await (const entry of entries) {
    if (performance.now() - since > SLICE_MS) {
      await setImmediate();
      since = performance.now();
    }
    const { key } = entry;
    const document = { ...readGoObject(entry.value)?.fields, _id: key };
    const values = paths.map((path) => valueAt(document, path));
    const isIndexed =
      index === null || (values.every(isValue) && isWithin(values, ranges) && matches(index.filter, document));
    if (isIndexed && isAhead({ values, key })) {
      yield { values, key, entry: matches(selector, document) ? entry : null };
    }
  }
}

/** An index is one sorted list, so a later field narrows it only where the earlier ones are at their bound. */
function isWithin(values: readonly unknown[], ranges: readonly FieldRange[]): boolean {
  const orderTo = (side: keyof FieldRange): number => {
    for (const [at, { [side]: bound }] of ranges.entries()) {
      const order = bound === undefined ? 0 : collate(values[at], bound);
      if (bound === undefined || order !== 0) {
        return order;
      }
    }
    return 0;
  };
  return orderTo('low') >= 0 && orderTo('high') <= 0;
}

/** With the bytes that a Go peer with CouchDB returns. */
function matchOf({ key, value, version }: VersionedEntry, { fields }: MangoQuery): QueryMatch {
  const object = readGoObject(value);
  if (fields === null && object?.error !== null) {
    return { key, value, version };
  }
  const whole = object?.fields ?? {};
  const json = writeGoJson(fields === null ? whole : project(whole, fields), isReservedField);
  return { key, value: Buffer.from(json), version };
}

const encodeBookmark = ({ values, key }: Position): string =>
  Buffer.from(writeGoJson([key, ...values])).toString('base64url');

function decodeBookmark(bookmark: string): Position {
  const parts = tryParseJson(Buffer.from(bookmark, 'base64url').toString());
  const [key, ...values] = Array.isArray(parts) ? (parts as unknown[]) : [];
  if (typeof key !== 'string') {
    throw badRequest('invalid_bookmark', `Invalid bookmark value: ${JSON.stringify(bookmark.slice(0, 200))}`);
  }
  return { key, values };
}
