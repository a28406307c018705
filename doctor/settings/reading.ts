import type { GoKind } from '#trace/releases/goKeys.ts';
import type { ReleaseRange } from '#trace/releases/release.ts';

/** The effective value of a key. */
export interface Setting {
  /** A boolean for a switch, texts for a list, a structure as written, and otherwise a text. Null if the node cannot convert it. */
  readonly value: unknown;
  readonly from: 'variable' | 'file' | 'default';
}

/** Something in a node's file or variables that the node does not read as it was meant. */
export type Objection = {
  /** The variable or key, as written. */
  readonly name: string;
  readonly isVariable: boolean;
  readonly written: unknown;
  /** Whether the node refuses to start. */
  readonly stops: boolean;
} & (
  | { readonly type: 'unknown' }
  | { readonly type: 'other release'; readonly span: ReleaseRange }
  /** A variable that the node reads only if its file has `needs`. Null if the node never reads it. */
  | { readonly type: 'unread'; readonly needs: string | null }
  | { readonly type: 'value'; readonly key: string; readonly kind: GoKind | 'section' }
);

/** A node's file and variables, as one program reads them. */
export interface Reading {
  /** Null for FTL's nodes. */
  readonly release: string | null;
  /** Has no entry for a key without a value. */
  readonly settings: ReadonlyMap<string, Setting>;
  readonly objections: readonly Objection[];
}
