import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from './entry.ts';
import type { FabricState } from './state.ts';

/** The result of a rule: records, nothing, or `unreadable` if the entry has an unexpected format. */
export type Outcome = TraceRecord | readonly TraceRecord[] | 'unreadable' | undefined;

/**
 * Describes one kind of log line of a logger. `starts` and `has` are matched in the raw line before parsing. They must not contain
 * characters that JSON escapes, so that they match in all formats.
 */
export interface Rule {
  /** Start of the message. */
  readonly starts: string;
  /** Text that the message must contain after its start. */
  readonly has?: string | undefined;
  /** Whether the message has several lines in the console format, and the rule needs all of them. */
  readonly multiline?: boolean | undefined;
  /** Whether the record IDs of a `multiline` rule are based on the first line, and not on the records' content. */
  readonly idsByFirstLine?: boolean | undefined;
  /** A fast additional check of the raw line from the message on; false for irrelevant lines. */
  readonly wanted?: ((line: string, at: number, state: FabricState) => boolean) | undefined;
  readonly apply: (entry: Entry, state: FabricState) => Outcome;
}

export interface LoggerRules {
  /** The kind of node with this logger, if it is unique. */
  readonly kind?: 'peer' | 'orderer' | undefined;
  readonly rules: readonly Rule[];
  /** Handles the raw line if no rule matches, without records. For frequent lines. */
  readonly note?: ((line: string, at: number, state: FabricState) => void) | undefined;
}

export interface IndexedRules extends LoggerRules {
  /** Rules by the first character (code unit) of the message, in order. */
  readonly byFirst: ReadonlyMap<number, readonly Rule[]>;
  /** Rules that can match any first character. */
  readonly others: readonly Rule[];
}

export type RuleTable = ReadonlyMap<string, IndexedRules>;

/** The rules of a logger that only peers have. */
export const ofPeer = (rules: readonly Rule[]): LoggerRules => ({ kind: 'peer', rules });

/** The rules of a logger that only orderers have. */
export const ofOrderer = (rules: readonly Rule[]): LoggerRules => ({ kind: 'orderer', rules });
