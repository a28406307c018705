import { SpanList } from '#trace/spans/span.ts';
import type { Trace as TraceDocument } from '#trace/trace.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { fieldNotices, withColumns } from './columns.ts';
import { contentsNotices } from './contentsNotices.ts';
import { withBlockOfHash } from './blockOfHash.ts';
import { hashNotices } from './hashNotices.ts';
import { withIncidents } from '../incidents/findIncidents.ts';
import { RECORD_EXAMPLE, SPAN_EXAMPLE, SUMMARY_EXAMPLE, TRACE_EXAMPLE } from './examples.ts';
import { given } from '../http/given.ts';
import { INCIDENT_OF_TRACE_EXAMPLE } from '../incidents/examples.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import { noticesOf } from '../names/nameNotices.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import {
  COLUMNS,
  MATCHES,
  RecordList,
  TRACE_FILE_FORMAT,
  TraceFile,
  TraceList,
  TraceListQuery,
  TraceParams,
  TraceQuery,
  TraceRefQuery,
} from './schemas.ts';
import { pageOf, totalOf } from './partialSearch.ts';
import { readTraceQuery } from './traceConditions.ts';
import { resolveKey, traceNotFound } from './traceKeys.ts';
import { withMatches } from './withMatches.ts';
import { withReportedNames } from './withReportedNames.ts';

export const TX_ID_DESCRIPTION = `\`txId\` is a full transaction ID or at least its first 8 characters. If several transactions match, the response is 409 with the
candidates. \`channel\` restricts the search to one channel. \`exact=true\` selects a transaction whose records contain only this shortened ID.`;

export const searchTraces = jsonOperation({
  id: 'searchTraces',
  shows: 'recordsAndContents',
  path: '/api/v1/traces',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'Search transactions',
  description: `Returns a summary of each transaction, by default the newest first. \`sort=block\` sorts by block and position, and is the default for a search of one block. To get the next page, pass \`next\` from the response as \`cursor\` and keep the other parameters.

All conditions must hold. If a condition has several values, any of them may match: \`code=MVCC_READ_CONFLICT,PHANTOM_READ_CONFLICT\`. The prefix \`not.\` excludes values: \`not.code=VALID\`. \`q\` combines conditions: \`q=state:failed OR duration:>2s\`.

A channel, chaincode, function, participant or organisation that no record contains matches nothing, and \`notices\` of the first page lists the known ones.

For a user with the right to see contents, the words of \`text\` are also searched in them. \`notices\` says if a condition on contents could not be tested.`,
  query: TraceListQuery.extend({ ...COLUMNS, ...MATCHES }),
  answer: {
    name: 'TraceList',
    schema: TraceList,
    description: 'A page of transactions',
    example: { items: [SUMMARY_EXAMPLE], next: null },
  },
  problems: ['forbidden', 'incident_not_found'],
  exampleQuery: 'channel=mychannel&code=VALID&limit=20',
  async handle(
    { query: { count: isCounted = false, partial: isPartial = false, column = [], matches = false, ...query } },
    { store, contents }: RequestContext & ContentsContext,
  ) {
    const asked = await readTraceQuery(store, query, contents);
    const found = await pageOf(store, asked, isPartial);
    const rows = await withColumns({ store, contents }, await withReportedNames(store, found.items), column);
    const items = matches ? await withMatches({ store, contents }, rows, asked) : rows;
    const isEmpty = found.items.length === 0 && found.next === null;
    const unknown = asked.cursor === undefined ? await unknownNamesOfSearch(store, asked, isEmpty) : [];
    const ofContents =
      asked.cursor === undefined
        ? [
            ...(await contentsNotices(store, asked, { contents, isEmpty })),
            ...(await fieldNotices({ store, contents }, { column }, asked)),
          ]
        : [];
    // A word that looks like an unknown field is not an error even with `strict`, because it may be a key.
    noticesOf([...unknown, ...ofContents.filter(({ path }) => path !== 'text')], query.strict);
    const ofHash = isEmpty ? await hashNotices(store, query.q) : [];
    const page = { ...found, items, ...noticesOf([...unknown, ...ofContents, ...ofHash], false) };
    if (!isCounted) {
      return { body: page };
    }
    const hasAllFound = (page.next === null || page.searchedTo !== undefined) && asked.cursor === undefined;
    const total = hasAllFound
      ? { count: page.items.length, isExact: page.next === null }
      : await totalOf(store, asked, isPartial);
    return { body: { ...page, total } };
  },
});

