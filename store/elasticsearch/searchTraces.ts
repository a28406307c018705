import {
  type Condition,
  has,
  relaxed,
  replaceTests,
  type Test,
  testsOf,
  type TextTest,
} from '#trace/search/condition.ts';
import type { Page, TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { foreignCursor, writeCursor } from '../core/cursor.ts';
import { conditionOf, readSearchCursor, type SearchOrder, searchPage, SORTED_BY } from '../core/searchQuery.ts';
import type { Clause } from './clause.ts';
import { type Hit, PAGE } from './cluster.ts';
import { clauseOf, patternOf, RUNTIME_FIELDS } from './conditionClauses.ts';
import { listPassing, passingAmong } from './contentsSearch.ts';
import type { SummaryDocument } from './documents.ts';
import type { Parts } from './parts.ts';
import { holdsAt, SHOWN, toSummary } from './validity.ts';

/** Maximum number of participants that one test can select. */
const MAX_NAMES = 10_000;

/**
 * Finds matching summaries, sorted by one column, then by trace ID. The cursor is the position of the last summary in that order, which the
 * next search uses as `search_after`. It never expires, and later pages include changes made in the meantime. (The cluster would drop a
 * point in time before the user opens the next page.)
 */
export async function searchTraces(parts: Parts, query: TraceQuery): Promise<Page<TraceSummary>> {
  const { limit, sort, order } = searchPage(query);
  const { cluster } = parts;
  const now = parts.now();
  const after = query.cursor === undefined ? null : placeOf(query.cursor, { sort, order });
  const ordering = [{ [SORTED_BY[sort]]: order }, { traceId: order }];
  const hits: Hit<Pick<SummaryDocument, (typeof SHOWN)[number]>>[] = [];
  for await (const selection of selections(parts, query, { now, sort: ordering, after })) {
    const found = await cluster.search<(typeof hits)[number]['source']>(cluster.names.traces, {
      size: limit + 1 - hits.length,
      track_total_hits: false,
      _source: SHOWN,
      ...selection,
      sort: ordering,
      ...(after !== null && { search_after: after }),
    });
    if (hits.push(...found.hits) > limit) {
      break;
    }
  }
  const page = hits.slice(0, limit);
  const last = page.at(-1)?.sort;
  const next = hits.length > limit && last !== undefined ? writeCursor([sort, order, ...last]) : null;
  return { items: page.map(({ source }) => toSummary(source, now)), next };
}

/** Counts matching traces up to a limit. */
export async function countTraces(parts: Parts, query: TraceQuery, limit: number): Promise<number> {
  const { cluster } = parts;
  const sort = [{ started: 'desc' }, { traceId: 'desc' }];
  let count = 0;
  for await (const selection of selections(parts, query, { now: parts.now(), sort, after: null })) {
    count += (await cluster.search(cluster.names.traces, { size: 0, track_total_hits: limit, ...selection })).total;
    if (count >= limit) {
      break;
    }
  }
  return Math.min(count, limit);
}

interface Walk {
  readonly now: number;
  readonly sort: readonly object[];
  readonly after: Hit['sort'] | null;
}

/**
 * The parts of requests that select the traces of a query, in the order of the walk. There is only one, unless the contents of too many
 * transactions pass a test to list them. The summaries that may match are then taken page by page, and their contents are tested.
 */
async function* selections(parts: Parts, query: TraceQuery, { now, sort, after }: Walk): AsyncGenerator<object> {
  const { cluster } = parts;
  const asked = conditionOf(query);
  await cluster.show(cluster.names.traces);
  const condition = await withParticipantsNamed(parts, asked);
  const selection = (...clauses: Clause[]) => ({
    query: { bool: { filter: [holdsAt(now), ...clauses] } },
    ...RUNTIME_FIELDS,
  });
  const tests = testsOf(condition).filter((test) => test.kind === 'contents');
  const listed = await listPassing(cluster, tests);
  const passingIn = (found: ReadonlyMap<Test, readonly string[]>) => (test: Test) =>
    listed.get(test) ?? found.get(test) ?? [];
  const open = tests.filter((test) => !listed.has(test));
  if (open.length === 0) {
    yield selection(clauseOf(condition, passingIn(listed)));
    return;
  }
  const candidates = relaxed(condition, (test) => test.kind !== 'contents' || listed.has(test));
  for (let place = after; place !== undefined; ) {
    const { hits } = await cluster.search(cluster.names.traces, {
      size: PAGE,
      track_total_hits: false,
      _source: false,
      ...selection(clauseOf(candidates, passingIn(listed))),
      sort,
      ...(place !== null && { search_after: place }),
    });
    const traceId = hits.map((hit) => String(hit.sort?.[1]));
    yield selection({ terms: { traceId } }, clauseOf(condition, passingIn(await passingAmong(cluster, open, traceId))));
    place = hits.length < PAGE ? undefined : hits.at(-1)?.sort;
  }
}

interface Terms {
  readonly buckets: readonly { readonly key: string }[];
  readonly sum_other_doc_count: number;
}

/**
 * A query cannot compare two fields of a document. So each test of `otherParticipants` becomes a list of the matching participants that
 * created no transaction.
 */
async function withParticipantsNamed({ cluster }: Parts, condition: Condition): Promise<Condition> {
  const tests = testsOf(condition).filter((test): test is TextTest => test.attribute === 'otherParticipants');
  const patterns = [...new Set(tests.map(patternOf))];
  if (patterns.length === 0) {
    return condition;
  }
  const aggs = Object.fromEntries(
    patterns.flatMap((include, n) =>
      ['participants', 'creator'].map((field) => [`${field}${n}`, { terms: { field, include, size: MAX_NAMES } }]),
    ),
  );
  const { aggregations } = await cluster.search(cluster.names.traces, { size: 0, track_total_hits: false, aggs });
  return replaceTests(condition, (test) => {
    if (test.attribute !== 'otherParticipants') {
      return test;
    }
    const n = patterns.indexOf(patternOf(test));
    const [participants, creators] = [aggregations[`participants${n}`], aggregations[`creator${n}`]] as [Terms, Terms];
    const clients = new Set(creators.buckets.map(({ key }) => key));
    const others = participants.buckets.map(({ key }) => key).filter((id) => !clients.has(id));
    // A client that is missing in the list would be taken for a node.
    return has('participants', 'is', creators.sum_other_doc_count === 0 ? others : []);
  });
}

function placeOf(cursor: string, by: SearchOrder): readonly [number, string] {
  const [value, traceId] = readSearchCursor(cursor, by);
  if (typeof traceId === 'string' && /^[0-9a-f]{32}$/.test(traceId)) {
    return [value, traceId];
  }
  throw foreignCursor();
}
