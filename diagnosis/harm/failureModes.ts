import { memoised } from '#base/memoised.ts';
import { SLOW_STAGE_US } from '#trace/figures.ts';
import { causeOf } from '../causes/findCause.ts';
import { isOfState } from '../signals/disagreements.ts';
import { FELT_MS } from '../signals/normal.ts';
import { isInvalidRequest, type ReadTransaction, type TransactionError } from '../signals/readTransaction.ts';
import type { Located } from './harm.ts';

/** The call's own error or code gives a reason. These failures also occur in a healthy network. */
export const STATED_MODES = ['chaincode_error', 'denied', 'mismatch', 'conflict', 'invalid'] as const;

/**
 * How a call went wrong.
 *
 * - `denied`: a node refused the caller or the request, whatever its own state
 * - `unendorsed`: endorsers failed, were late or were missing
 * - `stale_read`: an endorser had not yet committed what the call read
 * - `unordered`: the ordering service did not accept the transaction, or lost it
 * - `slow`: no record shows where the call waited
 */
export type FailureMode =
  | (typeof STATED_MODES)[number]
  | 'unendorsed'
  | 'stale_read'
  | 'unordered'
  | 'slow'
  | `slow_${NonNullable<Located['stage']>}`;

export const isStated = (mode: FailureMode | null): boolean => STATED_MODES.some((one) => one === mode);

const hasFinding = ({ summary }: ReadTransaction, wanted: string) =>
  summary.findings.some(({ code }) => code === wanted);

/** A gateway asks further endorsers after an error, so only the last error ended the call. */
export const lastError = ({ errors }: ReadTransaction): TransactionError | undefined =>
  errors.findLast(({ called }) => called !== null) ?? errors.findLast(({ says }) => !says.has('no_content'));

/** Null if the call did not fail, however long it took. */
export const failureOfCall = memoised((call: ReadTransaction): FailureMode | null => {
  const { summary, errors, mismatches, submittedAfter } = call;
  if (summary.state === 'invalid') {
    return summary.code?.endsWith('READ_CONFLICT') === true ? 'conflict' : 'invalid';
  }
  const isSubmitted = submittedAfter !== null || summary.block !== null;
  if (
    summary.state === 'lost' ||
    hasFinding(call, 'rejected_by_orderer') ||
    (isSubmitted && summary.state === 'rejected')
  ) {
    return isInvalidRequest(call) ? 'denied' : 'unordered';
  }
  if (isSubmitted || summary.state === 'query' || summary.state === 'valid') {
    return null;
  }
  if (mismatches.length > 0) {
    return mismatches.some(({ difference }) => isOfState(difference.type)) ? 'stale_read' : 'mismatch';
  }
  const error = lastError(call);
  if (error?.failure === null && causeOf(error.message)?.id === 'chaincode_error') {
    return 'chaincode_error';
  }
  return error?.says.has('forbidden') === true
    ? 'denied'
    : errors.length > 0 || summary.state === 'rejected'
      ? 'unendorsed'
      : null;
});

/** The delays in which the reads of a conflicting transaction became stale. Transactions of one block conflict however fast they are. */
export function delaysBeforeBlock({ summary: { stages }, isConflictInBlock }: ReadTransaction): FailureMode[] {
  const isSlow = (stage: 'endorse' | 'order') => (stages[stage] ?? 0) > Math.max(FELT_MS * 1000, SLOW_STAGE_US[stage]);
  return isConflictInBlock
    ? []
    : ['stale_read', ...(['endorse', 'order'] as const).filter(isSlow).map((stage) => `slow_${stage}` as const)];
}

/** A call that failed after a long wait has both modes. */
export function modesOf({ transaction, stage, ms }: Located): FailureMode[] {
  const [failure, delay] = [failureOfCall(transaction), stage === null ? 'slow' : (`slow_${stage}` as const)] as const;
  if (failure === 'conflict') {
    return [failure, ...delaysBeforeBlock(transaction)];
  }
  return failure === null ? [delay] : failure === 'chaincode_error' && ms >= FELT_MS ? [failure, delay] : [failure];
}
