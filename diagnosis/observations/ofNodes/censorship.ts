import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { Report } from '../../signals/reports.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { endOf, firstAfter, laterEnd, overlaps, runsBy } from '../../signals/time.ts';
import { isCensorship } from '../../outages/eventKinds.ts';
import { isExcused } from '../../reach/excuses.ts';
import { NOTICE_MS } from '../../signals/durations.ts';
import type { Outage } from '../../outages/outage.ts';
import { observedAt, type Observer } from '../observation.ts';

/** How long the peer had waited for the block. Go peers do not log this, so Fabric's default is assumed. */
const waitOf = (waitedMs: number | null): number => (waitedMs === null ? NOTICE_MS : waitedMs + SECOND_MS);

/** A Go peer measures the delivery by the height of its ledger, so it also suspects the orderer when its own commit is stalled. */
function hadOwnFault(timeline: Timeline, { at, node, channel, waitedMs }: Report): boolean {
  const next = timeline.workAfter(node, channel, at);
  const commit = next?.block.work.steps.find(({ by }) => timeline.names.of(by) === node);
  const before = timeline.reportsBy(node, at - waitOf(waitedMs) - NOTICE_MS, at);
  return (
    // The peer already had the block, or the next orderer did not help.
    (commit !== undefined && commit.at - (commit.durationUs ?? 0) / 1000 < at) ||
    (next?.at ?? timeline.at) - at > NOTICE_MS ||
    before.some((one) => /^(?:chaincode|state_database|disk)_/.test(one.kind))
  );
}

/** An outage lasts until the node's first block, which may be the withheld one. A restart is over if nothing failed during the wait. */
const wasBackFor = (outage: Outage, { from, to }: { from: number; to: number }): boolean =>
  (outage.starts.at(-1) ?? Infinity) < from &&
  endOf(outage) < to &&
  outage.signals.every((one) => (one.type === 'lag' ? (one.lag.until ?? Infinity) : one.at) < from);

/** Finds peers of a BFT channel that accuse an orderer of withholding blocks while that orderer was running. */
export const withheldBlocks: Observer = ({ timeline, outages }) => {
  const reports = timeline.reports
    .filter((one) => !one.isEnd && isCensorship(one) && !(one.source === 'log' && hadOwnFault(timeline, one)))
    .filter(({ at, node, other, channel, waitedMs }) => {
      const wait = { from: at - waitOf(waitedMs), to: at };
      // A peer that was frozen finds its own timers expired, so its report does not count.
      const isOfEither = (one: Outage) =>
        one.node === (other ?? one.node) || (one.node === node && one.signals.length > one.lags.length);
      const hasFailed = outages.some((one) => isOfEither(one) && overlaps(one, wait) && !wasBackFor(one, wait));
      return !hasFailed && !isExcused(timeline, channel, [node, other], wait);
    });
  return runsBy(reports, ['other'], (a, b) => b.at - a.at > MINUTE_MS).map((run) => {
    const accused = run[0]!.other;
    const victims = uniqueIds(run.map(({ node }) => node));
    return observedAt(timeline, [], {
      type: 'withheld',
      fact: null,
      kind: 'peer_censored',
      area: 'ordering',
      channel: run.find(({ channel }) => channel !== null)?.channel ?? null,
      accusation: { basis: 'reported', suspect: accused, reporters: victims, toleratedFaults: null, proof: null },
      affectedNodes: uniqueIds([accused, ...victims]),
      from: run[0]!.at,
      to: run.map(({ node, at }) => firstAfter(timeline.node(node).work, at)?.at ?? null).reduce(laterEnd),
      evidence: run.map(seenIn),
    });
  });
};
