import type { Application } from '../generator/application.ts';

/** Both ends are included. It is empty if `first` is `last + 1`. */
export interface BlockRange {
  readonly first: number;
  readonly last: number;
}

/** By block, or by time in milliseconds. `to` is exclusive. */
export interface Scope {
  readonly firstBlock?: number | undefined;
  readonly block?: number | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

export const TRANSFER_TYPES = ['payment', 'mint', 'burn', 'delegated', 'unidentified'] as const;

export type AssetSubject =
  | { readonly kind: 'overview' | 'holders' | 'patterns' | 'discrepancies' }
  | { readonly kind: 'transfers'; readonly type?: (typeof TRANSFER_TYPES)[number]; readonly account?: string }
  | { readonly kind: 'statement'; readonly account: string }
  | {
      readonly kind: 'flows';
      readonly account: string;
      readonly direction: 'back' | 'forward';
      /** The transfer to continue from. */
      readonly at?: { readonly block: number; readonly index: number; readonly asset: string };
    };

const TABLE_KINDS = ['state', 'stateGroups', 'writeSums', 'eventSums', 'events', 'eventsByMonth'] as const;

export type TableSubject = { readonly kind: (typeof TABLE_KINDS)[number] };

export type Question<Subject = AssetSubject | TableSubject> = Subject & {
  readonly application: Application;
  readonly scope: Scope;
};

export const isAboutTables = (question: Question): question is Question<TableSubject> =>
  TABLE_KINDS.some((kind) => kind === question.kind);

/** Balances and keys also depend on the blocks before a period. */
export const dependsOnPast = (question: Question): boolean =>
  ['overview', 'holders', 'statement', 'state', 'stateGroups'].includes(question.kind) ||
  (question.kind === 'transfers' && question.account !== undefined);

export const isByDate = ({ from, to }: Scope): boolean => from !== undefined || to !== undefined;

/** Both FTL's answers and the reference's become lines of text, which are compared without regard to their order. */
export const line = (...cells: readonly (string | number | boolean | null)[]): string =>
  cells.map((cell) => cell ?? '-').join(' | ');
