import type { TimeRange } from '../../core/statistics/slices.ts';
import type { Measure } from '../../core/sums/sum.ts';
import { anyOf, type Clause } from '../clause.ts';

/** A sum is of all traces of a channel, or of an audience. */
export const SCOPES = ['channel', 'audience'] as const;
export type Scope = (typeof SCOPES)[number];

/** A period has a document for each. `parts` lists the periods that it was joined from. */
export type Column = `${Measure}-${Scope}` | 'behaviour' | 'parts';

/** A time range of whole milliseconds with stored sums. It never changes: after a change of its traces, another one replaces it. */
export interface Period extends TimeRange {
  /** Random. */
  readonly id: number;
  /** Number of documents of summaries that started in it. */
  readonly summaries: number;
  /** The earliest time of the contents that it has read; null without any. */
  readonly oldestContents: number | null;
  /** Sums that would be too large are absent. */
  readonly columns: readonly Column[];
}

export const documentId = (id: number, column: Column): string => `${id}-${column}`;
export const documentsOf = ({ id, columns }: Period): string[] => columns.map((column) => documentId(id, column));

export const summariesIn = (periods: readonly Period[]): number =>
  periods.reduce((sum, { summaries }) => sum + summaries, 0);

export const startedIn = ({ from, to }: TimeRange): Clause => ({ range: { started: { gte: from, lt: to } } });

/** The summaries that depend on the clock. No sum includes them. */
export const UNSETTLED = anyOf([{ exists: { field: 'until' } }, { exists: { field: 'from' } }]);
