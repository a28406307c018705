import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { hypothesisFor } from '../../harm/describeHarm.ts';
import { LATE_MS } from '../../harm/locate.ts';
import { median, shareOf } from '../../harm/statistics.ts';
import { WOULD_TELL } from '../../harm/texts.ts';
import { durationValue } from '../../signals/time.ts';
import type { Check } from '../check.ts';
import { nodeList } from '../hypothesis.ts';
import { commitsOf, delaysOf, isSteady, keepsPausing, keptWorking } from './peerPace.ts';

const TEXTS = defineTexts('incident.slowPeer', {
  title: ['Slow peer {nodes}', '节点 {nodes} 运行缓慢'],
  cause: [
    '{nodes} ran slowly, and committed blocks {time} after other nodes had received them.',
    '{nodes} 运行缓慢，在其他节点获得区块 {time} 之后才提交。',
  ],
  disk: ['Writing the blocks to the disk was slow.', '将区块写入磁盘很慢。'],
  remedy: [
    'Check the CPU limit, memory and disk of {nodes}, and what else runs on the host.',
    '请检查 {nodes} 的 CPU 限额、内存和磁盘，以及主机上运行的其他程序。',
  ],
});

/** Finds a peer whose blocks are late by varying amounts. Unlike a peer behind a congested link, it is also slow in its own work. */
export const slowPeer: Check = (signals) =>
  delaysOf(signals).flatMap((harm) => {
    const commits = commitsOf(signals, harm);
    const isInEndorsement = shareOf(harm.located, ({ stage }) => stage === 'endorse') >= 0.2;
    const isPausing = isInEndorsement && keepsPausing(commits);
    const late = commits.filter(
      ({ arrival, took, wasLocked }) => (isPausing || !wasLocked) && arrival + took >= LATE_MS,
    );
    if (late.length < commits.length / 2 || !keptWorking(late) || isSteady(late.map(({ arrival }) => arrival))) {
      return [];
    }
    const nodes = nodeList(harm.place.nodes);
    // Look only at the slow commits, because queued blocks may be committed quickly. A pausing process can be slow in any step.
    const slow = late.filter(({ took }) => took >= LATE_MS);
    const isDiskSlow =
      !isPausing && slow.length > 1 && shareOf(slow, ({ parts }) => (parts?.blockStore ?? 0) >= LATE_MS) > 0.5;
    const isInOwnWork =
      isDiskSlow || isPausing || (isInEndorsement && shareOf(commits, ({ wasLocked }) => wasLocked) < 0.3);
    return hypothesisFor(harm, {
      kind: 'node_slow',
      title: TEXTS.title({ nodes }),
      cause: paragraph(
        TEXTS.cause({ nodes, time: durationValue(median(late.map(({ arrival, took }) => arrival + took))) }),
        isDiskSlow ? TEXTS.disk() : null,
      ),
      remedy: TEXTS.remedy({ nodes }),
      explains: ['peer_behind'],
      ...(!isInOwnWork && { wouldTell: WOULD_TELL.deliver() }),
    });
  });
