// The cells and the form of the score's tables.

/** Cells by the name of their row. */
export type Column = Record<string, string | number>;

export const share = (part: number, whole: number): string =>
  whole === 0 ? '–' : `${part} of ${whole} (${Math.round((100 * part) / whole)} %)`;

export function mean(counts: readonly number[]): string {
  return counts.length === 0 ? '–' : (counts.reduce((a, b) => a + b) / counts.length).toFixed(2);
}

/** Markdown. A column may lack rows that another one has. */
export function markdownOf(columns: ReadonlyMap<string, Column>): string {
  const head = ['', ...columns.keys()];
  const cells = [...columns.values()];
  const rows = [...new Set(cells.flatMap((one) => Object.keys(one)))].map((name) =>
    [name].concat(cells.map((one) => String(one[name] ?? '–'))),
  );
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

export function clockOf(time: string | number): string {
  return new Date(time).toISOString().slice(11, 19);
}

export function shortened(text: string): string {
  return text.replaceAll('.example.com', '');
}
