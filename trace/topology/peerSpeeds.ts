import { median } from '#base/quantile.ts';
import type { BlockDetails } from '../block.ts';
import type { NodeFigures } from '../statistics.ts';

/** `endorse`, `commit`: clearly slower than the other peers. `behind`: was catching up for most of the blocks, including the last. */
export const SLOWNESS = ['endorse', 'commit', 'behind'] as const;
export type Slowness = (typeof SLOWNESS)[number];

/** A peer's speed compared with the other peers. Durations in microseconds; null if unknown. */
export interface PeerSpeed {
  readonly node: string;
  readonly endorse: {
    /** Number of proposals. */
    readonly count: number;
    readonly medianUs: number | null;
    /** Median of the other peers' medians. */
    readonly othersUs: number | null;
  };
  /** How long after the first peer this peer committed a block. */
  readonly commitDelay: {
    /** Number of blocks, excluding blocks that the peer committed while catching up. */
    readonly count: number;
    readonly medianUs: number | null;
    readonly othersUs: number | null;
  };
  /** Number of blocks that the peer committed while catching up, because it was down, joined later or was behind. */
  readonly catchUps: number;
  readonly slow: readonly Slowness[];
}

/** A median needs this many values to be meaningful. */
const MIN_COUNT = 5;
/** A slow peer takes this many times as long as the others, and longer by at least the duration for its kind. */
const SLOW_FACTOR = 2;
export const MIN_EXCESS_US = { endorse: 20_000, commit: 100_000 } as const;

/**
 * Compares the peers' speed.
 * @param blocks of any channels, each channel's blocks in ascending order
 */
export function peerSpeeds(
  blocks: readonly Pick<BlockDetails, 'commits'>[],
  figures: readonly Pick<NodeFigures, 'node' | 'endorse'>[],
): readonly PeerSpeed[] {
  const commits = Map.groupBy(
    blocks.flatMap((block) => (block.commits.length < 2 ? [] : block.commits)),
    ({ peer }) => peer,
  );
  const endorsed = new Map(
    figures.filter(({ endorse }) => endorse.count > 0).map(({ node, endorse }) => [node, endorse]),
  );
  const peers = [...new Set([...commits.keys(), ...endorsed.keys()])].toSorted().map((node) => {
    const own = commits.get(node) ?? [];
    const delays = own.filter(({ catchUp }) => !catchUp).flatMap(({ delayUs }) => delayUs ?? []);
    const endorse = endorsed.get(node);
    const catchUps = own.filter(({ catchUp }) => catchUp).length;
    return {
      node,
      endorse: { count: endorse?.count ?? 0, medianUs: endorse?.p50 ?? null },
      commitDelay: { count: delays.length, medianUs: median(delays, 'higher') },
      catchUps,
      isBehind: own.length >= MIN_COUNT && catchUps * 2 > own.length && own.at(-1)?.catchUp === true,
    };
  });
  return peers.map((peer) => {
    const others = peers.filter(({ node }) => node !== peer.node);
    const endorse = { ...peer.endorse, othersUs: medianOf(others.map((one) => one.endorse)) };
    const commitDelay = { ...peer.commitDelay, othersUs: medianOf(others.map((one) => one.commitDelay)) };
    const slow: Slowness[] = [
      ...(isSlow(endorse, MIN_EXCESS_US.endorse) ? (['endorse'] as const) : []),
      ...(isSlow(commitDelay, MIN_EXCESS_US.commit) ? (['commit'] as const) : []),
      ...(peer.isBehind ? (['behind'] as const) : []),
    ];
    return { node: peer.node, endorse, commitDelay, catchUps: peer.catchUps, slow };
  });
}

interface Measured {
  readonly count: number;
  readonly medianUs: number | null;
}

export function isSlow(
  { count, medianUs, othersUs }: Measured & { readonly othersUs: number | null },
  excessUs: number,
): boolean {
  return (
    count >= MIN_COUNT &&
    medianUs !== null &&
    othersUs !== null &&
    medianUs >= othersUs * SLOW_FACTOR &&
    medianUs - othersUs >= excessUs
  );
}

function medianOf(measured: readonly Measured[]): number | null {
  const medians = measured.filter(({ count }) => count >= MIN_COUNT).flatMap(({ medianUs }) => medianUs ?? []);
  return median(medians, 'higher');
}
