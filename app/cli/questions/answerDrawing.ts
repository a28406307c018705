import { shortened, terminalText, terminalTexts } from '#base/terminalText.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { withNames } from '#ledger/names/withNames.ts';
import type { AnswerRow } from '#ledger/questions/answers.ts';
import { isGrouped } from '#ledger/questions/question.ts';
import { answerWarnings, headingsOf, UNKNOWN_CELL } from '#server/questions/answerCsv.ts';
import type { QuestionAnswer } from '#server/questions/schemas.ts';
import { counted } from '../terminal/counted.ts';
import { textTable } from '../terminal/textTable.ts';
import { keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import { fitLines } from '../terminal/wrapText.ts';

const MAX_TEXT = 80;
const OTHER = { records: 'Counting each existing record once', versions: 'Counting every version' };

export const linesOf = (texts: readonly string[]): string =>
  fitLines(texts.map((text) => `${terminalText(text)}\n`).join(''));

/** A cell spells a composite key as traces do. */
const cellLabel = (cell: string, names: AccountNames): string =>
  keyParts(cell) === null ? withNames(cell, names, true) : withNames(unescapedKey(cell), names);

function drawRows(answer: QuestionAnswer, names: AccountNames): string {
  const cellsOf = ({ cells, partial = [] }: AnswerRow) =>
    cells.map((cell, n) => {
      if (cell === null) {
        return UNKNOWN_CELL;
      }
      const text = answer.columns[n]!.type === 'number' ? cell : shortened(cellLabel(cell, names), MAX_TEXT);
      return partial.includes(n) ? `${text} (partial)` : text;
    });
  return answer.rows.length === 0 ? '' : textTable(terminalTexts([headingsOf(answer), ...answer.rows.map(cellsOf)]));
}

/** Totals without groups are one line, which needs no count. */
function countOf({ question, rows, count }: QuestionAnswer): string[] {
  if (!isGrouped(question) || rows[0]?.txId !== undefined) {
    return [counted(count, 'row')];
  }
  return question.groupBy?.length || count === 0 ? [counted(count, 'group')] : [];
}

/** An answer for the terminal, without its warnings. */
export function drawAnswer(answer: QuestionAnswer, names: AccountNames): string {
  const { sentence, row, blocks } = answer;
  const ends = blocks.map(({ channel, block }) => `${channel} after block ${block}`);
  return (
    linesOf([sentence.message, row.message, '', [...ends, ...countOf(answer)].join(' · ')]) + drawRows(answer, names)
  );
}

/** The figures of an answer's `other`, with their own warnings. */
export function drawOther({ other, ...answer }: QuestionAnswer, names: AccountNames): string {
  if (other === undefined) {
    return '';
  }
  const figures = { ...answer, ...other };
  return (
    linesOf(['', [OTHER[other.of], ...countOf(figures)].join(' · ')]) +
    drawRows(figures, names) +
    linesOf(answerWarnings(figures))
  );
}
