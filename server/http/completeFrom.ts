import type { UserStore } from '#store/traceStore.ts';
import type { Completeness } from '#trace/history/completeness.ts';
import { completenessText } from '#trace/history/completenessText.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Operation, RequestContext } from './operation.ts';
import { ApiProblem } from './problems.ts';

export const COMPLETE_FROM = 'FTL-Complete-From';

const ABOUT_RECORDS: ReadonlySet<Operation['tag']> = new Set(['incidents', 'traces', 'network', 'decisions']);
/** Results are cached for this long, so that the requests of one page share a result. */
const FRESH_MS = 1000;
const RESULTS = new WeakMap<UserStore, { readonly at: number; readonly result: Promise<Completeness | null> }>();

/** Describes the older data that an operation's response will lack; null if none is missing. */
export async function completenessFor(
  { scope, tag, coversEverything }: Operation,
  { store }: Pick<RequestContext, 'store'>,
): Promise<Completeness | null> {
  if (scope === 'server' || coversEverything === true || !ABOUT_RECORDS.has(tag)) {
    return null;
  }
  let known = RESULTS.get(store);
  if (known === undefined || performance.now() - known.at >= FRESH_MS) {
    // Errors are ignored here. If the operation needs the store, it reports the store's failure itself.
    known = { at: performance.now(), result: completenessOf(store).catch(() => null) };
    RESULTS.set(store, known);
  }
  return known.result;
}

/** Adds a note about unread blocks to a not-found error, because the missing item may be in one of them. */
export function withCompleteness(error: unknown, completeness: Completeness | null): unknown {
  const isNotFound = error instanceof ApiProblem && ['trace_not_found', 'block_not_found'].includes(error.code);
  if (!isNotFound || completeness === null || completeness.unread.length === 0) {
    return error;
  }
  const { detail = null } = error.details;
  return typeof detail === 'string'
    ? error
    : new ApiProblem(error.code, { ...error.details, detail: paragraph(detail, completenessText(completeness)) });
}