export const getTrace = jsonOperation({
  id: 'getTrace',
  shows: 'recordsAndContents',
  path: '/api/v1/traces/{txId}',
  tag: 'traces',
  summary: 'The trace of a transaction',
  description: `${TX_ID_DESCRIPTION}\n\n\`records=true\` adds the trace's records and spans, for a file that the page \`/trace-file\` of any FTL opens. The response has an ETag if the trace is complete. If the ID is a hash of one of the newest blocks, the 404 names that block.`,
  params: TraceParams,
  query: TraceQuery,
  answer: {
    name: 'Trace',
    schema: TraceFile,
    description: 'The trace',
    example: { ...TRACE_EXAMPLE, incidents: [INCIDENT_OF_TRACE_EXAMPLE] },
  },
  problems: ['trace_not_found', 'ambiguous_trace'],
  exampleParams: { txId: 'be8ab01d' },
  async handle({ params, query }, { store, contents }: RequestContext & ContentsContext) {
    const { key, found } = await traceOf(store, params.txId, query).catch(async (error: unknown) => {
      throw await withBlockOfHash(store, error, params.txId, query.channel);
    });
    const trace = await withIncidents(store, await contents.shownTrace(store, found));
    const cache = isComplete(trace) ? 'revalidate' : 'store';
    if (query.records !== 'true') {
      return { body: trace, cache };
    }
    const [records, spans] = await Promise.all([store.records(key), store.spans(key)]);
    const hasSpans = spans.items.length > 0 || spans.hidden !== undefined;
    const body = {
      ...trace,
      format: TRACE_FILE_FORMAT,
      records: await contents.shownRecords(store, records),
      ...(hasSpans && { spans }),
    } as const;
    return { body, cache, fileName: `${trace.txId.replaceAll(/\W/g, '_').slice(0, 16)}.json` };
  },
});

export const listRecords = jsonOperation({
  id: 'listRecords',
  shows: 'recordsAndContents',
  path: '/api/v1/traces/{txId}/records',
  tag: 'traces',
  summary: 'The records of a trace',
  description: `In time order. ${TX_ID_DESCRIPTION}`,
  params: TraceParams,
  query: TraceRefQuery,
  answer: {
    name: 'RecordList',
    schema: RecordList,
    description: 'The records',
    example: { items: [RECORD_EXAMPLE] },
  },
  problems: ['trace_not_found', 'ambiguous_trace'],
  exampleParams: { txId: 'be8ab01d' },
  async handle({ params, query }, { store, contents }: RequestContext & ContentsContext) {
    const items = await store.records(await resolveKey(store, params.txId, scopeOf(query)));
    if (items.length === 0) {
      throw await traceNotFound(store);
    }
    return { body: { items: await contents.shownRecords(store, items) } };
  },
});

export const listSpans = jsonOperation({
  id: 'listSpans',
  shows: 'records',
  path: '/api/v1/traces/{txId}/spans',
  tag: 'traces',
  summary: 'The spans of the applications of a transaction',
  description: `The OpenTelemetry spans that FTL received, including the spans of all services in the same traces. The applications report these spans themselves. No node of the network confirms them. The list is empty if FTL received none. ${TX_ID_DESCRIPTION}`,
  params: TraceParams,
  query: TraceRefQuery,
  answer: {
    name: 'SpanList',
    schema: SpanList,
    description: 'The spans',
    example: { items: [SPAN_EXAMPLE], truncated: false },
  },
  problems: ['trace_not_found', 'ambiguous_trace'],
  exampleParams: { txId: 'be8ab01d' },
  async handle({ params, query }, { store }) {
    return { body: await store.spans(await resolveKey(store, params.txId, scopeOf(query))) };
  },
});

async function traceOf(store: RequestContext['store'], txId: string, query: Parameters<typeof scopeOf>[0]) {
  const key = await resolveKey(store, txId, scopeOf(query));
  const found = await store.trace(key);
  if (found === null) {
    throw await traceNotFound(store);
  }
  return { key, found };
}

export function scopeOf(query: { channel?: string | undefined; exact?: 'true' | 'false' | undefined }) {
  return given({ channel: query.channel, exact: query.exact === 'true' });
}

/** The outcome is known and no commit is missing, so later records rarely change the trace. */
function isComplete({ state, settlesAt, block, commits, missing }: TraceDocument): boolean {
  if (settlesAt !== null || state === 'unknown') {
    return false;
  }
  return block === null ? state === 'query' : commits.length > 0 && missing.length === 0;
}
