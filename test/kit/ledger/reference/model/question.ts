import type { Application } from '../generator/application.ts';
import type { Filter } from './filters.ts';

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

export const TRANSFER_TYPES = ['payment', 'mint', 'burn', 'delegated', 'unidentified', 'self'] as const;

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

export type TableSubject =
  | { readonly kind: (typeof TABLE_KINDS)[number] }
  | { readonly kind: 'filteredState'; readonly filter: Filter };

export type ChangeSubject =
  | { readonly kind: 'changes'; readonly order: 'asc' | 'desc'; readonly filter?: Filter }
  | { readonly kind: 'lifeCycle'; readonly field: string };

/** Asks for a record's ancestors, its descendants and its recall list. */
export interface LineageSubject {
  readonly kind: 'lineage';
  readonly key: string;
  /** Whether the user chooses the true fields. Otherwise FTL judges the fields itself. */
  readonly isChosen: boolean;
}

export type Question<Subject = AssetSubject | TableSubject | ChangeSubject | LineageSubject> = Subject & {
  readonly application: Application;
  readonly scope: Scope;
};

export const isAboutTables = (question: Question): question is Question<TableSubject> =>
  [...TABLE_KINDS, 'filteredState'].includes(question.kind);

export const isAboutChanges = (question: Question): question is Question<ChangeSubject> =>
  question.kind === 'changes' || question.kind === 'lifeCycle';

/** Balances and keys also depend on the blocks before a period. */
export const dependsOnPast = (question: Question): boolean =>
  ['overview', 'holders', 'statement', 'state', 'stateGroups', 'filteredState', 'lineage'].includes(question.kind) ||
  isAboutChanges(question) ||
  (question.kind === 'patterns' && question.application.assets?.kind === 'items') ||
  (question.kind === 'transfers' && question.account !== undefined);

export const isByDate = ({ from, to }: Scope): boolean => from !== undefined || to !== undefined;

/** A key as traces show it. */
export const shownKey = (key: string): string => key.replaceAll('\0', String.raw`\u0000`);

/** Both FTL's answers and the reference's become lines of text, which are compared without regard to their order. */
export const line = (...cells: readonly (string | number | boolean | null)[]): string =>
  cells.map((cell) => cell ?? '-').join(' | ');
