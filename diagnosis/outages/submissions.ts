import { memoised } from '#base/memoised.ts';
import { readTransactions } from '../signals/readTransaction.ts';
import { between, byTime, firstAfter, runsBy } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { IN_FLIGHT_MS, SETTLING_MS, STALL_MS } from '../checks/durations.ts';
import { uniqueIds } from '../checks/hypothesis.ts';
import { consentersOf } from '../ordering/consenters.ts';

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

/** Periods in which a gateway reached no orderer, while the orderers produced blocks and no other node lost several of them. */
export const gatewayCutsOf = memoised((timeline: Timeline) => {
  // Ignore timeouts, because orderers that wait for a leader are all silent too.
  const total = unansweredSubmissions(timeline).filter(
    ({ at, channel, orderers, failure }) =>
      failure !== 'silent' && orderers.length >= Math.max(2, consentersOf(timeline, channel).at(at).length),
  );
  return runsBy(total, ['node'], (a, b) => b.at - a.at > SETTLING_MS).flatMap((run) => {
    const [{ at: from, node, channel, orderers }, last] = [run[0]!, run.at(-1)!.at];
    const missed = between(timeline.reports, from - SETTLING_MS, from + STALL_MS).filter(
      (one) => one.node !== node && !one.isEnd && one.failure !== null,
    );
    const wentOn = between(timeline.blocks(channel), from + IN_FLIGHT_MS, from + STALL_MS).some(
      ({ at, times }) => (times.get(node) ?? Infinity) > at,
    );
    const to = timeline.at - last > SETTLING_MS ? (firstAfter(timeline.node(node).work, last)?.at ?? last) : null;
    const isAlone = orderers.filter((id) => !missed.some(({ other }) => other === id)).length > 1;
    return wentOn && isAlone ? { node, orderers, from, to, run } : [];
  });
});
