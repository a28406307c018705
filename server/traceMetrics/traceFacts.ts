import { FINDING_CODES } from '#trace/findings/codes.ts';
import type { TraceSummary } from '#trace/trace.ts';

const SEVERITIES = ['info', 'warning', 'error', 'critical'] as const;

/**
 * Bits for what was counted of a trace: its validation code, its state, and each finding's code. An outcome that becomes known after the
 * transaction was counted as unknown has its own bit.
 */
export const HAS_CODE = 1;
const OUTCOME_UNKNOWN = 2;
const OUTCOME_KNOWN = 4;
export const HAS_STATE = OUTCOME_UNKNOWN | OUTCOME_KNOWN;
const FIRST_FINDING = 8;

/** Returns no bits for a transaction in progress, because missing steps may still arrive. */
export function factsOf({ code, state, findings }: TraceSummary): number {
  if (state === 'in_progress') {
    return 0;
  }
  let facts = state === 'unknown' ? OUTCOME_UNKNOWN : OUTCOME_KNOWN;
  if (code !== null) {
    facts |= HAS_CODE;
  }
  for (const finding of findings) {
    facts |= findingBit(finding.code);
  }
  return facts;
}

export function findingBit(code: TraceSummary['findings'][number]['code']): number {
  // All 32 bits are in use.
  return (FIRST_FINDING << FINDING_CODES.indexOf(code)) >>> 0;
}

/** The most severe finding of each code. */
export function distinctFindings({ findings }: TraceSummary): TraceSummary['findings'] {
  const worst = new Map<string, TraceSummary['findings'][number]>();
  for (const finding of findings) {
    const known = worst.get(finding.code);
    if (known === undefined || SEVERITIES.indexOf(finding.severity) > SEVERITIES.indexOf(known.severity)) {
      worst.set(finding.code, finding);
    }
  }
  return [...worst.values()];
}
