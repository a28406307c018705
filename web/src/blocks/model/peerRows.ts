import type { BlockDetails } from '../../shared/api/types.ts';

export type Delivery = BlockDetails['deliveries'][number];
export type PeerCommit = BlockDetails['commits'][number];

/** What is known about the block on one peer. */
export interface PeerRow {
  readonly peer: string;
  /** `unknown`: no collected record of the peer covers the block. */
  readonly standing: 'committed' | 'missing' | 'unknown';
  /** The deliveries that may be the first one. More than one if the records do not show which arrived first. */
  readonly sources: readonly Delivery[];
  /** Number of further copies that the peer received or was sent. */
  readonly copies: number;
  readonly commit: PeerCommit | null;
}

/** The peers in the order of their commits, followed by the peers without a commit. */
export function peerRows({
  commits,
  deliveries,
  missing,
  unobserved,
}: Pick<BlockDetails, 'commits' | 'deliveries' | 'missing' | 'unobserved'>): PeerRow[] {
  const row = (peer: string, standing: PeerRow['standing'], commit: PeerCommit | null): PeerRow => {
    const own = deliveries.filter(({ to }) => to === peer);
    const sources = own.filter(({ redundant }) => !redundant);
    return { peer, standing, sources, copies: own.length - sources.length, commit };
  };
  return [
    ...commits
      .toSorted((a, b) => (a.correctedAt < b.correctedAt ? -1 : 1))
      .map((commit) => row(commit.peer, 'committed', commit)),
    ...missing.map((peer) => row(peer, 'missing', null)),
    ...unobserved.map((peer) => row(peer, 'unknown', null)),
  ];
}

/** Commit hashes with their peers, the most frequent first. */
export function commitHashes(commits: readonly Pick<PeerCommit, 'peer' | 'commitHash'>[]): [string, string[]][] {
  const peers = new Map<string, string[]>();
  for (const { peer, commitHash } of commits) {
    if (commitHash !== null) {
      peers.set(commitHash, [...(peers.get(commitHash) ?? []), peer]);
    }
  }
  return [...peers].toSorted(([a, one], [b, other]) => other.length - one.length || (a < b ? -1 : 1));
}

/** Whether only one peer committed the block first. Logs may show the same time for several. */
export const hasOneFirst = (commits: readonly Pick<PeerCommit, 'delayUs'>[]): boolean =>
  commits.filter(({ delayUs }) => delayUs === 0).length === 1;
