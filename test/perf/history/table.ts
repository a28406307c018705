/** The limit for a figure of the longer ledger, given the same figure of the shorter ledger. */
const GOALS = {
  twice: (shorter: number) => 2 * shorter + 100,
  memory: (shorter: number) => 1.3 * shorter,
  floor: () => 16,
} as const;

export interface Figure {
  readonly name: string;
  readonly value: number;
  /** The part of the value that the store's server used. */
  readonly serverMs?: number;
  readonly unit: 'ms' | 'µs' | 'MB' | 'B' | '×';
  readonly goal?: keyof typeof GOALS;
  /** The longest wait for `/healthz` meanwhile, in milliseconds. */
  readonly waitMs?: number;
  readonly note?: string;
}

const printRow = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);
const shown = ({ value, unit, serverMs }: Figure): string =>
  `${value.toLocaleString('en', { maximumFractionDigits: unit === '×' ? 1 : 0 })} ${unit}${serverMs ? ` (server ${serverMs.toLocaleString('en')})` : ''}`;

export function printHead(lengths: readonly number[]): void {
  const cells = [
    'transactions',
    ...lengths.map((length) => length.toLocaleString('en')),
    'ratio',
    '/healthz waits',
    'note',
  ];
  printRow(cells);
  printRow(cells.map(() => '---'));
}

/** @param byLength the same figures for each ledger, the shortest first */
export function printFigures(byLength: readonly (readonly Figure[])[]): void {
  for (const [index, shorter] of byLength[0]!.entries()) {
    const figures = byLength.map((own) => own[index]!);
    const { name, value, goal, waitMs, note } = figures.at(-1)!;
    const isMissed = goal !== undefined && value > GOALS[goal](shorter.value);
    printRow([
      name,
      ...figures.map(shown),
      (value / shorter.value).toFixed(1),
      waitMs ? `${waitMs.toFixed(0)} ms` : '',
      [isMissed && 'goal missed', note].filter(Boolean).join(', '),
    ]);
  }
}
