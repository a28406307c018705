import { contentField, partsOf } from '#ledger/tables/contentFields.ts';
import { parseDecimal } from '#ledger/tables/decimal.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { eventCsvRow, eventCsvStart, sumsCsv } from '#ledger/tables/sumsCsv.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { given } from '../http/given.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { type Download, sendExport } from '../http/sendExport.ts';
import { noticesOf, setNoticeHeader } from '../names/nameNotices.ts';
import { fieldNotices } from '../traces/columns.ts';
import { FieldName } from '../traces/schemas.ts';
import { sumsNotices } from '../traces/searchNotices.ts';
import { readTraceQuery } from '../traces/traceConditions.ts';
import { EVENT_EXAMPLE, SUMS_EXAMPLE } from './examples.ts';
import { allEvents, countEvents, eventPage } from './readEvents.ts';
import { readSums } from './readSums.ts';
import { EventList, EventListQuery, FieldList, Selection, SumsAnswer, SumsFileQuery, SumsQuery } from './schemas.ts';
import { requestSource } from './sumSource.ts';

type Context = RequestContext & ContentsContext;

/** Somebody waits for a page, so it reads a limited number of transactions. Files have no such limit. */
const MAX_TRANSACTIONS = 100_000;
const LISTED_GROUPS = 50;
const SAMPLED_TRANSACTIONS = 200;
const MAX_FIELDS = 300;

const OF_SEARCHES = {
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  problems: ['forbidden', 'incident_not_found'],
} as const;
const OF_PERIODS =
  'For the contents of valid transactions, a time range selects whole blocks, and `periods` names them.';
const OF_FILES = 'The column `May be incomplete` and the header `FTL-Notice` say why the file may be incomplete.';

export const getSums = jsonOperation({
  id: 'getSums',
  shows: 'recordsAndContents',
  path: '/api/v1/sums',
  ...OF_SEARCHES,
  summary: 'Count and add up matching transactions by group',
  description: `The search is that of \`/traces\`. Only valid transactions count, unless the search selects another outcome, or \`groupBy\` has \`code\` or \`state\`. Sums are exact, and each channel, chaincode and event name has its own table. \`omissions\` says why they may be incomplete. If it has \`repeated\`, \`sum\` counts every version of a record, and \`sumOnce\` only the last one. Both add whole values, so neither is the rise in a period. ${OF_PERIODS} It reads the newest ${MAX_TRANSACTIONS} matches.`,
  query: SumsQuery,
  answer: { name: 'Sums', schema: SumsAnswer, description: 'The groups, largest first', example: SUMS_EXAMPLE },
  exampleQuery: 'groupBy=function',
  async handle({ query: { groupBy = [], sum = null, limit = LISTED_GROUPS, ...search } }, context: Context) {
    const asked = await readTraceQuery(context.store, search, context.contents);
    const options = { groupBy, sum, limit, maxTransactions: MAX_TRANSACTIONS };
    const sums = await readSums(requestSource(context), asked, options);
    const notices = [
      ...(await fieldNotices(context, { groupBy, sum }, asked)),
      ...(await sumsNotices(context, asked, sums)),
    ];
    return { body: { ...sums, ...noticesOf(notices, search.strict) } };
  },
});

export const exportSums = rawOperation({
  id: 'exportSums',
  shows: 'recordsAndContents',
  path: '/api/v1/sums.csv',
  ...OF_SEARCHES,
  summary: 'Counts and sums by group as a table',
  description: `Like \`/sums\`, with all groups of all matching transactions. ${OF_FILES}`,
  query: SumsFileQuery,
  answer: {
    mediaType: 'text/csv',
    description: 'One row for each group',
    example: [...sumsCsv(SUMS_EXAMPLE)].join('').trimStart(),
  },
  exampleQuery: 'groupBy=function',
  async handle({ query: { groupBy = [], sum = null, ...search } }, context: Context, response) {
    const asked = await readTraceQuery(context.store, search, context.contents);
    const sums = await readSums(requestSource(context, { isExport: true }), asked, { groupBy, sum });
    const notices = [
      ...(await fieldNotices(context, { groupBy, sum }, asked)),
      ...(await sumsNotices(context, asked, sums)),
    ];
    setFileNotice(response, sums, notices, search.strict);
    await sendExport(response, 'sums.csv', 'text/csv', sumsCsv(sums));
  },
});

