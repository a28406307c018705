import { type AnyReader, isLimited } from '#trace/reader.ts';
import { CLIENT_CALLS_MARK } from '#trace/record/clientCall.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type ListedTrace, ReportedNames } from './schemas.ts';

/** Each lookup assembles a trace. */
const MAX_LOOKUPS = 100;

export const showsReportedCalls = async (store: AnyReader): Promise<boolean> =>
  !isLimited(store) && (await store.checkpoints(CLIENT_CALLS_MARK)).size > 0;

/** Adds the names that applications reported to transactions without a known creator. Stored summaries contain no such claims. */
export async function withReportedNames(store: AnyReader, items: readonly TraceSummary[]): Promise<ListedTrace[]> {
  const unnamed = new Set(items.filter((one) => one.creator === null && one.block === null).slice(0, MAX_LOOKUPS));
  if (unnamed.size === 0 || !(await showsReportedCalls(store))) {
    return [...items];
  }
  const withNames = async (summary: TraceSummary): Promise<ListedTrace> => {
    const report = unnamed.has(summary) ? (await store.trace(summary))?.application : undefined;
    return report === undefined ? summary : { ...summary, application: ReportedNames.parse(report) };
  };
  return Promise.all(items.map(withNames));
}
