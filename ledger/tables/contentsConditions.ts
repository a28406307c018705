import { fieldNameOf, wordsOf } from '#trace/search/contentsMatch.ts';
import { type Expression, termsOf } from '#trace/search/expression.ts';
import type { SearchTerm, TraceQuery } from '#trace/search/traceQuery.ts';

/** The fields of the contents that a term tests. The empty name stands for all fields. */
export const testedFields = ({ field = [], content, text = '', not }: SearchTerm): string[] => [
  ...[field, not?.field ?? [], wordsOf(text)].flat().map((word) => fieldNameOf(word) ?? ''),
  ...((content ?? not?.content) === undefined ? [] : ['']),
];

/** Widens a search to all transactions that could match it, whatever their contents are. */
export const withAnyContents = ({ where, ...query }: TraceQuery): TraceQuery => ({
  ...widenedTerm(query),
  ...(where && { where: widened(where) }),
});

function widenedTerm({ field: _field, content: _content, text: _text, not = {}, ...term }: SearchTerm): SearchTerm {
  const { field: _notField, content: _notContent, ...excluded } = not;
  return { ...term, not: excluded };
}

function widened(expression: Expression<SearchTerm>): Expression<SearchTerm> {
  if (expression.kind === 'term') {
    return { kind: 'term', term: widenedTerm(expression.term) };
  }
  const { kind, of } = expression;
  // Widening a part below NOT would narrow the search, so such a part is dropped.
  return {
    kind,
    of: kind === 'none' ? of.filter((part) => termsOf(part).flatMap(testedFields).length === 0) : of.map(widened),
  };
}
