import type { AnswerRow } from './answers.ts';
import { type Comparison, Question } from './question.ts';
import { typeOfValue } from './values.ts';

/**
 * The question at the block of its answer, so that later blocks cannot shift its pages or change the rows behind a figure. A question
 * stays as it is if it has a time, or tables of several channels.
 */
export function atAnswersBlock(question: Question, blocks: readonly { readonly block: number }[]): Question {
  return blocks.length === 1 && question.time === undefined
    ? { ...question, block: question.block ?? blocks[0]!.block }
    : question;
}

/**
 * The question that lists the rows behind a figure. Null if no conditions can select them, because the group is a list or is too long.
 * @param cells the row of a grouped answer
 * @param position the figure's place among the cells. A grouped column opens all rows of its group
 */
export function drillDown(
  question: Question,
  columns: readonly { readonly type: string }[],
  cells: AnswerRow['cells'],
  position: number,
): Question | null {
  const { groupBy = [], totals = [], having: _having, sort: _sort, undecided: _undecided, ...rows } = question;
  const where = [...(question.where ?? [])];
  for (const [n, { column, by }] of groupBy.entries()) {
    const value = cells[n] ?? null;
    if (value === null || (value !== '' && columns[n]?.type === 'list')) {
      return null;
    }
    const is = by === undefined ? (typeOfValue(value) === 'date' ? 'exactly' : 'equals') : 'within';
    where.push(value === '' ? { column, is: 'empty' } : { column, is, value });
  }
  const total = totals[position - groupBy.length];
  const filled: Comparison[] = total?.column === undefined ? [] : [{ column: total.column, is: 'filled' }];
  where.push(...(total?.where ?? []), ...filled);
  return Question.safeParse({ ...rows, ...(where.length > 0 && { where }) }).data ?? null;
}
