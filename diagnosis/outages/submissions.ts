import { memoised } from '#base/memoised.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { readTransactions } from '../signals/readTransaction.ts';
import { byTime } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { TroubledTransaction } from '../signals/troubledTransaction.ts';

const lastSubmitFailed = ({ details }: TroubledTransaction): boolean =>
  Boolean(details?.steps.findLast(({ point }) => point === 'gateway.submit')?.error);

/**
 * The submissions that a gateway gave up, sorted by their first error. Each reads like the gateway's report of that error, and also lists
 * the orderers that did not respond.
 */
export const unansweredSubmissions = memoised(({ evidence, names }: Timeline) => {
  const failed = evidence.transactions.filter((one) => one.isSampled && lastSubmitFailed(one));
  return readTransactions(failed, names)
    .flatMap(({ at: startedAt, gateway, errors, orderers, summary: { channel } }) => {
      // An orderer that relays the error of its own connection to the leader has responded.
      const connectionErrors = errors.filter(
        ({ by, isOfOrdering, failure, says }) =>
          by === gateway && isOfOrdering && failure !== null && !says.has('relayed'),
      );
      // Attribute a timeout without a name to the last orderer, because the client's deadline ends that call without naming it.
      const lastOrderer = orderers.at(-1) ?? null;
      const unreached = uniqueIds(
        connectionErrors.map(({ called, failure }) => called ?? (failure === 'silent' ? lastOrderer : null)),
      );
      if (gateway === null || unreached.length === 0) {
        return [];
      }
      const submission = { node: gateway, channel, startedAt, orderers: unreached };
      return Object.assign(submission, { source: 'log', kind: 'orderer_unreachable' } as const, connectionErrors[0]!);
    })
    .toSorted(byTime);
});
