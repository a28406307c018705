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
 * Returns the text of each row. Without a `width`, each row is one line and has its whole cells. With it, long cells continue within their
 * column, so that a long key or name cannot push the values off the screen. Columns that still do not fit get a line each below their row.
 */
export function tableRows(rows: readonly Cells[], width = terminalWidth()): string[] {
  const [headings = []] = rows;
  const neededUpTo = (limit: number) =>
    headings.map((_, column) =>
      rows
        .map((cells) => widthOf(cells[column] ?? ''))
        .reduce((most, own) => (own > limit ? most : Math.max(most, own)), 0),
    );
  if (width === undefined) {
    const widths = neededUpTo(MAX_PADDED);
    return rows.map((cells) => lineOf(cells, widths));
  }
  const widths = fitted(neededUpTo(Infinity), width);
  return rows.map((cells, row) => {
    const parts = widths.map((own, column) => linesOf(cells[column] ?? '', own));
    const height = Math.max(1, ...parts.map(({ length }) => length));
    const below = cells.flatMap((cell, column) => {
      const label = `${GAP}${GAP}${headings[column]}${GAP}`;
      const lines =
        row === 0 || column < widths.length || cell === ''
          ? []
          : linesOf(cell, Math.max(MIN_WRAPPED, width - widthOf(label)));
      return lines.map((line, n) => lineOf([n === 0 ? label.trimEnd() : '', line], [widthOf(label.trimEnd())]));
    });
    const own = Array.from({ length: height }, (_, line) =>
      lineOf(
        parts.map((lines) => lines[line] ?? ''),
        widths,
      ),
    );
    return [...own, ...below].join('\n');
  });
}

const lineOf = (cells: Cells, widths: readonly number[]): string =>
  cells
    .map((cell, column) => cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(cell))))
    .join(GAP)
    .trimEnd();

/** Returns the widths of the first columns that fit. The room is taken from the widest columns. */
function fitted(needed: readonly number[], width: number): number[] {
  for (let limit = width; limit >= MIN_WRAPPED; limit--) {
    const widths = needed.map((own) => Math.min(own, limit));
    if (widths.reduce((sum, own) => sum + GAP.length + own, -GAP.length) <= width) {
      return widths;
    }
  }
  return needed.length > 1 ? fitted(needed.slice(0, -1), width) : [MIN_WRAPPED];
}

/** Prefers the last space if the word after it fits the next line, then a separator in the second half, and then the end of the line. */
function breakOf(fitting: string, rest: string, width: number): number {
  const space = fitting.lastIndexOf(' ') + 1;
  const [word = ''] = rest.slice(space).split(' ', 1);
  if (space > 0 && widthOf(word) <= width) {
    return space;
  }
  const separator = /^.*[ /@,;._](?!\d)/s.exec(fitting)?.[0].length ?? 0;
  return separator > fitting.length / 2 ? separator : fitting.length;
}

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
    const line = fitting.slice(0, breakOf(fitting, rest, width));
    lines.push(line);
    rest = rest.slice(line.length);
  }
  return [...lines, rest];
}
