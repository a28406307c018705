import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { Finding, QuotedError } from '../trace.ts';
import type { Text } from '../texts/text.ts';
import type { FindingCode } from './codes.ts';

export type Severity = Finding['severity'];

/** The result of a rule that found a problem. */
export interface Found extends Omit<Finding, 'code' | 'message' | 'translations' | 'text'> {
  /** Its sentences, in order. */
  readonly message: readonly Text[];
  /** The error messages that it quotes. */
  readonly errors?: readonly (QuotedError | undefined)[];
}

/** Detects one kind of finding. `kinds.ts` has its title and explanation. */
export interface FindingRule {
  readonly code: FindingCode;
  /** The finding reports that something is missing, which may still arrive while the transaction is in progress. */
  readonly isAboutAbsence?: true;
  /** Null if the trace does not have this problem. Pure. */
  readonly find: (half: TraceWithoutFindings) => Found | null;
}
