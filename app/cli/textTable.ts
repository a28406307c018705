import { terminalWidth } from './wrapText.ts';

type Cells = readonly string[];

const GAP = '  ';
/** A longer cell does not widen its column in a pipe, so that it pushes aside only the cells of its own row. */
const MAX_PADDED = 80;
/** A column is not made narrower than a date with its time. */
const MIN_WRAPPED = 19;
/** A cell is cut after this many lines. */
const MAX_LINES = 6;
/** Terminals draw these characters in two columns. */
const WIDE = /[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}\p{Emoji_Presentation}\u3000-\u303f\uff01-\uff60]/u;

const widthOf = (text: string): number =>
  /^[ -~]*$/.test(text) ? text.length : Array.from(text).reduce((sum, one) => sum + (WIDE.test(one) ? 2 : 1), 0);

/** Aligns the columns with spaces. @param rows the first one holds the headings */
export const textTable = (rows: readonly Cells[], width = terminalWidth()): string =>
  tableRows(rows, width)
    .map((row) => `${row}\n`)
    .join('');

/**
 * Returns the text of each row. With a `width`, long cells continue on further lines within their column, so that a long key or name
 * cannot push the values off the screen. Without it, each row is one line and has its whole cells.
 */
export function tableRows(rows: readonly Cells[], width = terminalWidth()): string[] {
  const widest = (column: number, limit: number) =>
    rows.reduce((most, cells) => {
      const own = widthOf(cells[column] ?? '');
      return own > limit ? most : Math.max(most, own);
    }, 0);
  const needed = (rows[0] ?? []).map((_, column) => widest(column, width === undefined ? MAX_PADDED : Infinity));
  const widths = width === undefined ? needed : narrowed(needed, width - GAP.length * (needed.length - 1));
  const lineOf = (cells: Cells) =>
    cells
      .map((cell, column) => cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(cell))))
      .join(GAP)
      .trimEnd();
  return rows.map((cells) => {
    const parts = cells.map((cell, column) => (width === undefined ? [cell] : linesOf(cell, widths[column] ?? width)));
    const height = Math.max(1, ...parts.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) => lineOf(parts.map((lines) => lines[line] ?? ''))).join('\n');
  });
}

/** Takes the room from the widest columns. */
function narrowed(widths: readonly number[], room: number): number[] {
  const limitedTo = (limit: number) => widths.map((width) => Math.min(width, limit));
  let limit = Math.max(MIN_WRAPPED, room);
  while (limit > MIN_WRAPPED && limitedTo(limit).reduce((sum, width) => sum + width, 0) > room) {
    limit--;
  }
  return limitedTo(limit);
}

/** Breaks a cell after a space or a separator in the second half of a line, and otherwise at the end of the line. */
function linesOf(cell: string, width: number): string[] {
  const lines: string[] = [];
  let rest = cell;
  while (widthOf(rest) > width) {
    const isLast = lines.length === MAX_LINES - 1;
    let fitting = '';
    for (const character of rest) {
      if (widthOf(fitting + character) > width - (isLast ? 1 : 0)) {
        break;
      }
      fitting += character;
    }
    if (isLast) {
      return [...lines, `${fitting}…`];
    }
    const end = /^.*(?: |[/@,;](?!\d))/s.exec(fitting)?.[0].length ?? 0;
    const line = end > fitting.length / 2 ? fitting.slice(0, end) : fitting;
    lines.push(line);
    rest = rest.slice(line.length);
  }
  return [...lines, rest];
}
