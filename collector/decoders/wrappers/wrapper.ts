import type { DeadLetter } from '../decoder.ts';

/** The content of a wrapper. */
export interface Inside {
  readonly text: string;
  /** Source of the line: a container, a pod, a file, or `program@host`. */
  readonly source?: string;
  /** True if the source could also be part of a custom log format, such as a function name. */
  readonly isGuess?: true;
  /** For parts of long lines: the source of the parts, and whether more parts follow. */
  readonly piece?: { readonly of: string; readonly more: boolean };
  /**
   * The wrapper of continuation lines, if it is more specific than this one (the same prefix or cell); null if only the first line of an
   * entry has a wrapper.
   */
  readonly onward?: Wrapper | null;
  /** Whether no other wrapper is possible. */
  readonly isCertain?: true;
  /** Set if the wrapper is invalid. */
  readonly dead?: DeadLetter;
}

/** The encoding of the line; `anew` for reformatted JSON, `colours` for changed colour codes. */
export type Writing = 'json' | 'csv' | 'html' | 'anew' | 'colours';

/**
 * Text that a container runtime, log shipper, terminal, spreadsheet or pager has added to a line, or a change that it has made.
 * lineUnwrapper.ts decides whether a wrapper is removed.
 */
export interface Wrapper {
  /** Name for users. */
  readonly name: string;
  /** Name in checkpoints for a wrapper that is not in the table, but was created for continuation lines. */
  readonly saved?: string;
  /** Whether only some lines have this wrapper, such as quotation marks around special characters. */
  readonly isOptional?: true;
  /** Examples, with `…` for the line. */
  readonly examples: readonly string[];
  readonly writing?: Writing;
  /** @param knows returns whether a text starts a known entry, for wrappers that could contain the line in several places */
  open(line: string, knows: (text: string) => boolean): Inside | undefined;
}
