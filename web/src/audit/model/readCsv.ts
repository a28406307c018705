export interface CsvRow {
  /** Of its beginning, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** A quotation mark is not closed, so the last cell contains the rest of the text. */
  readonly isUnclosed?: true;
}

export const SEPARATORS = [',', ';', '\t'] as const;

/**
 * Reads rows as in RFC 4180. Empty rows are left out.
 * @param supposed separator, unless the first line names one. By default, whichever the first line has most of
 */
export function readCsv(text: string, supposed = separatorOf(text)): CsvRow[] {
  const named = /^sep=(.)\r?\n/i.exec(text);
  const separator = named?.[1] ?? supposed;
  const rows: CsvRow[] = [];
  let cells: string[] = [];
  let [line, startedAt, cell, isQuoted] = [named === null ? 1 : 2, named === null ? 1 : 2, '', false];
  const endRow = () => {
    cells.push(cell.trim());
    if (cells.some((one) => one !== '')) {
      rows.push({ line: startedAt, cells, ...(isQuoted && { isUnclosed: true }) });
    }
    [cells, cell, startedAt] = [[], '', line];
  };
  for (let at = named?.[0].length ?? 0; at < text.length; at++) {
    const character = text[at];
    if (character === '\n' || (character === '\r' && text[at + 1] !== '\n')) {
      line++;
    }
    if (isQuoted) {
      if (character !== '"') {
        cell += character;
      } else if (text[at + 1] === '"') {
        cell += '"';
        at++;
      } else {
        isQuoted = false;
      }
    } else if (character === '"' && cell.trim() === '') {
      [isQuoted, cell] = [true, ''];
    } else if (character === separator) {
      cells.push(cell.trim());
      cell = '';
    } else if (character === '\n' || (character === '\r' && text[at + 1] !== '\n')) {
      endRow();
    } else if (character !== '\r') {
      cell += character;
    }
  }
  endRow();
  return rows;
}

function separatorOf(text: string): string {
  const first = text.trimStart().split(/[\r\n]/, 1)[0] ?? '';
  const counts = SEPARATORS.map((separator) => first.split(separator).length);
  return SEPARATORS[counts.indexOf(Math.max(...counts))] ?? ',';
}
