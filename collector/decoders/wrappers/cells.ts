import { cellsOf, DELIMITERS, MAX_CELLS } from '#base/readCsv.ts';
import type { Wrapper } from './wrapper.ts';

/** Rows of a CSV export from a spreadsheet or log service. The line is in one cell, with doubled quotation marks. */

const CSV = 'CSV (a spreadsheet, CloudWatch Logs Insights)';

export const CELLS: readonly Wrapper[] = [
  {
    name: CSV,
    examples: ['2026-11-21 01:24:48.082,…', '2026-11-21 01:24:48.082;…;peer0', 'peer0\t…'],
    writing: 'csv',
    open(line, knows) {
      const rows = DELIMITERS.map((delimiter) => ({ delimiter, cells: cellsOf(line, delimiter) ?? [] })).filter(
        ({ cells }) => cells.length > 1 || (cells.length === 1 && cells[0] !== line),
      );
      // If a cell is quoted, its delimiter is certain.
      const sure = rows.find(({ delimiter }) => line.startsWith('"') || line.includes(`${delimiter}"`));
      const cells = (sure === undefined ? rows : [sure]).flatMap((row) =>
        row.cells.map((text, at) => ({ text, delimiter: row.delimiter, at })),
      );
      // The line may have another wrapper in its cell. Then the longest cell is used.
      const longest = cells.toSorted((a, b) => b.text.length - a.text.length);
      const cell = longest.find(({ text }) => knows(text)) ?? longest[0];
      return cell === undefined ? undefined : { text: cell.text, onward: cellAt(cell.delimiter, cell.at) };
    },
  },
];

const NAMED = 'cell of a row: ';

/** Reads the same cell in the following rows. */
function cellAt(delimiter: string, at: number): Wrapper {
  return {
    name: CSV,
    saved: `${NAMED}${delimiter}${at}`,
    examples: [],
    open(line) {
      const text = cellsOf(line, delimiter)?.[at];
      return text === undefined ? undefined : { text };
    },
  };
}

/** Returns the wrapper for a name in a checkpoint. */
export function cellNamed(saved: string): Wrapper | undefined {
  const delimiter = saved.charAt(NAMED.length);
  const at = Number(saved.slice(NAMED.length + 1));
  return saved.startsWith(NAMED) && DELIMITERS.some((one) => one === delimiter) && at >= 0 && at < MAX_CELLS
    ? cellAt(delimiter, at)
    : undefined;
}
