import type { NodeEvent } from '../nodeEvents.ts';
import type { AdviceOf, Verdict } from './advice.ts';

const MAX_QUERIES = 5;
const MAX_DEPTH = 16;
const MAX_FIELDS = 10;
/** Go peers log CouchDB's warning in this form. No block shows a rich query, because peers do not repeat it when they validate. */
const WARNING = /^The query \[(?<query>.*)\] caused the following warning: /s;
/** CouchDB can look these up in an index. */
const INDEXED_OPERATORS = new Set(['$eq', '$gt', '$gte', '$lt', '$lte']);
const UNREADABLE = '?';

/** Proposes an index for each query of which CouchDB warned. Queries that differ only in their values are one. */
export function indexAdvice(events: readonly NodeEvent[]): Verdict<'index'> {
  const warnings = events
    .filter(({ kind }) => kind === 'query_without_index')
    .toSorted((a, b) => Date.parse(b.to) - Date.parse(a.to))
    .map(({ node, to, message }) => Object.assign(readQuery(message), { node, to }));
  if (warnings.length === 0) {
    return 'no_log';
  }
  return [...Map.groupBy(warnings, ({ query }) => query)].slice(0, MAX_QUERIES).map(
    ([query, own]): AdviceOf<'index'> => ({
      kind: 'index',
      query,
      fields: own[0]!.fields,
      nodes: [...new Set(own.map(({ node }) => node))].toSorted(),
      lastAt: own[0]!.to,
    }),
  );
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function readQuery(message: string): { query: string; fields: string[] } {
  let parsed: unknown;
  try {
    parsed = JSON.parse(WARNING.exec(message)?.groups?.['query'] ?? '');
  } catch {
    // Long messages are cut.
  }
  if (!isObject(parsed) || !isObject(parsed['selector'])) {
    return { query: UNREADABLE, fields: [] };
  }
  const { selector, sort } = parsed;
  const sorted = (Array.isArray(sort) ? (sort as unknown[]) : []).flatMap((one) =>
    typeof one === 'string' ? one : isObject(one) ? Object.keys(one) : [],
  );
  const tests = testsOf(selector, '', 0);
  const equal = tests.filter(({ isEquality }) => isEquality).map(({ field }) => field);
  const fields = [...new Set([...equal, ...sorted, ...tests.map(({ field }) => field)])];
  return {
    query: JSON.stringify({ selector: withoutValues(selector, 0), ...(sorted.length > 0 && { sort: sorted }) }),
    fields: fields.slice(0, MAX_FIELDS),
  };
}

/** The comparisons that every result has to pass. Those under `$or`, `$not` or `$regex` are of no use for an index. */
function testsOf(selector: unknown, field: string, depth: number): { field: string; isEquality: boolean }[] {
  if (!isObject(selector)) {
    return field === '' ? [] : [{ field, isEquality: true }];
  }
  return Object.entries(depth < MAX_DEPTH ? selector : {}).flatMap(([name, value]) => {
    if (name === '$and' && Array.isArray(value)) {
      return value.flatMap((one) => testsOf(one, field, depth + 1));
    }
    if (name.startsWith('$')) {
      return field !== '' && INDEXED_OPERATORS.has(name) ? [{ field, isEquality: name === '$eq' }] : [];
    }
    return testsOf(value, field === '' ? name : `${field}.${name}`, depth + 1);
  });
}

function withoutValues(value: unknown, depth: number): unknown {
  if (depth < MAX_DEPTH && isObject(value)) {
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, withoutValues(one, depth + 1)]));
  }
  const isList = depth < MAX_DEPTH && Array.isArray(value) && value.some(isObject);
  return isList ? value.map((one) => withoutValues(one, depth + 1)) : '?';
}
