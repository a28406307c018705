import type { BarChart } from './barChart.ts';

/** The page's section for one experiment. */
export interface Section {
  /** The charts, by file name. */
  readonly charts: Readonly<Record<string, BarChart>>;
  readonly tables: readonly Table[];
}

/** The first row holds the headings. */
export type Table = readonly (readonly string[])[];

export const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)];
export const percent = (share: number): string => `${Math.round(100 * share)} %`;
