import { getOrMake } from '#base/getOrMake.ts';
import { memoised } from '#base/memoised.ts';
import { observedUntil } from './containers.ts';
import type { OrderedBlock } from './channelBlocks.ts';
import { consentersOf } from './consenters.ts';
import { between, endOf, lastUntil, type Period } from './time.ts';
import type { NodeHistory, Timeline } from './timeline.ts';
import { BRIEF_MS, NOTICE_MS, STALL_MS, STARTUP_MS } from './durations.ts';

/** Consecutive blocks that a node wrote or committed late, or not at all. */
export interface Lag {
  readonly channel: string;
  readonly first: OrderedBlock;
  readonly last: OrderedBlock;
  /** When the node had caught up; null if it has not. */
  readonly until: number | null;
  /** False if the node's log may just have a gap, or end earlier than the others. */
  readonly isProved: boolean;
  /** The node has no record of these blocks, and no other record from that time. */
  readonly isSilent: boolean;
}

const byNode = memoised<Timeline, Map<NodeHistory, readonly Lag[]>>(() => new Map());

export const lagsOf = (timeline: Timeline, node: NodeHistory): readonly Lag[] =>
  getOrMake(byNode(timeline), node, () =>
    [...new Set(node.work.map(({ block }) => block.channel))].flatMap((one) => lagsInChannel(timeline, node, one)),
  );

/** A backlog needs this many old requests, because one or two may just be retries. */
const MIN_BACKLOG = 3;

/**
 * The blocks that a node fetched after a start, if no log covers its absence. Their requests show that the network kept working, and give
 * the time of the first block.
 */
export function backlogsOf(timeline: Timeline, { id, starts, life, work }: NodeHistory): Lag[] {
  return starts.flatMap(({ at: start }) => {
    const silentSince = lastUntil(life, start - BRIEF_MS)?.at ?? Infinity;
    const fetched = between(work, start, start + STARTUP_MS)
      .map(({ at, block }) => ({ at, block, requestedAt: block.work.requestedAt ?? Infinity }))
      .filter(({ requestedAt }) => requestedAt > silentSince && requestedAt < start);
    return [...Map.groupBy(fetched, ({ block }) => block.channel)].flatMap(([channel, all]): Lag[] => {
      const [first, last] = [all[0]!, all.at(-1)!];
      const at = first.requestedAt;
      // The requests of a client with a slow clock look old too, but they are committed at the same rate as they were made.
      const hasCaughtUp = all.length >= MIN_BACKLOG && last.requestedAt - at - (last.at - first.at) >= STALL_MS;
      const isProved =
        hasCaughtUp &&
        work.some((one) => one.at < start && one.block.channel === channel) &&
        !timeline.nodes.some((other) => other.id !== id && timeline.ranThrough(other.id, at, at + STALL_MS));
      const blocks = { first: { ...first.block, at }, last: last.block };
      return isProved ? [{ channel, ...blocks, until: last.at, isProved, isSilent: false }] : [];
    });
  });
}

/** When the node signed a block or endorsed although its log had stopped; null if nothing shows that. */
export function workOutsideLog(timeline: Timeline, id: string, { channel, first }: Lag): number | null {
  const after = first.at + BRIEF_MS;
  return timeline.isOrderer(id)
    ? (between(timeline.blocks(channel), after, Infinity).find(({ signers }) => signers.includes(id))?.at ?? null)
    : timeline.evidence.firstSuccess({ after, participant: id, isCommitted: true });
}

/** Whether the node wrote the first block of this channel in time after its outage had begun. */
export function keptUp(timeline: Timeline, outage: Period & { readonly node: string }, channel: string): boolean {
  const [block] = between(timeline.blocks(channel), outage.from + BRIEF_MS, endOf(outage) - BRIEF_MS);
  return block !== undefined && (block.times.get(outage.node) ?? Infinity) <= block.at + BRIEF_MS;
}

function lagsInChannel(timeline: Timeline, node: NodeHistory, channel: string): Lag[] {
  const { id } = node;
  const kind = timeline.names.kindOf(id);
  const blocks = timeline.blocks(channel);
  const highest = blocks.findLast(({ times }) => times.has(id))!;
  const lastLife = node.life.at(-1)!.at;
  const readUntil = Math.min(timeline.at, observedUntil(timeline, id));
  const lags: Lag[] = [];
  let lag = null as Lag | null;
  // A node that joins a channel fetches the old blocks, which does not count as being late.
  let hasKeptUp = false;
  for (const block of blocks) {
    const at = block.times.get(id);
    const due = dueOf(timeline, block, id);
    if (at !== undefined && at <= due) {
      if (lag !== null) {
        const wasFrozen = lag.isSilent && missedHeartbeats(timeline, id, lag.first.at, at);
        lags.push({ ...lag, until: lag.until ?? at, ...(wasFrozen && { isProved: true, isSilent: false }) });
      }
      lag = null;
      hasKeptUp = true;
      continue;
    }
    const isRemoved = kind === 'orderer' && consentersOf(timeline, channel).isRemovedAt(id, block.at);
    if (!hasKeptUp || isRemoved || (at === undefined && readUntil <= due)) {
      continue;
    }
    const isMissing = block.number > highest.number && (lastLife > due || timeline.isFollowedAt(block.at));
    const first: OrderedBlock = lag?.first ?? block;
    const heardAt = timeline.lastLife(id, block.number > highest.number ? Infinity : block.at - BRIEF_MS);
    const isProved: boolean = lag?.isProved === true || at !== undefined || isMissing;
    const isSilent: boolean = lag?.isSilent !== false && at === undefined && heardAt <= first.at + BRIEF_MS;
    lag = { channel, first, last: block, until: at ?? null, isProved, isSilent };
  }
  if (lag !== null) {
    // The node has caught up only if it has all blocks, including blocks that are too recent to be late.
    lags.push(highest === blocks.at(-1) ? lag : { ...lag, until: null });
  }
  return lags;
}

/**
 * A Go BFT orderer does not log each block that it fetches. Only its report of missed heartbeats distinguishes a freeze from a gap in its
 * log.
 */
const missedHeartbeats = (timeline: Timeline, id: string, from: number, to: number): boolean =>
  timeline
    .reportsBy(id, from, to + BRIEF_MS)
    .some(({ at, says, waitedMs }) => says.has('heartbeat_timeout') && at - (waitedMs ?? 0) <= from + BRIEF_MS);

/** Under load, all peers lag somewhat behind the orderers, so a node is allowed to be further behind nodes of the other kind. */
function dueOf({ names }: Timeline, block: OrderedBlock, id: string): number {
  const kind = names.kindOf(id);
  let due = block.at + NOTICE_MS;
  for (const [other, at] of block.times) {
    if (at + STALL_MS < due && other !== id && names.kindOf(other) === kind) {
      due = at + STALL_MS;
    }
  }
  return due;
}
