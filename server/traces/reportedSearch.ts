import { BoundedMap } from '#base/boundedMap.ts';
import { inBatches } from '#base/inBatches.ts';
import { memoised } from '#base/memoised.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { ReportedName } from '#trace/search/reportedNames.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { given } from '../http/given.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { showsReportedCalls } from './withReportedNames.ts';

const TEXTS = defineTexts('reportedSearch', {
  cut: [
    'of the calls that only applications reported, the newest {most} were searched by name. Use until: to search older calls',
    '对于仅由应用程序报告的调用，只按名称搜索了最新的 {most} 个。如需搜索更早的调用，请使用 until:',
  ],
});

/** The number is limited because each call's trace is assembled. */
const MAX_CALLS = 500;
const AT_ONCE = 10;
/** A later span can contradict the names, so they are read again after this time. */
const FRESH_MS = 60_000;

const cacheOf = memoised(
  (_store: AnyReader) => new BoundedMap<string, { until: number; call: ReportedName }>(4 * MAX_CALLS),
);

const hasAny = (query: TraceQuery, fields: readonly string[]): boolean =>
  searchTerms(query).some((term) => fields.some((field) => field in term || field in (term.not ?? {})));

/** Adds the names of the calls that only applications reported, if the search asks for names. */
export async function withReportedCalls(store: AnyReader, query: TraceQuery): Promise<TraceQuery> {
  if (!hasAny(query, ['participant', 'function', 'chaincode', 'text']) || !(await showsReportedCalls(store))) {
    return query;
  }
  const { from, to, channel, state } = query;
  const where = { kind: 'term', term: { state: 'reported' } } as const;
  const { items, next } = await store.traces({ ...given({ from, to, channel, state }), where, limit: MAX_CALLS });
  const calls: ReportedName[] = [];
  for await (const some of inBatches(items, AT_ONCE)) {
    calls.push(...(await Promise.all(some.map((summary) => namesOf(store, summary)))));
  }
  return calls.length === 0 ? query : { ...query, reported: { calls, isCut: next !== null } };
}

async function namesOf(store: AnyReader, { channel, txId, traceId }: TraceSummary): Promise<ReportedName> {
  const cached = cacheOf(store).get(traceId);
  if (cached !== undefined && cached.until > performance.now()) {
    return cached.call;
  }
  const {
    creator = null,
    chaincode = null,
    function: called = null,
  } = (await store.trace({ channel, txId }))?.application ?? {};
  const call = { channel, txId, creator, chaincode, function: called };
  cacheOf(store).set(traceId, { until: performance.now() + FRESH_MS, call });
  return call;
}

export const reportedNotices = (query: TraceQuery): InputIssue[] =>
  query.reported?.isCut === true && hasAny(query, ['participant', 'function'])
    ? [{ path: 'text', ...messageOf(TEXTS.cut({ most: MAX_CALLS })) }]
    : [];
