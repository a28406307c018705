import { type Cluster, type Hit, PAGE, type SearchAnswer } from './cluster.ts';

// Helps to read all hits of searches in few requests, although one response has at most `PAGE` hits.

export interface Search {
  readonly index: string;
  readonly body: object;
}

/**
 * Returns an aggregation of the values of a field with transaction IDs. By default, and always in a composite aggregation, Elasticsearch
 * first numbers all values of the shard (global ordinals), and does so again after each refresh of the index.
 */
export function idTerms(field: string, size: number, more: object = {}): { readonly terms: object } {
  return { terms: { field, size, execution_hint: 'map', ...more } };
}

/** Returns the body of a search for one page of hits in any order. */
export function bodyOf(query: object, more: object = {}): object {
  return { size: PAGE, track_total_hits: false, sort: ['_doc'], query, ...more };
}

/** Returns the hits of a response. If they fill a page, it repeats the search to read all pages. */
export async function complete(
  cluster: Cluster,
  { index, body }: Search,
  answer: SearchAnswer | undefined,
): Promise<readonly Hit[]> {
  if (answer === undefined) {
    return [];
  }
  return answer.hits.length < PAGE ? answer.hits : cluster.all(index, body);
}

/** Yields the hits of each search in turn. @param requests groups of searches that are sent together, each with about one page of hits */
export async function* allHits(
  cluster: Cluster,
  requests: readonly (readonly Search[])[],
): AsyncGenerator<readonly Hit[]> {
  for (const searches of requests) {
    const answers = await cluster.searches(searches);
    for (const [n, search] of searches.entries()) {
      yield complete(cluster, search, answers[n]);
    }
  }
}

/** The records of this many blocks or transactions fit into a page even with 100 peers, so counting them first would only add a search. */
const FEW_VALUES = 8;

interface Values<Value> {
  readonly field: string;
  readonly values: readonly Value[];
  /** Whether the batch has records with this value in memory. The cluster then rarely has many more. */
  readonly isNew: (value: Value) => boolean;
}

/**
 * Divides the values of a field into parts whose records fit into one page, because a search with more hits would have to be repeated.
 * Every value is in one part, even if no record has it.
 */
export async function splitIntoPages<Value extends string | number>(
  cluster: Cluster,
  filter: readonly object[],
  { field, values, isNew }: Values<Value>,
): Promise<Value[][]> {
  if (values.filter((value) => !isNew(value)).length <= FEW_VALUES) {
    return [[...values]];
  }
  const { aggregations } = await cluster.search(cluster.names.records, {
    size: 0,
    track_total_hits: false,
    query: { bool: { filter: [...filter, { terms: { [field]: values } }] } },
    aggs: { values: idTerms(field, values.length) },
  });
  const { buckets } = aggregations['values'] as {
    readonly buckets: readonly { readonly key: Value; readonly doc_count: number }[];
  };
  const counts = new Map(buckets.map(({ key, doc_count: count }) => [key, count]));
  const parts: Value[][] = [];
  let room = 0;
  for (const value of values) {
    const count = counts.get(value) ?? 0;
    if (parts.length === 0 || count >= room) {
      parts.push([]);
      room = PAGE;
    }
    parts.at(-1)?.push(value);
    room -= count;
  }
  return parts;
}
