import { median } from '#base/quantile.ts';
import { isUnknownNode } from '#trace/record/identity.ts';
import { commitsOfMost } from '#trace/topology/commitsOfMost.ts';
import type { BlockWork } from './blockWork.ts';
import type { NodeNames } from './nodeNames.ts';
import { byTime, SECOND } from './time.ts';

/** A block with the time of each node, after clock correction. */
export interface OrderedBlock {
  readonly channel: string;
  readonly number: number;
  /** The first time at which a node had it. */
  readonly at: number;
  readonly times: ReadonlyMap<string, number>;
  readonly work: BlockWork;
  readonly signers: readonly string[];
  /** The commit hash of each peer that has one. */
  readonly hashes: ReadonlyMap<string, string>;
}

/** Consecutive blocks for which a node's times differ from the others' by the same amount. */
export interface ClockOffset {
  readonly node: string;
  /** With only two clocks, either may be wrong. */
  readonly comparedWith: string | null;
  readonly channel: string;
  /** Positive if the clock is fast. */
  readonly offset: number;
  readonly first: number;
  readonly last: number;
  readonly from: number;
  /** The node's next block without the offset; null if there is none. */
  readonly to: number | null;
  readonly isZoneUnknown: boolean;
}

/** A smaller difference is not treated as a clock offset, because it may just be the time that a block takes to arrive. */
const MIN_OFFSET_MS = 5 * SECOND;
/** An offset may vary by this much. The delay of a slow node changes from block to block, but the offset of a clock does not. */
const STEADY_MS = SECOND;
const MIN_BLOCKS = 4;
const MIN_SPAN_MS = 5 * SECOND;
/** Nodes that fall behind or catch up may keep pace for a while. If they are the majority, the others seem to be early. */
const MIN_SPAN_WHEN_DRIFTING_MS = 60 * SECOND;

interface Timed {
  readonly work: BlockWork;
  readonly times: Map<string, number>;
}

/** The blocks of a channel that a node is known to have written or committed, ascending, and the wrong clocks that they show. */
export function channelBlocks(
  channel: string,
  works: readonly BlockWork[],
  names: NodeNames,
): { readonly blocks: OrderedBlock[]; readonly offsets: ClockOffset[] } {
  const timed = works.map((work): Timed => {
    const times = new Map<string, number>();
    // Keep each node's earliest time, because a Raft orderer logs its blocks again after a restart.
    for (const { by, at } of work.steps) {
      const node = names.of(by);
      times.set(node, Math.min(at, times.get(node) ?? Infinity));
    }
    return { work, times };
  });
  const offsets = clockOffsets(channel, timed);
  for (const { node, offset, first, last } of offsets) {
    for (const { work, times } of timed) {
      const at = times.get(node);
      if (at !== undefined && work.number >= first && work.number <= last) {
        times.set(node, at - offset);
      }
    }
  }
  let lastWork: ReadonlyMap<string, number> | undefined;
  const lastWorkOf = (node: string): number => {
    lastWork ??= new Map(
      timed
        .flatMap(({ work }) => work.steps)
        .toSorted(byTime)
        .map(({ by, at }) => [names.of(by), at]),
    );
    return lastWork.get(node)!;
  };
  const blocks = timed.flatMap(({ work, work: { number, signers, steps }, times }) =>
    times.size === 0
      ? []
      : [
          {
            channel,
            number,
            work,
            at: Math.min(...times.values()),
            times,
            hashes: currentHashes(
              steps.flatMap(({ by, at, commitHash: hash }) => (hash ? [{ peer: names.of(by), at, hash }] : [])),
              lastWorkOf,
            ),
            signers: signers
              .map((signer) => names.of({ kind: 'orderer', ...signer }))
              .filter((id) => !isUnknownNode(id)),
          },
        ],
  );
  return { blocks, offsets };
}

/**
 * A peer that was reset commits the block again. If most peers did so with a different hash, the network was created again, and a peer that
 * has committed nothing since then is not part of it.
 */
function currentHashes(
  commits: readonly { readonly peer: string; readonly at: number; readonly hash: string }[],
  lastWorkOf: (peer: string) => number,
): Map<string, string> {
  const hashes = new Map<string, string>();
  const changedAt = new Map<string, number>();
  for (const { peer, at, hash } of commits.toSorted(byTime)) {
    if ((hashes.get(peer) ?? hash) !== hash) {
      changedAt.set(peer, at);
    }
    hashes.set(peer, hash);
  }
  if (changedAt.size === 0 || commitsOfMost(hashes.keys().map((peer) => (changedAt.has(peer) ? 2 : 1))) === 1) {
    return hashes;
  }
  const since = Math.min(...changedAt.values());
  return new Map([...hashes].filter(([peer]) => lastWorkOf(peer) >= since));
}

function clockOffsets(channel: string, timed: readonly Timed[]): ClockOffset[] {
  const found: ClockOffset[] = [];
  const runs = new Map<string, { readonly block: Timed; readonly usual: number; readonly offset: number }[]>();
  /** Nodes whose offset changed gradually before or after their run. A wrong clock would jump instead. */
  const drifting = new Set<string>();
  const previous = new Map<string, number>();
  const close = (node: string, to: number | null): void => {
    const run = runs.get(node) ?? [];
    runs.delete(node);
    const [first, last] = [run[0], run.at(-1)];
    if (
      first === undefined ||
      last === undefined ||
      run.length < MIN_BLOCKS ||
      last.usual - first.usual < (drifting.has(node) ? MIN_SPAN_WHEN_DRIFTING_MS : MIN_SPAN_MS) ||
      // The node fetched all these blocks at once. A wrong clock would still advance as fast as the other clocks.
      last.usual + last.offset - (first.usual + first.offset) < MIN_SPAN_MS / 2
    ) {
      return;
    }
    const offsets = run.map(({ offset }) => offset);
    const others = [...last.block.times.keys()].filter((id) => id !== node);
    found.push({
      node,
      comparedWith: others.length === 1 ? others[0]! : null,
      channel,
      offset: median(offsets, 'higher')!,
      first: first.block.work.number,
      last: last.block.work.number,
      from: first.usual,
      to,
      isZoneUnknown: last.block.work.steps.some(({ isZoneUnknown }) => isZoneUnknown),
    });
  };
  for (const block of timed.filter(({ times }) => times.size > 1)) {
    const usual = median([...block.times.values()])!;
    for (const [node, at] of block.times) {
      const offset = at - usual;
      const isOff = Math.abs(offset) >= MIN_OFFSET_MS;
      const known = runs.get(node)?.[0];
      if (known !== undefined && (!isOff || Math.abs(offset - known.offset) > STEADY_MS)) {
        // One slow block does not end an offset, but a correct timestamp does.
        const isSlowBlock =
          isOff && runs.get(node)!.length >= MIN_BLOCKS && Math.abs(offset - known.offset) < MIN_OFFSET_MS;
        if (!isSlowBlock) {
          const hasCrept = Math.abs(offset - (previous.get(node) ?? 0)) <= STEADY_MS;
          if (hasCrept && Math.abs(offset - known.offset) > STEADY_MS) {
            drifting.add(node);
          }
          close(node, usual);
        }
      }
      if (isOff) {
        const run = runs.get(node) ?? [];
        if (run.length === 0) {
          drifting[Math.abs(previous.get(node) ?? 0) > STEADY_MS ? 'add' : 'delete'](node);
        }
        run.push({ block, usual, offset });
        runs.set(node, run);
      }
      previous.set(node, offset);
    }
  }
  for (const node of runs.keys()) {
    close(node, null);
  }
  return found;
}
