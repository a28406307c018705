import { z } from 'zod';
import { AnswerRow, TableAnswer } from '#ledger/questions/answers.ts';
import { QuestionAnswer } from '../../questions/schemas.ts';

export const WatchedAnswer = z.object({
  blocks: QuestionAnswer.shape.blocks,
  columns: z
    .array(TableAnswer.shape.columns.element.pick({ column: true, by: true }))
    .describe('The columns that tell its rows apart'),
  count: z.int().describe('Its rows or groups'),
  earlier: z.int().describe('How many of them were there before the rule'),
  cannotTell: TableAnswer.shape.cannotTell,
  undecidedGroups: TableAnswer.shape.undecidedGroups,
  isRemembered: z.boolean().describe('False if FTL could not store which rows it has seen'),
});
export type WatchedAnswer = z.infer<typeof WatchedAnswer>;

export const GainedRow = z.object({
  state: z.enum(['present', 'left', 'unknown']).describe('Whether the latest answer has it'),
  isEarlier: z.boolean().describe('It was there before the rule, so it raises no alert'),
  blocks: QuestionAnswer.shape.blocks.describe('The last blocks of the answer that gained it'),
  cells: AnswerRow.shape.cells.describe('While it is present: its cells in the `columns` of `answer`').optional(),
  txId: AnswerRow.shape.txId,
});
