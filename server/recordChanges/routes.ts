import { latestColumns, SUMMARY_WRITES, summarizeChanges } from '#ledger/changes/changeSummary.ts';
import { openChanges } from '#ledger/changes/changeTable.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { requestedLedger } from '../contents/requestedLedger.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { changeQuestion, requestedLifeCycle } from './changeQuestions.ts';
import { changesCsv } from './changesCsv.ts';
import { CHANGES_CSV_EXAMPLE, CHANGES_EXAMPLE, LIFE_CYCLE_EXAMPLE, SUMMARY_EXAMPLE } from './examples.ts';
import {
  ChangePage,
  ChangeQuery,
  ChangeSummaryPage,
  ChangeSummaryQuery,
  LifeCyclePage,
  LifeCycleQuery,
} from './schemas.ts';

type ChangesContext = RequestContext & ContentsContext;

const PAGE = 100;
const RIGHT = 'It needs the right to see contents.';
const COMMON = {
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  problems: ['chaincode_not_found'],
} as const;

/** @param ending is given by an export or a command, which reads from one snapshot, and by default all rows */
export async function requestedChanges(context: ChangesContext, query: ChangeQuery, ending?: DisposableStack) {
  context.contents.require();
  const question = changeQuestion(query, ending === undefined ? PAGE : Infinity);
  const { ledger, place, names } = await requestedLedger(context, query, ending);
  const table = await openChanges(ledger, question, names);
  return { table, place, columns: () => latestColumns(ledger, question, names) };
}

export const listRecordChanges = jsonOperation({
  ...COMMON,
  id: 'listRecordChanges',
  shows: 'onlyContents',
  path: '/api/v1/state/changes',
  summary: "The changes of a chaincode's records",
  description: `Lists each field that a valid transaction changed, with its value before and after, in the order of the ledger. Creations and deletions are changes too. An answer without \`omissions\` is exact. ${RIGHT}`,
  query: ChangeQuery,
  answer: {
    name: 'RecordChanges',
    schema: ChangePage,
    description: 'A page of changes or groups',
    example: CHANGES_EXAMPLE,
  },
  exampleQuery: 'chaincode=basic&q=field:Owner',
  async handle({ query }, context: ChangesContext) {
    const { table, place } = await requestedChanges(context, query);
    const items = await Array.fromAsync(table.items());
    return { body: { ...place, ...table.head(), items } };
  },
});

export const exportRecordChanges = rawOperation({
  ...COMMON,
  id: 'exportRecordChanges',
  shows: 'onlyContents',
  path: '/api/v1/state/changes.csv',
  summary: "The changes of a chaincode's records as a CSV file",
  description: `Exports all changes or groups of \`/state/changes\`. If the table may be incomplete, its last rows say why. ${RIGHT}`,
  query: ChangeQuery.omit({ limit: true, cursor: true, fold: true }),
  answer: { mediaType: 'text/csv', description: 'A row for each changed field or group', example: CHANGES_CSV_EXAMPLE },
  exampleQuery: 'chaincode=basic',
  async handle({ query }, context: ChangesContext, response) {
    using ending = new DisposableStack();
    const { table } = await requestedChanges(context, query, ending);
    const fileName = `changes-${query.chaincode.replaceAll(/\W/g, '_').slice(0, 40)}-block-${table.head().block}.csv`;
    await sendExport(response, fileName, 'text/csv', changesCsv(table));
  },
});

export const summarizeRecordChanges = jsonOperation({
  ...COMMON,
  id: 'summarizeRecordChanges',
  shows: 'onlyContents',
  path: '/api/v1/state/changes/summary',
  summary: 'Which fields of a chaincode were edited how often',
  description: `Counts the edits of each field in the latest ${SUMMARY_WRITES.toLocaleString('en')} writes, or fewer if they are large, and finds the fields that have a life cycle. ${RIGHT}`,
  query: ChangeSummaryQuery,
  answer: {
    name: 'RecordChangeSummary',
    schema: ChangeSummaryPage,
    description: 'The counts',
    example: SUMMARY_EXAMPLE,
  },
  exampleQuery: 'chaincode=basic',
  async handle({ query }, context: ChangesContext) {
    context.contents.require();
    const question = changeQuestion(query, 0);
    const { ledger, place, names } = await requestedLedger(context, query);
    return { body: { ...place, ...(await summarizeChanges(ledger, question, names)) } };
  },
});

export const getLifeCycle = jsonOperation({
  ...COMMON,
  id: 'getLifeCycle',
  shows: 'onlyContents',
  path: '/api/v1/state/life-cycle',
  summary: 'The life cycle of a field with few values',
  description: `Counts each transition of a field, with its median duration, and lists the records that have waited longest. ${RIGHT}`,
  query: LifeCycleQuery,
  answer: {
    name: 'LifeCycle',
    schema: LifeCyclePage,
    description: 'Stages and transitions',
    example: LIFE_CYCLE_EXAMPLE,
  },
  exampleQuery: 'chaincode=basic&field=Owner',
  async handle({ query }, context: ChangesContext) {
    context.contents.require();
    const { ledger, place, names } = await requestedLedger(context, query);
    return { body: { ...place, ...(await requestedLifeCycle(ledger, query, names)) } };
  },
});
