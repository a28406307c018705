import { median } from '#base/quantile.ts';

/**
 * How often more than half of the peers have committed one block number. More than once suggests that the network was created again,
 * whereas a reset concerns single peers.
 * @param commits the count of each peer
 */
export function commitsOfMost(commits: Iterable<number>): number {
  return median([...commits]) ?? 0;
}
