import { z } from 'zod';
import { Question, TableName } from '#ledger/questions/question.ts';
import { answerCaveats } from '#ledger/questions/questionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { english } from '#trace/texts/render.ts';
import { noTablesText } from '../contents/whyNoTables.ts';
import { listColumns, listTables, queryTables, suggestJoins } from '../questions/routes.ts';
import { TableListQuery } from '../questions/schemas.ts';
import { MAX_ITEMS, omit, paging, tool } from './tool.ts';

const CONTENTS_ADVICE = 'FTL collects them with --contents NAME.';

const OFFSET = { offset: z.int().min(0).default(0).describe('`nextOffset` of the previous page') };

const nextOffset = (end: number, count: number) => (end < count ? end : null);

/** An answer would otherwise cut a long list, and nobody could ask for its rest. */
const pageOf = (all: readonly object[], offset: number) => ({
  items: all.slice(offset, offset + MAX_ITEMS),
  nextOffset: nextOffset(offset + MAX_ITEMS, all.length),
});

export const TABLE_TOOLS = {
  list_tables: tool(
    'Which tables can query_tables ask? Each kind of record of a chaincode, its versions, each event and each function is a table.',
    { ...TableListQuery.shape, ...OFFSET },
    async ({ offset, ...only }, ask) => {
      const { items, whyEmpty } = await ask(listTables, only);
      const message = noTablesText(whyEmpty, CONTENTS_ADVICE);
      return { ...(items.length === 0 && { message }), ...pageOf(items, offset), link: questionPath() };
    },
  ),
  describe_table: tool(
    'Which columns does a table of list_tables have, and which joins does its data suggest? A suggested join is a guess from matching values.',
    { ...TableName.omit({ select: true }).shape, ...OFFSET },
    async ({ offset, ...name }, ask) => {
      const { table, select, columns } = await ask(listColumns, name);
      const joins = offset === 0 ? (await ask(suggestJoins, table)).items : [];
      return { table, select, ...pageOf(columns, offset), joins, link: questionPath({ from: { ...table, select } }) };
    },
  ),
  query_tables: tool(
    "Answers any question about a chaincode's data: conditions, joins, rows without a match, computed columns, groups and totals. Get the names from list_tables and describe_table. Check that `sentence` is what you meant. A null cell is unknown, and an empty one is absent. Mention `row` and `warnings`. If there is `other`, give both figures.",
    { question: Question, limit: paging(20).limit, ...OFFSET },
    async ({ question, limit, offset }, ask) => {
      const answer = await ask(queryTables, { question: JSON.stringify(question), limit, offset });
      return {
        ...omit(answer, 'question'),
        sentence: answer.sentence.message,
        row: answer.row.message,
        warnings: answerCaveats(answer).map(english),
        nextOffset: nextOffset(offset + limit, Math.max(answer.count, answer.other?.count ?? 0)),
        link: questionPath(answer.question),
      };
    },
  ),
};
