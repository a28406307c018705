import type { Evidence, Item } from '../evidence/evidence.ts';
import { isForwardedQuery } from '../edges/forwardedQuery.ts';

/** A call for which a gateway peer returned an error to its client. */
export interface GatewayFailure {
  /** `unsent`: the gateway refused a Submit call before it called an orderer. */
  readonly call: 'evaluate' | 'endorse' | 'unsent' | 'submit';
  readonly peer: string;
  /** Absent if concurrent calls failed with different errors. */
  readonly error?: string | undefined;
  /** The number of BFT orderers that must accept a transaction. */
  readonly quorum?: number | undefined;
  /** Microseconds, by the gateway's clock. */
  readonly at: number;
  readonly record: string;
  /** Go's log does not name the transaction of an `unsent` call, so the decoder has matched it. */
  readonly isInferred?: true;
}

/** What gateway peers did with the transaction. */
export interface GatewayOutcome {
  /** The failure of the last step that the transaction reached. */
  readonly failure: GatewayFailure | null;
  /** A client called Evaluate. */
  readonly isEvaluated: boolean;
  /** An Evaluate call succeeded. */
  readonly isAnswered: boolean;
  /** A gateway sent the transaction to an orderer, so it was endorsed. */
  readonly isSubmitted: boolean;
  /** A Submit call succeeded, but it is unknown which orderers accepted it. */
  readonly isAccepted: boolean;
  /** A query, or a failed call if there is an error, that may belong to this proposal or to a concurrent one. */
  readonly ambiguous: { readonly peer: string; readonly error: string | undefined; readonly record: string } | null;
}

/** @param isOrdered whether the transaction is in a block or was sent to an orderer, so that an earlier failure did not end it */
export function gatewayOutcomeOf(evidence: Evidence, isOrdered: boolean): GatewayOutcome {
  let early: GatewayFailure | null = null;
  let submit: GatewayFailure | null = null;
  let ambiguous: GatewayOutcome['ambiguous'] = null;
  let [isEvaluated, isAnswered, isSubmitted, isAccepted] = [false, false, false, false];
  for (const item of evidence.tx) {
    const { point, ftl, clock, id } = item;
    if (isUnsent(item)) {
      early = failureOf('unsent', item, null);
    } else if (point === 'gateway.submit') {
      isSubmitted = true;
      isAccepted ||= ftl.stage === 'accepted' && item.receiver === null;
      submit = endsSubmit(item) ? failureOf('submit', item, submit) : submit;
    } else if (point === 'gateway.endorse' && ftl.stage === 'failed') {
      early = failureOf('endorse', item, early);
    } else if (point === 'gateway.evaluate') {
      isEvaluated = true;
      if (ftl.error !== undefined || ftl.stage === 'failed') {
        early = failureOf('evaluate', item, early);
      } else {
        isAnswered ||= ftl.stage === 'response';
      }
    } else if (point === 'tx.seen' && ftl.stage === 'ambiguous' && clock !== null) {
      ambiguous = { peer: clock.id, error: ftl.error, record: id };
    }
  }
  if (!isOrdered && !isEvaluated && early === null && isForwardedQuery(evidence)) {
    [isEvaluated, isAnswered] = [true, true];
  }
  const failure = submit ?? (isOrdered || isAnswered || (isSubmitted && early?.call === 'unsent') ? null : early);
  return { failure, isEvaluated, isAnswered, isSubmitted, isAccepted, ambiguous };
}

export const isUnsent = ({ point, ftl }: Item): boolean => point === 'gateway.submit' && ftl.stage === 'refused';

/** Whether the record says that a Submit call failed as a whole. A timeout and a missed quorum name no orderer. */
export const endsSubmit = ({ ftl, receiver }: Item): boolean =>
  ftl.stage === 'gave_up' || (ftl.stage === 'failed' && receiver === null);

/** The last record of a call has the error that the client received. */
function failureOf(
  call: GatewayFailure['call'],
  { ftl, clock, at, id }: Item,
  before: GatewayFailure | null,
): GatewayFailure | null {
  if (clock === null) {
    return before;
  }
  const quorum = ftl.consensus?.quorum ?? before?.quorum;
  const failure = { call, peer: clock.id, error: ftl.error ?? before?.error, quorum, at, record: id };
  return call === 'unsent' && ftl.source === 'log' ? { ...failure, isInferred: true } : failure;
}
