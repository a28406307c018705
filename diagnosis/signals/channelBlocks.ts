import { memoised } from '#base/memoised.ts';
import { isUnknownNode } from '#trace/record/identity.ts';
import { commitsOfMost } from '#trace/topology/commitsOfMost.ts';
import type { BlockWork } from './blockWork.ts';
import type { ClockOffset, TimedBlock } from './clockOffsets.ts';
import type { NodeNames } from './nodeNames.ts';
import { byTime } from './time.ts';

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

export const timedBlocks = (works: readonly BlockWork[], names: NodeNames): TimedBlock[] =>
  works.map((work) => {
    const times = new Map<string, number>();
    // Keep each node's earliest time, because a Raft orderer logs its blocks again after a restart.
    for (const { by, at } of work.steps) {
      const node = names.of(by);
      times.set(node, Math.min(at, times.get(node) ?? Infinity));
    }
    return { work, times };
  });

/** The blocks of a channel that a node is known to have written or committed, ascending. Corrects the times of `timed` in place. */
export function channelBlocks(
  channel: string,
  timed: readonly TimedBlock[],
  offsets: readonly ClockOffset[],
  names: NodeNames,
): OrderedBlock[] {
  for (const { node, offset, first, last } of offsets.filter((one) => one.channel === channel)) {
    const skewed = timed.filter(({ work, times }) => times.has(node) && work.number >= first && work.number <= last);
    skewed.forEach(({ times }) => times.set(node, times.get(node)! - offset));
  }
  const lastWork = memoised((blocks: typeof timed) => {
    const steps = blocks.flatMap(({ work }) => work.steps).toSorted(byTime);
    return new Map(steps.map(({ by, at }) => [names.of(by), at]));
  });
  return timed
    .filter(({ times }) => times.size > 0)
    .map(({ work, work: { number, signers, steps }, times }) => ({
      channel,
      number,
      work,
      at: Math.min(...times.values()),
      times,
      hashes: currentHashes(
        steps.flatMap(({ by, at, commitHash: hash }) => (hash ? [{ peer: names.of(by), at, hash }] : [])),
        (peer) => lastWork(timed).get(peer)!,
      ),
      signers: signers.map((signer) => names.of({ kind: 'orderer', ...signer })).filter((id) => !isUnknownNode(id)),
    }));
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
