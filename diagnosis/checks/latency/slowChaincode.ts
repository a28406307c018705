import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { hypothesisFor } from '../../harm/describeHarm.ts';
import { LATE_MS } from '../../harm/locate.ts';
import { FELT_MS } from '../../harm/normal.ts';
import { median, shareOf } from '../../harm/statistics.ts';
import { between, durationValue } from '../../signals/time.ts';
import type { Check } from '../check.ts';
import { nodeList, uniqueIds } from '../hypothesis.ts';
import { commitsOf, delaysOf, doubtOfPeer, keptWorking } from './peerPace.ts';

const TEXTS = defineTexts('incident.slowChaincode', {
  title: ['Slow chaincode {chaincode}', '链码 {chaincode} 运行缓慢'],
  cause: [
    'Executing the chaincode {chaincode} took {time} on {nodes}, including its reads of the state.',
    '在 {nodes} 上执行链码 {chaincode} 用时 {time}（含读取状态的时间）。',
  ],
  unseen: [
    'The logs of {nodes} would show whether it is slow there too.',
    '{nodes} 的日志可以说明它在那里是否同样缓慢。',
  ],
  wouldTell: [
    'The response times of the state database would show whether the chaincode waits for it.',
    '状态数据库的响应时间可以说明链码是否在等待它。',
  ],
  remedy: [
    'Check the chaincode’s log, its CPU, its queries and the services that it calls.',
    '请检查链码的日志、CPU、查询及其调用的服务。',
  ],
});

/** Finds slow chaincode from the execution times that the endorsers measured. */
export const slowChaincode: Check = (signals) =>
  delaysOf(signals).flatMap((harm) => {
    const endorsed = harm.located.filter(({ stage }) => stage === 'endorse');
    const long = endorsed.map(({ transaction, ms }) =>
      transaction.simulations.filter((one) => one.ms >= Math.max(LATE_MS, Math.min(FELT_MS, ms / 5))),
    );
    const all = long.flat();
    const chaincode = harm.place.chaincode ?? endorsed[0]?.transaction.summary.chaincode ?? null;
    const commits = commitsOf(signals, harm);
    // The calls of a hanging chaincode all end at the same moment, like those of a frozen peer. The difference is that its peer keeps
    // logging.
    const hangs = () =>
      commits.some(({ took, wasLocked }) => wasLocked && took >= LATE_MS) &&
      all.some(
        ({ node, at, ms }) => between(signals.timeline.node(node).life, at - ms + FELT_MS, at - FELT_MS / 2).length > 0,
      );
    if (chaincode === null || shareOf(long, ({ length }) => length > 0) < 0.5 || !(keptWorking(all) || hangs())) {
      return [];
    }
    const isPeerSlow = shareOf(commits, ({ took, wasLocked }) => took >= LATE_MS && !wasLocked) > 0.5;
    const wouldTell = doubtOfPeer(harm, commits) ?? (isPeerSlow ? TEXTS.wouldTell() : null);
    const unseen = uniqueIds(endorsed.flatMap(({ transaction }) => transaction.summary.endorsers)).filter(
      (id) => !signals.timeline.evidence.nodes.some((node) => node.id === id && node.observed),
    );
    return hypothesisFor(harm, {
      kind: 'chaincode_slow',
      area: 'chaincode',
      title: TEXTS.title({ chaincode }),
      cause: paragraph(
        TEXTS.cause({
          chaincode,
          time: durationValue(median(all.map(({ ms }) => ms))),
          nodes: nodeList(uniqueIds(all.map(({ node }) => node))),
        }),
        unseen.length === 0 ? null : TEXTS.unseen({ nodes: nodeList(unseen) }),
      ),
      remedy: TEXTS.remedy(),
      explains: ['peer_behind'],
      ...(wouldTell !== null && { wouldTell }),
    });
  });
