import type { z } from 'zod';
import { mapTerms } from '#trace/search/expression.ts';
import { ungrouped, type ValueType } from '#trace/search/field.ts';
import { FIELDS } from '#trace/search/fields.ts';
import { namesOrganization } from '#trace/search/tokens.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import { requireIncident } from '../incidents/findIncidents.ts';
import { asUtc, given } from '../http/given.ts';
import { invalidInput } from '../http/problems.ts';
import type { TraceListQuery } from './schemas.ts';
import { readExpression } from './searchExpression.ts';
import { completeNames, knownOrganizations, withIdStarts } from './writtenNames.ts';
import { withReportedCalls } from './reportedSearch.ts';
import { withKnownClients } from './searchedClients.ts';

const TYPES = new Map<string, ValueType>(FIELDS.map(([name, { value }]) => [name, value]));

type Parameters = Omit<z.output<typeof TraceListQuery>, 'count' | 'partial'>;

/**
 * The store's query for the parameters of a search, with full names.
 * @param contents without it, the search does not look into contents
 * @throws ApiProblem `invalid_request`, `incident_not_found`, `forbidden`
 */
export async function readTraceQuery(
  store: UserStore,
  { incident, ...parameters }: Parameters,
  contents?: ContentsAccess,
): Promise<TraceQuery> {
  const organizations = namesOrganization(parameters.q ?? '') ? await knownOrganizations(store) : [];
  const named = await withIdStarts(store, await completeNames(store, traceQueryOf(parameters, organizations)));
  const { withContents } = (await contents?.search(store, named)) ?? {};
  const withClients = await withKnownClients(store, withContents === true ? { ...named, withContents } : named);
  // Rules pass no `contents`. They ignore what applications report, because anybody who sends spans can invent it.
  const query = contents === undefined ? withClients : await withReportedCalls(store, withClients);
  if (incident === undefined) {
    return query;
  }
  const report = await shownIncidents(store);
  return { ...query, among: [...(report.affected.get(requireIncident(report, incident).id) ?? [])] };
}

/** The conditions that need no store. @throws ApiProblem `invalid_request` */
export function traceQueryOf(
  { q, ...parameters }: Omit<Parameters, 'incident'>,
  organizations: readonly string[] = [],
): TraceQuery {
  if (q === undefined) {
    return termOf(parameters);
  }
  const { expression, issues } = readExpression(q, organizations);
  if (issues.length > 0) {
    throw invalidInput(issues, 'query');
  }
  return { ...termOf(parameters), where: mapTerms(expression, termOf) };
}

function termOf({ strict: _strict, ...parameters }: Omit<Parameters, 'incident' | 'q'>): TraceQuery {
  const query: Record<string, unknown> = {};
  const not: Record<string, unknown> = {};
  for (const [parameter, value] of Object.entries(given(parameters))) {
    const name = parameter.replace(/^not\./, '');
    (name === parameter ? query : not)[name] = valueFor(TYPES.get(name), value);
  }
  return { ...query, ...(Object.keys(not).length > 0 && { not }) };
}

function valueFor(type: ValueType | undefined, value: unknown): unknown {
  if (type?.type === 'time') {
    return asUtc(value as string);
  }
  return type !== undefined && Array.isArray(value) ? ungrouped(type, value) : value;
}
