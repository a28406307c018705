import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { containersOf } from '../../signals/containers.ts';
import { between, groupsOf, overlaps, runsOf, timeValue } from '../../signals/time.ts';
import type { NodeHistory, Timeline } from '../../signals/timeline.ts';
import type { Check } from '../../hypotheses/check.ts';
import { BRIEF_MS, NOTICE_MS } from '../../signals/durations.ts';
import { type Lag, lagsOf, workOutsideLog } from '../../signals/lags.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { seenAt } from '../../signals/seen.ts';

const TEXTS = defineTexts('incident.blindSpot', {
  title: ['Blind spot: the log of {node} is not arriving', '盲区：未收到 {node} 的日志'],
  ended: ['Blind spot: the log of {node} has a gap', '盲区：{node} 的日志有缺失'],
  missing: ['FTL has no record of {node} after about {time}', 'FTL 约自 {time} 起没有 {node} 的记录'],
  cause: ['{missing}, while the other nodes made progress.', '{missing}，而其他节点仍在推进。'],
  continued: [
    'Its log continues at {time} with later blocks and without a restart, so only log lines are missing.',
    '其日志于 {time} 从更后面的区块继续，且没有重启，因此只是缺少日志行。',
  ],
  worked: ['It still endorsed or signed at {time}.', '它在 {time} 仍在背书或签名。'],
  notMissed: [
    'No other node reports it as unreachable. Its operations port may show whether it works.',
    '没有其他节点报告无法访问它。其运维端口可能说明它是否正常。',
  ],
  remedy: [
    'Check the log shipper, the log rotation and the log level of {node}. Traces of this period lack the node’s steps.',
    '检查 {node} 的日志传送、日志轮转和日志级别。此期间的追踪缺少该节点的步骤。',
  ],
});

/** Finds periods in which FTL lacks a node's log, although the node has no outage. */
export const blindSpots: Check = ({ timeline, outages }) =>
  timeline.nodes.flatMap((history) => {
    const { id } = history;
    const known = [...outages, ...containersOf(timeline).unobserved.filter(({ to }) => to === null)];
    const gaps = [...lagsOf(timeline, history), ...unloggedBlocks(timeline, history)]
      .filter(({ isSilent }) => isSilent)
      .map((lag) => ({ lag, from: lag.first.at, to: lag.until }))
      // An unproved gap ends at its last block, because imported blocks may be newer than the end of every log.
      .filter(({ lag, from, to }) => (to ?? (lag.isProved ? timeline.at : lag.last.at)) - from >= NOTICE_MS)
      .filter((gap) => !known.some((one) => one.node === id && overlaps(one, gap)));
    // Each of the node's channels shows the same gap, so report it once.
    return groupsOf(gaps, overlaps).flatMap(([gap]) => {
      const { lag, from, to } = gap!;
      const sign = signOfWork(timeline, id, lag);
      if (sign === null) {
        return [];
      }
      const node = { node: id };
      const missing = TEXTS.missing({ node, time: timeValue(from) });
      return faultOf(timeline, [id], {
        kind: 'blind_spot',
        severity: 'warning',
        from,
        to,
        title: (to === null ? TEXTS.title : TEXTS.ended)({ node }),
        cause: paragraph(TEXTS.cause({ missing }), sign),
        remedy: TEXTS.remedy({ node }),
        evidence: [seenAt(from, null, missing)],
      });
    });
  });

/**
 * Finds collected blocks that appear in no log, as happens when all logs of one organisation stop together. The gap begins at the node's
 * last block.
 */
function unloggedBlocks(timeline: Timeline, { work, life }: NodeHistory): Lag[] {
  return [...timeline.evidence.blocks].flatMap(([channel, all]) => {
    const unlogged = all.filter(({ steps, requestedAt }) => steps.length === 0 && requestedAt !== null);
    const own = (number: number) => work.find(({ block }) => block.channel === channel && block.number === number);
    return runsOf(unlogged, (a, b) => b.number > a.number + 1).flatMap((run): Lag | [] => {
      const span = run.at(-1)!.requestedAt! - run[0]!.requestedAt!;
      const before = span < NOTICE_MS ? undefined : own(run[0]!.number - 1);
      if (before === undefined) {
        return [];
      }
      const until = own(run.at(-1)!.number + 1)?.at ?? null;
      const isSilent = between(life, before.at + BRIEF_MS, (until ?? Infinity) - BRIEF_MS).length === 0;
      const first = { ...before.block, at: before.at };
      const lag = { channel, first, last: { ...first, at: first.at + span }, until, isProved: false, isSilent };
      return until !== null || timeline.isFollowedAt(before.at) ? lag : [];
    });
  });
}

function signOfWork(timeline: Timeline, id: string, lag: Lag): Text | null {
  const { first, until } = lag;
  if (until !== null) {
    return timeline.ranThrough(id, first.at, until - 1) ? TEXTS.continued({ time: timeValue(until) }) : null;
  }
  // Search the sample of calls, because nothing else has the time of a transaction that appears in no log.
  const endorsed = () =>
    timeline.evidence.traffic
      .calls({ channel: lag.channel, chaincode: null }, lag.last.at - NOTICE_MS / 2, lag.last.at)
      .find(({ at, summary }) => at > first.at + BRIEF_MS && summary.endorsers.includes(id))?.at ?? null;
  const at = workOutsideLog(timeline, id, lag) ?? endorsed();
  // Without a sign of work, report only a proved gap, because imported logs may simply end at different times.
  return at !== null ? TEXTS.worked({ time: timeValue(at) }) : lag.isProved ? TEXTS.notMissed() : null;
}
