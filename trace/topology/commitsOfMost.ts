/**
 * How often more than half of the peers have committed one block number. More than once suggests that the network was created again,
 * whereas a reset concerns single peers.
 * @param commits how often each peer has
 */
export function commitsOfMost(commits: Iterable<number>): number {
  const descending = [...commits].toSorted((a, b) => b - a);
  return descending[Math.floor(descending.length / 2)] ?? 0;
}
