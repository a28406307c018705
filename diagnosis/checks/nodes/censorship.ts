import { defineTexts } from '#trace/texts/templates.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { Report } from '../../signals/reports.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { endOf, firstAfter, laterEnd, MINUTE, overlaps, runsBy, SECOND } from '../../signals/time.ts';
import { isCensorship } from '../../outages/symptoms.ts';
import { isExcused } from '../../reach/excuses.ts';
import type { Check } from '../../hypotheses/check.ts';
import { NOTICE_MS } from '../../signals/durations.ts';
import type { Outage } from '../../outages/outages.ts';

const TEXTS = defineTexts('incident.censorship', {
  title: ['{peers} reported missing blocks from {orderer}', '{peers} 报告未收到 {orderer} 的区块'],
  someOrderer: ['an orderer', '某个排序节点'],
  cause: [
    '{peers} saw that other orderers had blocks which did not arrive from {orderer}. A broken connection, a slow orderer and censorship all look like this to a peer.',
    '{peers} 发现其他排序节点已有区块，却未从 {orderer} 收到。在节点看来，连接中断、排序节点过慢和审查都是这种表现。',
  ],
  remedy: [
    'The peer switches to another orderer automatically. Check the connection between the two nodes, and then whether the orderer had the blocks at that time.',
    '节点会自行切换到另一个排序节点。请先检查两者之间的连接，再检查该排序节点当时是否已有这些区块。',
  ],
});

/** How long the peer had waited for the block. Go peers do not log this, so Fabric's default is assumed. */
const waitOf = (waitedMs: number | null): number => (waitedMs === null ? NOTICE_MS : waitedMs + SECOND);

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
  outage.symptoms.every((one) => (one.type === 'lag' ? (one.lag.until ?? Infinity) : one.at) < from);

/** Finds peers of a BFT channel that accuse an orderer of withholding blocks while that orderer was running. */
export const withheldBlocks: Check = ({ timeline, outages }) => {
  const reports = timeline.reports
    .filter((one) => !one.isEnd && isCensorship(one) && !(one.source === 'log' && hadOwnFault(timeline, one)))
    .filter(({ at, node, other, channel, waitedMs }) => {
      const wait = { from: at - waitOf(waitedMs), to: at };
      // A peer that was frozen finds its own timers expired, so its report does not count.
      const isOfEither = (one: Outage) =>
        one.node === (other ?? one.node) || (one.node === node && one.symptoms.length > one.lags.length);
      const hasFailed = outages.some((one) => isOfEither(one) && overlaps(one, wait) && !wasBackFor(one, wait));
      return !hasFailed && !isExcused(timeline, channel, [node, other], wait);
    });
  return runsBy(reports, ['other'], (a, b) => b.at - a.at > MINUTE).map((run) => {
    const accused = run[0]!.other;
    const victims = uniqueIds(run.map(({ node }) => node));
    const values = { orderer: accused === null ? TEXTS.someOrderer() : { node: accused }, peers: nodeList(victims) };
    return faultOf(timeline, [], {
      kind: 'peer_censored',
      area: 'ordering',
      channel: run.find(({ channel }) => channel !== null)?.channel ?? null,
      accusation: { basis: 'reported', suspect: accused, reporters: victims, toleratedFaults: null, proof: null },
      affectedNodes: uniqueIds([accused, ...victims]),
      from: run[0]!.at,
      to: run.map(({ node, at }) => firstAfter(timeline.node(node).work, at)?.at ?? null).reduce(laterEnd),
      title: TEXTS.title(values),
      observed: 'title',
      cause: TEXTS.cause(values),
      remedy: TEXTS.remedy(),
      evidence: run.map(seenIn),
    });
  });
};
