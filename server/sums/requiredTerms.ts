import { conjunctsOf } from '#trace/search/expression.ts';
import type { SearchTerm, TraceQuery } from '#trace/search/traceQuery.ts';

/** The terms that every match must meet. */
export const requiredTerms = (query: TraceQuery): SearchTerm[] => [
  query,
  ...(query.where ? conjunctsOf(query.where) : []).flatMap((part) => (part.kind === 'term' ? part.term : [])),
];
