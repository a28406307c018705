import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { Account } from '#ledger/names/account.ts';
import { DescribedColumn, ListedTable, SelectedTable, SuggestedJoin, TableAnswer } from '#ledger/questions/answers.ts';
import { Question, TableName } from '#ledger/questions/question.ts';
import { Selector } from '#ledger/tables/selector.ts';
import { Translations } from '#trace/trace.ts';
import { WhyNoTables } from '../contents/whyNoTables.ts';
import { Limit } from '../http/schemas.ts';
import { QuestionParameter } from './questionParameter.ts';

export const TableListQuery = TableName.pick({ channel: true, chaincode: true }).partial();
export const TableList = z.object({ items: z.array(ListedTable), whyEmpty: WhyNoTables });

export const TableQuery = TableName.extend({
  select: z
    .string()
    .max(8000)
    .describe('The selector of the table as JSON. By default, FTL looks it up by `name`')
    .transform((text) => tryParseJson(text) ?? text)
    .pipe(Selector)
    .optional(),
});

export const TableDescription = SelectedTable.extend({ columns: z.array(DescribedColumn) });
export const JoinList = z.object({ items: z.array(SuggestedJoin) });

export const QuestionQuery = z.strictObject({
  question: QuestionParameter,
  limit: Limit.optional(),
  offset: z.coerce.number().int().min(0).optional(),
});

const Sentence = z.object({ message: z.string(), translations: Translations });

export const QuestionAnswer = z.object({
  question: Question.describe('The question, with the channel and the selector of each table'),
  sentence: Sentence.describe('The question in words'),
  row: Sentence.describe('What one row is, before the rows are grouped'),
  blocks: z.array(z.object({ channel: z.string(), block: z.int() })).describe('The last block that the answer covers'),
  ...TableAnswer.shape,
  accounts: z.array(Account).describe('The clients whose IDs occur in the cells'),
});
export type QuestionAnswer = z.infer<typeof QuestionAnswer>;
