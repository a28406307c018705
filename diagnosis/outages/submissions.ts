import { memoised } from '#base/memoised.ts';
import { readTransactions } from '../signals/readTransaction.ts';
import { byTime } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { uniqueIds } from '../basics/distinct.ts';

/** The submissions that a gateway gave up, with the orderers that did not respond. Sorted by first error. */
export const unansweredSubmissions = memoised(({ evidence, names }: Timeline) => {
  const failed = evidence.transactions.filter(
    ({ details, isSampled }) => isSampled && details?.steps.findLast(({ point }) => point === 'gateway.submit')?.error,
  );
  return readTransactions(failed, names)
    .flatMap(({ at: startedAt, gateway: node, errors, orderers, summary: { channel } }) => {
      const own = errors.filter(
        ({ by, isOfOrdering, failure, says }) =>
          by === node && isOfOrdering && failure !== null && !says.has('relayed'),
      );
      // Attribute a timeout without a name to the last orderer, because the client's deadline ends that call without naming it.
      const missed = uniqueIds(
        own.map(({ called, failure }) => called ?? (failure === 'silent' ? (orderers.at(-1) ?? null) : null)),
      );
      if (node === null || missed.length === 0) {
        return [];
      }
      const origin = { source: 'log', kind: 'orderer_unreachable' } as const;
      return Object.assign({ node, channel, startedAt, orderers: missed }, origin, own[0]!);
    })
    .toSorted(byTime);
});
