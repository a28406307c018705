import { z } from 'zod';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { Question } from '#ledger/questions/question.ts';
import { questionText, rowText } from '#ledger/questions/questionText.ts';
import { MAX_EXPORTED_ROWS } from '#store/questions/limits.ts';
import { messageOf } from '#trace/texts/render.ts';
import { whyNoTables } from '../contents/whyNoTables.ts';
import { sendParts } from '../http/sendExport.ts';
import { jsonOperation, rawOperation } from '../http/operation.ts';
import { sendExport } from '../http/sendExport.ts';
import { answerCsv } from './answerCsv.ts';
import { answerQuestion, describeTable, type QuestionContext, listedTables, suggestedJoins } from './askTables.ts';
import {
  JoinList,
  QuestionAnswer,
  QuestionQuery,
  TableDescription,
  TableList,
  TableListQuery,
  TableQuery,
} from './schemas.ts';
import { withTablesFile } from './tablesFile.ts';

const PAGE = 100;
const RIGHT = 'It needs the right to see contents.';
const COMMON = {
  tag: 'traces',
  shows: 'onlyContents',
  long: { reads: 'ledger', module: import.meta.url },
  problems: ['chaincode_not_found'],
} as const;

const TABLE = { channel: 'mychannel', chaincode: 'basic', of: 'records', name: 'asset' } as const;
const SELECTED = { table: TABLE, select: [{ prefix: 'asset' }] };
const TABLE_QUERY = 'chaincode=basic&of=records&name=asset';
const QUESTION = {
  from: TABLE,
  groupBy: [{ column: 'Owner' }],
  totals: [{ as: 'assets', total: 'count' }],
} satisfies Question;
const QUESTION_QUERY = String(new URLSearchParams({ question: JSON.stringify(QUESTION) }));

export const listTables = jsonOperation({
  ...COMMON,
  id: 'listTables',
  path: '/api/v1/tables',
  summary: 'The tables of the chaincodes',
  description: `Each kind of record, its versions, each event and each function is a table. Users can define others. ${RIGHT}`,
  query: TableListQuery.extend({
    fields: z.enum(['true', 'false']).describe('`true` adds the fields of each table, with example values').optional(),
  }),
  answer: {
    name: 'TableList',
    schema: TableList,
    description: 'The tables by channel and chaincode',
    example: { items: [{ ...SELECTED, isSaved: false, count: 41, lists: [], omissions: [] }] },
  },
  async handle({ query, principal }, context: QuestionContext) {
    const items = await listedTables(context, principal, query, query.fields === 'true');
    return { body: { items, ...(items.length === 0 && { whyEmpty: await whyNoTables(context, query) }) } };
  },
});

const SQLITE = 'application/vnd.sqlite3';

export const exportTables = rawOperation({
  ...COMMON,
  id: 'exportTables',
  path: '/api/v1/tables.sqlite',
  summary: 'The tables of the chaincodes as a SQLite file',
  description: `Exports all rows of \`/tables\`, and the elements of their lists. The table \`ftl_notes\` explains the file, and \`ftl_omissions\` says what it may lack. ${RIGHT}`,
  query: TableListQuery,
  answer: { mediaType: SQLITE, description: 'A SQLite database' },
  async handle({ query, principal }, context: QuestionContext, response) {
    await withTablesFile(context, principal, query, (bytes) => {
      response.status(200).attachment('tables.sqlite').set({ 'Content-Type': SQLITE, 'Cache-Control': 'no-store' });
      return sendParts(response, bytes);
    });
  },
});

export const listColumns = jsonOperation({
  ...COMMON,
  id: 'listColumns',
  path: '/api/v1/tables/columns',
  summary: 'The columns of a table',
  description: RIGHT,
  query: TableQuery,
  answer: {
    name: 'TableDescription',
    schema: TableDescription,
    description: 'The table and its columns',
    example: { ...SELECTED, columns: [{ name: 'Owner', type: 'text', origin: 'field', examples: ['Zoe', 'Max'] }] },
  },
  exampleQuery: TABLE_QUERY,
  async handle({ query, principal }, context: QuestionContext) {
    return { body: await describeTable(context, principal, query) };
  },
});

export const suggestJoins = jsonOperation({
  ...COMMON,
  id: 'suggestJoins',
  path: '/api/v1/tables/joins',
  summary: 'Tables that can be joined with a table',
  description: `A join is suggested if at least half of the first values of a column are the keys of the other side, parts of them, or the IDs after their prefix. A column of numbers must also be named after the other side. ${RIGHT}`,
  query: TableQuery,
  answer: {
    name: 'JoinList',
    schema: JoinList,
    description: 'The most likely joins first',
    example: {
      items: [
        {
          table: { ...TABLE, name: 'owner' },
          select: [{ objectType: 'owner' }],
          on: [{ column: 'Owner', equals: 'key' }],
          matched: 40,
          count: 41,
        },
      ],
    },
  },
  exampleQuery: TABLE_QUERY,
  async handle({ query, principal }, context: QuestionContext) {
    return { body: { items: await suggestedJoins(context, principal, query) } };
  },
});

export const queryTables = jsonOperation({
  ...COMMON,
  id: 'queryTables',
  path: '/api/v1/query',
  summary: 'The answer to a question about tables',
  description: `Filters, joins, computes and groups the rows of \`/tables\`. A row that depends on an unknown value, or on a match in an incomplete table, is counted in \`cannotTell\`. ${RIGHT}`,
  query: QuestionQuery,
  answer: {
    name: 'QuestionAnswer',
    schema: QuestionAnswer,
    description: 'A page of rows or groups',
    example: {
      question: QUESTION,
      sentence: messageOf(questionText(QUESTION)),
      row: messageOf(rowText(QUESTION)),
      blocks: [{ channel: 'mychannel', block: 81 }],
      columns: [
        { column: 'Owner', type: 'text', isTotal: false },
        { column: 'assets', type: 'number', isTotal: true },
      ],
      rows: [{ cells: ['Zoe', '3'] }],
      count: 1,
      cannotTell: 0,
      undecidedGroups: 0,
      omissions: [],
      accounts: [],
    },
  },
  exampleQuery: QUESTION_QUERY,
  async handle({ query: { question, limit = PAGE, offset = 0 }, principal }, context: QuestionContext) {
    return { body: await answerQuestion(context, principal, question, { limit, offset }) };
  },
});

export const exportQuery = rawOperation({
  ...COMMON,
  id: 'exportQuery',
  path: '/api/v1/query.csv',
  summary: 'The answer to a question as a CSV file',
  description: `Exports up to ${MAX_EXPORTED_ROWS} rows or groups of \`/query\`. If the answer is cut or may be incomplete, its last rows say so. ${RIGHT}`,
  query: QuestionQuery.pick({ question: true }),
  answer: {
    mediaType: 'text/csv',
    description: 'A line for each row or group',
    example: 'Owner,assets,"Unknown cells","Partial totals"\r\nZoe,3,,\r\n',
  },
  exampleQuery: QUESTION_QUERY,
  async handle({ query: { question }, principal }, context: QuestionContext, response) {
    const answer = await answerQuestion(context, principal, question, { limit: MAX_EXPORTED_ROWS, offset: 0 }, true);
    const { chaincode, name, of } = question.from;
    const parts = [chaincode, name, of].map((part) => part.replaceAll(/\W/g, '_').slice(0, 40));
    const fileName = `${parts.join('-')}-block-${answer.blocks[0]!.block}.csv`;
    await sendExport(response, fileName, 'text/csv', answerCsv(answer, await accountNamesOf(context.store)));
  },
});
