/** Terms that are combined with AND (`all`), OR (`any`) and NOT (`none`). A term is a search without operators. */
export type Expression<Term> =
  | { readonly kind: 'term'; readonly term: Term }
  | { readonly kind: 'all' | 'any' | 'none'; readonly of: readonly Expression<Term>[] };

/** The maximum nesting depth of brackets. */
export const MAX_DEPTH = 8;
/** The maximum number of words and values in an expression. Each can require a scan of the summaries. */
export const MAX_OPERANDS = 32;

export const termsOf = <Term>(expression: Expression<Term>): Term[] =>
  expression.kind === 'term' ? [expression.term] : expression.of.flatMap(termsOf);

export function mapTerms<From, To>(expression: Expression<From>, map: (term: From) => To): Expression<To> {
  return expression.kind === 'term'
    ? { kind: 'term', term: map(expression.term) }
    : { kind: expression.kind, of: expression.of.map((one) => mapTerms(one, map)) };
}

/** The parts that must all hold. */
export const conjunctsOf = <Term>(expression: Expression<Term>): Expression<Term>[] =>
  expression.kind === 'all' ? expression.of.flatMap(conjunctsOf) : [expression];

export const combined = <Term>(kind: 'all' | 'any', of: readonly Expression<Term>[]): Expression<Term> =>
  of.length === 1 ? (of[0] as Expression<Term>) : { kind, of };
