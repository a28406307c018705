/**
 * Reads CSV as in RFC 4180. `readCsv` tolerates the mistakes of tables that people edit. `cellsOf` and `strictRows` reject wrong quotation
 * marks, because their callers must find out whether a text is CSV at all.
 */

export const DELIMITERS = [',', ';', '\t'] as const;
/** `cellsOf` ignores further cells. */
export const MAX_CELLS = 256;
/** `strictRows` looks this many characters ahead for the end of a row. */
const MAX_ROW = 1_000_000;

export interface CsvRow {
  /** The line on which the row begins, counted from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** A quotation mark is not closed, so the last cell contains the rest of the text. */
  readonly isUnclosed?: true;
}

interface Cell {
  /** The text between the quotation marks, or null if the cell does not begin with a quotation mark. */
  readonly quoted: string | null;
  /** The text outside quotation marks. In valid CSV, it is empty for a quoted cell. */
  readonly plain: string;
  /** The position after the cell. */
  readonly end: number;
  readonly isUnclosed: boolean;
}

/** Returns the position at which unquoted text ends. */
type EndOfPlain = (from: number) => number;

function readCell(text: string, start: number, endOfPlain: EndOfPlain): Cell {
  if (text[start] !== '"') {
    const end = endOfPlain(start);
    return { quoted: null, plain: text.slice(start, end), end, isUnclosed: false };
  }
  let closing = indexOrEnd(text, '"', start + 1);
  while (text[closing + 1] === '"') {
    closing = indexOrEnd(text, '"', closing + 2);
  }
  const isUnclosed = closing === text.length;
  const end = isUnclosed ? closing : endOfPlain(closing + 1);
  const quoted = text.slice(start + 1, closing).replaceAll('""', '"');
  return { quoted, plain: text.slice(closing + 1, end), end, isUnclosed };
}

function indexOrEnd(text: string, wanted: string, from: number): number {
  const at = text.indexOf(wanted, from);
  return at === -1 ? text.length : at;
}

/** Splits one row into cells. Returns undefined if a quoted cell is not closed, or if text follows its closing quotation mark. */
export function cellsOf(row: string, delimiter: string): string[] | undefined {
  const endOfPlain = (from: number) => indexOrEnd(row, delimiter, from);
  const cells: string[] = [];
  for (let at = 0; at <= row.length && cells.length < MAX_CELLS; ) {
    const { quoted, plain, end, isUnclosed } = readCell(row, at, endOfPlain);
    if (isUnclosed || (quoted !== null && plain !== '')) {
      return undefined;
    }
    cells.push(quoted ?? plain);
    at = end + 1;
  }
  return cells;
}

/** The cells of a row, or a line that does not start a valid row. */
export type StrictRow = readonly string[] | string;

/** Splits a table into rows. Quoted cells may contain line feeds. A stray quotation mark only affects its own line. */
export function strictRows(text: string, delimiter: string, maxRows = Infinity): StrictRow[] {
  const rows: StrictRow[] = [];
  for (let at = 0; at < text.length && rows.length < maxRows; ) {
    let end = indexOrEnd(text, '\n', at);
    const line = text.slice(at, end).replace(/\r$/, '');
    let cells = cellsOf(line, delimiter);
    if (cells === undefined) {
      const rowEnd = endOfQuotes(text, at);
      const row = text.slice(at, rowEnd).replaceAll(/\r(?=\n|$)/g, '');
      cells = cellsOf(row, delimiter);
      end = cells === undefined ? end : rowEnd;
    }
    if (line !== '') {
      rows.push(cells ?? line);
    }
    at = end + 1;
  }
  return rows;
}

/** Returns the end of the first line at which all quotation marks since `from` are closed. */
function endOfQuotes(text: string, from: number): number {
  const limit = Math.min(text.length, from + MAX_ROW);
  let isOpen = false;
  for (let at = from; at < limit; at++) {
    if (text[at] === '"') {
      isOpen = !isOpen;
    } else if (text[at] === '\n' && !isOpen) {
      return at;
    }
  }
  return limit;
}

/**
 * Reads a table, trims its cells, and leaves out empty rows. Spaces may precede a quoted cell, and text may follow it.
 * @param supposed the delimiter, unless the first line is `sep=…`. The default is the most frequent delimiter in the first line
 */
export function readCsv(text: string, supposed = delimiterOf(text)): CsvRow[] {
  const named = /^sep=(.)\r?\n/i.exec(text);
  const delimiter = named?.[1] ?? supposed;
  const endOfPlain = (from: number) => {
    let end = from;
    while (end < text.length && text[end] !== delimiter && text[end] !== '\n' && text[end] !== '\r') {
      end++;
    }
    return end;
  };
  const rows: CsvRow[] = [];
  let line = named === null ? 1 : 2;
  for (let at = named?.[0].length ?? 0; at < text.length; ) {
    const start = at;
    const cells: string[] = [];
    let cell: Cell;
    do {
      cell = readPaddedCell(text, at, endOfPlain);
      cells.push(`${cell.quoted ?? ''}${cell.plain}`.trim());
      at = cell.end + (text.startsWith('\r\n', cell.end) ? 2 : 1);
    } while (text[cell.end] === delimiter);
    if (cells.some((one) => one !== '')) {
      rows.push({ line, cells, ...(cell.isUnclosed && { isUnclosed: true }) });
    }
    line += text.slice(start, at).match(/\r\n?|\n/g)?.length ?? 0;
  }
  return rows;
}

/** Skips blanks before a quotation mark, even if the blanks are quoted themselves. */
function readPaddedCell(text: string, start: number, endOfPlain: EndOfPlain): Cell {
  let cell = readCell(text, start, endOfPlain);
  while ((cell.quoted ?? '').trim() === '' && cell.plain.trimStart().startsWith('"')) {
    cell = readCell(text, cell.end - cell.plain.trimStart().length, endOfPlain);
  }
  return cell;
}

function delimiterOf(text: string): string {
  const first = text.trimStart().split(/[\r\n]/, 1)[0] ?? '';
  const counts = DELIMITERS.map((delimiter) => first.split(delimiter).length);
  return DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',';
}
