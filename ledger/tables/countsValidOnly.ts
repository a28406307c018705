import type { Expression } from '#trace/search/expression.ts';
import type { NamedConditions, SearchTerm, TraceConditions } from '#trace/search/traceQuery.ts';

/** Sums count only valid transactions, unless the user groups by the outcome or searches for another outcome. */
export const countsValidOnly = (query: TraceConditions, groupBy: readonly string[] = []): boolean =>
  !groupBy.some((name) => name === 'code' || name === 'state') &&
  !asksForOthers({ kind: 'term', term: query }, false) &&
  !(query.where !== undefined && asksForOthers(query.where, false));

/** Excluding one kind of failure does not ask for the other kinds. */
function asksForOthers(expression: Expression<SearchTerm>, isNegated: boolean): boolean {
  if (expression.kind !== 'term') {
    return expression.of.some((part) => asksForOthers(part, isNegated !== (expression.kind === 'none')));
  }
  const { term } = expression;
  const [selected, excluded] = isNegated ? [term.not, term] : [term, term.not];
  return (
    term.hasProblem === !isNegated ||
    outcomesOf(selected).some((one) => one !== 'valid') ||
    outcomesOf(excluded).includes('valid')
  );
}

const outcomesOf = ({ state = [], code = [] }: NamedConditions = {}): string[] =>
  [state, code].flat().map((one) => one.toLowerCase());
