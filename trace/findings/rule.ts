import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { Finding, QuotedError } from '../trace.ts';
import type { Text } from '../texts/text.ts';

export type Severity = Finding['severity'];

/** The result of a rule that found a problem. */
export interface Found extends Omit<Finding, 'code' | 'message' | 'translations' | 'text'> {
  /** Its sentences, in order. */
  readonly message: readonly Text[];
  /** The error messages that it quotes. */
  readonly errors?: readonly (QuotedError | undefined)[];
}

/** Detects one kind of finding. `kinds.ts` has its title and explanation. Pure, and null if the trace does not have this problem. */
export type FindingRule = (half: TraceWithoutFindings) => Found | null;
