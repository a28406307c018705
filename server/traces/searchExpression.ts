import { z } from 'zod';
import { type Expression, mapTerms } from '#trace/search/expression.ts';
import { parseExpression, searchParameters } from '#trace/search/parseSearch.ts';
import { problemText, type SearchProblem } from '#trace/search/problems.ts';
import type { FieldParameters } from '#trace/search/traceQuery.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { messageOf } from '#trace/texts/render.ts';
import { type InputIssue, parseInput } from '../http/parseInput.ts';
import { FIELD_SCHEMAS } from './fieldSchemas.ts';

const Term = z.strictObject(FIELD_SCHEMAS);

export const searchProblemText = (problem: SearchProblem) =>
  verbatim({ en: problemText(problem, 'en'), zh: problemText(problem, 'zh') });

/** Validates the parameters parsed from the search language in the same way as the parameters of a request. */
export function checkParameters(parameters: FieldParameters) {
  const written = Object.entries(parameters).map(([name, one]) => [name, Array.isArray(one) ? one : String(one)]);
  return parseInput(Term, Object.fromEntries(written) as object);
}

/**
 * Reads the parameter `q`. The expression is valid only if there are no issues.
 * @param organizations MSP IDs, to complete their beginnings
 */
export function readExpression(
  q: string,
  organizations: readonly string[] = [],
): { readonly expression: Expression<FieldParameters>; readonly issues: readonly InputIssue[] } {
  const { expression: parsed, problems } = parseExpression(q, { timeZone: 'UTC', organizations });
  const [problem] = problems;
  const issues: InputIssue[] = problem === undefined ? [] : [{ path: 'q', ...messageOf(searchProblemText(problem)) }];
  const now = Date.now();
  const expression = mapTerms(parsed, (term) => {
    const checked = issues.length === 0 ? checkParameters(searchParameters(term, now, 'UTC')) : { issues: [] };
    issues.push(...('issues' in checked ? checked.issues : []));
    return 'data' in checked ? checked.data : {};
  });
  return { expression, issues };
}