export const listEvents = jsonOperation({
  id: 'listEvents',
  shows: 'onlyContents',
  path: '/api/v1/events',
  ...OF_SEARCHES,
  summary: 'The events that chaincodes emitted',
  description: `The search is that of \`/traces\`, and \`field=event:NAME\` selects a name. Invalid transactions emit no events, and \`counts.notValid\` says how many were left out. The counts cover the newest ${MAX_TRANSACTIONS} matching transactions. ${OF_PERIODS} A page may be short although more follow. It needs the right to see contents.`,
  query: EventListQuery,
  answer: {
    name: 'EventList',
    schema: EventList,
    description:
      'A page of events, the last in the ledger first. Only the times of their transactions order different channels',
    example: { items: [EVENT_EXAMPLE], next: null },
  },
  async handle({ query: { order, limit, cursor, ...search } }, context: Context) {
    const asked = await readTraceQuery(context.store, search, context.contents);
    const source = requestSource(context);
    const page = await eventPage(source, { ...asked, ...given({ order, limit, cursor }) });
    if (cursor !== undefined) {
      return { body: page };
    }
    const limits = { limit: LISTED_GROUPS, maxTransactions: MAX_TRANSACTIONS };
    const counts = await countEvents(source, asked, limits);
    return { body: { ...page, counts, ...noticesOf(await sumsNotices(context, asked, counts), search.strict) } };
  },
});

export const exportEvents = rawOperation({
  id: 'exportEvents',
  shows: 'onlyContents',
  path: '/api/v1/events.csv',
  ...OF_SEARCHES,
  summary: 'The emitted events as a table',
  description: `Like \`/events\`, with all pages. ${OF_FILES}`,
  query: Selection,
  answer: {
    mediaType: 'text/csv',
    description: 'One row for each event',
    example: eventCsvStart(SUMS_EXAMPLE).trimStart() + eventCsvRow(EVENT_EXAMPLE, SUMS_EXAMPLE),
  },
  async handle({ query }, context: Context, response) {
    const asked = await readTraceQuery(context.store, query, context.contents);
    const source = requestSource(context, { isExport: true });
    const counts = await countEvents(source, asked);
    setFileNotice(response, counts, await sumsNotices(context, asked, counts), query.strict);
    async function* lines() {
      yield eventCsvStart(counts);
      for await (const event of allEvents(source, asked)) {
        yield eventCsvRow(event, counts);
      }
    }
    await sendExport(response, 'events.csv', 'text/csv', lines());
  },
});

export const listFields = jsonOperation({
  id: 'listFields',
  shows: 'onlyContents',
  path: '/api/v1/fields',
  ...OF_SEARCHES,
  long: { reads: 'store', module: import.meta.url },
  summary: 'Fields of the contents, for columns and sums',
  description: `At most ${MAX_FIELDS} fields of the newest ${SAMPLED_TRANSACTIONS} matching transactions with contents. It needs the right to see contents.`,
  query: Selection.omit({ strict: true }),
  answer: {
    name: 'FieldList',
    schema: FieldList,
    description: 'Sorted by name',
    example: { items: [{ name: 'event.value', hasNumbers: true }] },
  },
  async handle({ query }, { store, contents }: Context) {
    contents.noteShown();
    const asked = await readTraceQuery(store, query, contents);
    const { items } = await store.traces({ ...asked, hasField: '', withContents: true, limit: SAMPLED_TRANSACTIONS });
    const fields = new Map<string, boolean>();
    for (const one of await contents.read(store, items)) {
      const wholes = partsOf(one).flatMap(({ path, value }) =>
        value ? { path: path === 'event' ? 'event.*' : path, text: '' } : [],
      );
      const fieldsFound = ['event', ''].flatMap((name) => contentField(one, name).found);
      for (const { path, text } of [...wholes, ...fieldsFound]) {
        if (fields.has(path) || (fields.size < MAX_FIELDS && FieldName.safeParse(path).success)) {
          fields.set(path, fields.get(path) === true || parseDecimal(text) !== null);
        }
      }
    }
    return {
      body: { items: [...fields.keys()].toSorted().map((name) => ({ name, hasNumbers: fields.get(name) === true })) },
    };
  },
});

function setFileNotice(
  response: Download,
  { omissions }: Sums,
  notices: readonly InputIssue[],
  strict?: boolean,
): void {
  setNoticeHeader(
    response,
    omissions.map((one) => ({ path: 'incomplete', message: omissionText(one).en })),
    false,
  );
  setNoticeHeader(response, notices, strict);
}
