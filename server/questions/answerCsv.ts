import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { withNames } from '#ledger/names/withNames.ts';
import { answerCaveats } from '#ledger/questions/questionText.ts';
import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import { english } from '#trace/texts/render.ts';
import type { QuestionAnswer } from './schemas.ts';

export const UNKNOWN_CELL = '(unknown)';

/** The columns as a question can name them. */
export const headingsOf = ({ columns }: QuestionAnswer): string[] =>
  columns.map(({ column, label = column, by }) => [label].flat().join('.') + (by === undefined ? '' : ` (${by})`));

/** What a reader must know before trusting the rows from the first one on, in English. */
export const answerWarnings = (answer: Parameters<typeof answerCaveats>[0]): string[] => [
  ...(answer.rows.length < answer.count ? [`These are the first ${answer.rows.length} of ${answer.count} rows.`] : []),
  ...answerCaveats(answer).map(english),
];

const countingOf = (of: string): string => (of === 'records' ? 'each existing record once' : 'every version');

/**
 * A column with client IDs is followed by one with their names. A value can imitate the text of an unknown cell, so a further column names
 * the unknown cells of its row. Warnings are the last rows, so that they stay with the file.
 */
export function* answerCsv(answer: QuestionAnswer, names: AccountNames): Generator<string> {
  const { question, other, accounts } = answer;
  const parts = [{ of: question.from.of, rows: answer.rows }, ...(other === undefined ? [] : [other])];
  const own = headingsOf(answer);
  const hasClients = own.map(
    (_, n) =>
      accounts.length > 0 &&
      parts.some(({ rows }) => rows.some(({ cells }) => clientIdsIn(cells[n] ?? '', true).length > 0)),
  );
  const hasTotals = answer.columns.some(({ isTotal }) => isTotal);
  const headings = [
    // This column comes first, so that nobody adds up both sets of figures without noticing.
    ...(other === undefined ? [] : ['Counting']),
    ...own.flatMap((heading, n) => (hasClients[n] ? [heading, `${heading} (name)`] : heading)),
    'Unknown cells',
    ...(hasTotals ? ['Partial totals'] : []),
  ];
  yield BYTE_ORDER_MARK + csvLine(headings);
  for (const { of, rows } of parts) {
    for (const { cells, partial = [] } of rows) {
      const texts = cells.map((cell) => cell ?? UNKNOWN_CELL);
      yield csvLine([
        ...(other === undefined ? [] : [countingOf(of)]),
        ...texts.flatMap((text, n) => (hasClients[n] ? [text, withNames(text, names, true)] : text)),
        own.filter((_, n) => cells[n] === null).join('; '),
        ...(hasTotals ? [partial.map((n) => own[n]).join('; ')] : []),
      ]);
    }
  }
  const warnings =
    other === undefined
      ? answerWarnings(answer)
      : [
          'The two ways of counting give different figures, so this file has both. Do not add them up.',
          ...[{ ...answer, of: question.from.of, other: undefined }, other].flatMap((part) =>
            answerWarnings(part).map((warning) => `Counting ${countingOf(part.of)}: ${warning}`),
          ),
        ];
  yield* warnings.map((warning) => csvLine(headings.map((_, n) => (n === 0 ? warning : null))));
}
