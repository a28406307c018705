import { SECOND_MS } from '#base/timeUnits.ts';
import { endOf, isWithin, type Period } from '../../signals/time.ts';
import { DELAYED_US } from '../../signals/troubledTransaction.ts';
import { beganWithStop, type Outage } from '../../outages/outage.ts';
import { isInvalidRequest, type ReadTransaction } from '../../signals/readTransaction.ts';
import { BACKOFF_MS, SETTLING_MS } from '../../signals/durations.ts';
import { eitherFit } from '../group.ts';
import type { Fit, Observation } from '../observation.ts';

/** How long a leader may have failed before the others notice. The transactions of its unfinished block are lost with it. */
const UNNOTICED_MS = 12 * SECOND_MS;

export const submittedAt = ({ at, submittedAfter }: ReadTransaction): number => at + (submittedAfter ?? 0);

/** Whether the ordering service lost the transaction, or did not accept it although the request was valid. */
export function didOrderingFail({ summary: { state }, errors, submittedAfter }: ReadTransaction): boolean {
  const wasRefused = state === 'rejected' && submittedAfter !== null && errors.some(({ isOfOrdering }) => isOfOrdering);
  return state === 'lost' || (wasRefused && !isInvalidRequest({ errors }));
}

/** Whether the transaction reached a block late, or has no outcome because an orderer holds it back or did not accept it. */
const waitedForOrdering = ({
  summary: { block, state, stages, findings, durationUs },
  submittedAfter,
}: ReadTransaction): boolean =>
  block === null
    ? findings.some(({ code, severity }) => code === 'outcome_unknown' && severity === 'warning')
    : // Without the orderers' logs, only the time since the submission is known.
      state === 'valid' &&
      (stages.order ?? (submittedAfter === null ? 0 : (durationUs ?? 0) - submittedAfter * 1000)) >= DELAYED_US;

/** Matches transactions to a period in which a channel ordered nothing. */
export function fitOfStandstill(channel: string, period: Period): Observation['fit'] {
  return (transaction) => {
    if (transaction.summary.channel !== channel && transaction.summary.channel !== '') {
      return null;
    }
    const at = submittedAt(transaction);
    if (didOrderingFail(transaction)) {
      return isWithin(at, period, UNNOTICED_MS, SETTLING_MS) ? 'by_time' : null;
    }
    const isDelayed =
      waitedForOrdering(transaction) && at <= endOf(period) + SETTLING_MS && transaction.endedAt >= period.from;
    return isDelayed ? 'by_time' : null;
  };
}

/** @param led the channels that the orderer led @param workedAt when it wrote its last block before the outage */
export function fitOfOrderer(outage: Outage, led: readonly string[], workedAt = -Infinity): Observation['fit'] {
  const healthyUntil = beganWithStop(outage) ? outage.from : workedAt;
  const takeOvers = led.map((channel) => fitOfStandstill(channel, { from: outage.from, to: outage.from }));
  return (transaction): Fit | null => {
    const at = submittedAt(transaction);
    const wasCommittedBefore = transaction.summary.state === 'valid' && transaction.endedAt < healthyUntil;
    if (wasCommittedBefore || !isWithin(at, outage, UNNOTICED_MS, BACKOFF_MS)) {
      return null;
    }
    const isDuring = isWithin(at, outage, UNNOTICED_MS);
    // The orderer accepted the transaction and then failed.
    const wasLastThere = isDuring && transaction.orderers.at(-1) === outage.node;
    const hasFailedThere = transaction.errors.some(({ called, failure }) => called === outage.node && failure !== null);
    if (
      didOrderingFail(transaction)
        ? wasLastThere || (hasFailedThere && transaction.summary.state !== 'lost')
        : waitedForOrdering(transaction) && isDuring && transaction.orderers.includes(outage.node)
    ) {
      return isDuring ? 'by_node' : 'by_time';
    }
    return takeOvers.some((fit) => fit(transaction) !== null) ? 'by_time' : null;
  };
}

/** Lets a fault also account for the transactions of a period in which it stopped a channel. */
export const stopping = (fault: Observation, channel: string, period: Period): Observation => ({
  ...fault,
  fit: eitherFit(fault.fit, fitOfStandstill(channel, period)),
});
