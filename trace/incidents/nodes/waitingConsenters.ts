import { between, firstAfter, SECOND } from '../evidence/time.ts';
import type { Timeline } from '../evidence/timeline.ts';
import { consentersOf } from '../ordering/consenters.ts';

/** One of FTL's consenters has missed the messages of another since `at`. */
interface Missing {
  readonly at: number;
  readonly by: string;
  readonly node: string;
  readonly channel: string;
}

/** Consenters that work together do a step within this time of each other. */
const TOGETHER_MS = 3 * SECOND;

/** A BFT consenter writes no record and sends nothing while it waits for a proposal, so it looks frozen to one that expects its vote. */
export const onlyWaited = (timeline: Timeline, missing: Missing): boolean =>
  consentersOf(timeline, missing.channel).isBft &&
  (wentOnWithout(timeline, missing) || waitedForLeader(timeline, missing));

/** The same process helps to make the next block, and the consenter that misses it does not: that one is cut off. */
function wentOnWithout(timeline: Timeline, { at, by, node, channel }: Missing): boolean {
  const block = firstAfter(timeline.blocks(channel), at);
  if (block === undefined) {
    return false;
  }
  const tookPart = (id: string) => (block.times.get(id) ?? Infinity) <= block.at + TOGETHER_MS;
  return tookPart(node) && !tookPart(by) && timeline.ranThrough(node, at, block.at - SECOND);
}

/** It is heard again when its own timer for the leader expires: the last proposal had not reached it. */
function waitedForLeader(timeline: Timeline, { at, by, node, channel }: Missing): boolean {
  const heard = between(timeline.reports, at, timeline.blockAfter(channel, at) ?? Infinity).find(
    (one) => one.isEnd && one.node === by && one.other === node && one.channel === channel,
  )?.at;
  return (
    heard !== undefined &&
    timeline.ranThrough(node, at, heard - SECOND) &&
    between(timeline.complaints, heard - SECOND, heard + SECOND).some(
      ({ orderer, channel: own, reason, leader }) =>
        orderer === node && own === channel && leader !== by && (reason === 'request' || reason === 'heartbeat'),
    )
  );
}
