import { isCounted, TX_STATES, type TxState } from '#trace/states.ts';
import type { Statistics } from '#trace/statistics.ts';

const COMMITTED: readonly TxState[] = ['valid', 'invalid'];

/**
 * For each stage, the states of the transactions whose durations are counted. Queries and refusals take milliseconds, so they would shorten
 * the total when a network fails. Endorsement counts in more states, because for most transactions, logs without blocks show no other stage.
 */
export const TIMED_STATES: Readonly<Record<keyof Statistics['latency'], readonly TxState[]>> = {
  endorse: TX_STATES.filter((state) => state !== 'query' && isCounted(state)),
  order: COMMITTED,
  deliver: COMMITTED,
  commit: COMMITTED,
  total: COMMITTED,
};
