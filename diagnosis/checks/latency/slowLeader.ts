import { defineTexts } from '#trace/texts/templates.ts';
import { hypothesisFor } from '../../harm/describeHarm.ts';
import { LATE_MS } from '../../harm/locate.ts';
import { commonValues } from '../../harm/statistics.ts';
import { between } from '../../signals/time.ts';
import type { Check } from '../check.ts';
import { consentersOf } from '../../ordering/consenters.ts';
import { termBefore } from '../../ordering/terms.ts';
import { delaysOf, keptWorking } from './peerPace.ts';

const TEXTS = defineTexts('incident.slowLeader', {
  title: ['Slow leader {node}', '领导者 {node} 运行缓慢'],
  cause: [
    'The leader {node} was slow to order transactions, and no election replaced it.',
    '领导者 {node} 排序缓慢，且没有选举将其替换。',
  ],
  wouldTell: [
    'The CPU use and disk latency of the orderers, and the round-trip times between them, would show the cause.',
    '各排序节点的 CPU 使用率、磁盘延迟以及它们之间的往返时间可以说明原因。',
  ],
  remedy: [
    'Check the CPU limit, disk and network of {node}. Restarting it makes another orderer the leader.',
    '请检查 {node} 的 CPU 限额、磁盘和网络。重启它可使另一个排序节点成为领导者。',
  ],
});

/** Finds slow ordering under one leader. The leader is at fault if it is also the only orderer that is slow to accept transactions. */
export const slowLeader: Check = (signals) =>
  delaysOf(signals).flatMap((harm) => {
    const { channel, from, lastAt, place, transactions } = harm;
    const term = termBefore(signals.timeline, channel, transactions.at(-1)!.at);
    if (
      place.stage !== 'order' ||
      term === undefined ||
      // With BFT, a gateway's call also waits for a silent follower, so only the blocks show that ordering was slow.
      (consentersOf(signals.timeline, channel).isBft && transactions.every(({ summary }) => summary.block === null)) ||
      Date.parse(term.from) > from ||
      Date.parse(term.to ?? '') < transactions.at(-1)!.at ||
      place.nodes.some((id) => id !== term.node) ||
      !keptWorking(between(signals.timeline.blocks(channel), from, lastAt))
    ) {
      return [];
    }
    const waited = transactions.filter(({ submission, isSampled }) => isSampled && (submission?.ms ?? 0) >= LATE_MS);
    const isAlone =
      waited.length > 1 && commonValues(waited, ({ orderers }) => orderers.slice(0, 1)).includes(term.node);
    const node = { node: term.node };
    return hypothesisFor(harm, {
      kind: 'node_slow',
      nodes: [term.node],
      title: TEXTS.title({ node }),
      cause: TEXTS.cause({ node }),
      remedy: TEXTS.remedy({ node }),
      ...(!isAlone && { wouldTell: TEXTS.wouldTell() }),
    });
  });
