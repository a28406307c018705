import { defineTexts } from '#trace/texts/templates.ts';
import { nodeList, seenIn, uniqueIds } from '../hypothesis.ts';
import { firstAfter, isWithin, laterEnd, MINUTE, runsBy, SECOND } from '../../signals/time.ts';
import { isCensorship } from '../../outages/symptoms.ts';
import type { Check } from '../check.ts';
import { faultOf } from '../faultOf.ts';
import { NOTICE_MS } from '../durations.ts';

const TEXTS = defineTexts('incident.censorship', {
  title: ['Blocks withheld by {orderer}, reported by {peers}', '据 {peers} 报告，{orderer} 扣留了区块'],
  someOrderer: ['an orderer', '某个排序节点'],
  cause: [
    '{peers} saw that other orderers had blocks which {orderer} did not send. Only the peer reports this, and no signature proves it.',
    '{peers} 发现其他排序节点已有区块，而 {orderer} 并未发送。这是节点的报告，没有签名可以证明。',
  ],
  remedy: [
    'The peer switches to another orderer automatically. Check whether the reported orderer is behind or overloaded. If it is neither, ask its organisation why it withheld blocks.',
    '节点会自行切换到另一个排序节点。请检查该排序节点是否落后或过载。如果都不是，请向其所属组织询问为何扣留区块。',
  ],
});

/** How long the peer had waited for the block. Go peers do not log this, so Fabric's default is assumed. */
const waitOf = (waitedMs: number | null): number => (waitedMs === null ? NOTICE_MS : waitedMs + SECOND);

/** Finds peers of a BFT channel that accuse an orderer of withholding blocks while that orderer was running. */
export const withheldBlocks: Check = ({ timeline, outages }) => {
  const reports = timeline.reports.filter(
    (report) =>
      !report.isEnd &&
      isCensorship(report) &&
      // A peer that was frozen finds its own timers expired, so its report does not count.
      !outages.some(
        (outage) =>
          isWithin(report.at, outage, 0, waitOf(report.waitedMs)) &&
          (outage.node === (report.other ?? outage.node) ||
            (outage.node === report.node && outage.symptoms.some(({ type }) => type !== 'lag'))),
      ),
  );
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
      cause: TEXTS.cause(values),
      remedy: TEXTS.remedy(),
      evidence: run.map(seenIn),
    });
  });
};
