import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { blocksBehind } from '#trace/figures.ts';
import { USUAL_COMMIT_TIME_US } from '#trace/commitTime.ts';
import type { BlockSummary } from '#trace/block.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceReader } from '#trace/reader.ts';
import { approximateTime } from '#base/timestamps.ts';
import { type BlockOf, findConflict } from './findConflict.ts';
import type { LedgerComparison, LedgerPeer } from './ledgerComparison.ts';
import { orderedHeight } from './orderedHeight.ts';

/** The number of blocks that are searched for a common commit hash. */
const LOOKED_AT = 5;
/** A peer that lacks a block for longer than this, and shows no sign of life, has stopped or is no longer collected. */
const STOPPED_AFTER_US = 60e6;

const UNKNOWN_PROGRESS = { progress: 'unknown', blocksBehind: 0, lacksSince: null } as const;
const CURRENT = { progress: 'current', lacksSince: null } as const;

export type LedgerStore = Pick<TraceReader, 'block' | 'channels' | 'nodes' | 'trace' | 'traces'>;

/** Compares the ledgers of all channels. Reads only a few blocks, because a commit hash covers all earlier blocks. */
export async function compareLedgers(
  store: LedgerStore,
  channel?: string,
  nowMillis = Date.now(),
): Promise<LedgerComparison[]> {
  const [channels, nodes] = await Promise.all([store.channels(), store.nodes()]);
  const compared: LedgerComparison[] = [];
  for (const one of channels) {
    if (one.height > 0 && (channel === undefined || one.channel === channel)) {
      const height = await orderedHeight(store, one.channel, one.height);
      compared.push(await compareChannel(store, { channel: one.channel, height }, nodes, nowMillis * 1000));
    }
  }
  return compared;
}

type Known = Pick<NodeSummary, 'id' | 'lastSeenAt'> & { readonly lastBlock: number };

/** The result for one peer: the highest block whose commit hash it shares with the reference, or in which they differ. */
interface Match {
  readonly block: BlockSummary;
  readonly isSame: boolean;
}

async function compareChannel(
  store: LedgerStore,
  { channel, height }: Pick<LedgerComparison, 'channel' | 'height'>,
  nodes: readonly NodeSummary[],
  nowUs: number,
): Promise<LedgerComparison> {
  const blocks = new Map<number, Promise<BlockSummary | null>>();
  const blockOf: BlockOf = (number) => getOrMake(blocks, number, () => store.block(channel, number));
  const known = await knownPeers(nodes, channel, blockOf);
  const highest = known[0]?.lastBlock ?? height - 1;
  const matches = await matchesOf(known, blockOf);
  const first = [...matches.values()].find(({ isSame }) => !isSame)?.block;
  const conflict = await findConflict(store, channel, first?.number, blockOf);
  const same = [...matches.values()].filter(({ isSame }) => isSame).map(({ block }) => block);
  const lowest = same.toSorted((a, b) => a.number - b.number)[0];
  // Peers that share no recent block with the reference may still have conflicting commit hashes among themselves.
  const conflicting = new Set(conflict?.sides.flatMap((side) => (side.kind === 'commit' ? side.nodes : [])));
  const peers: LedgerPeer[] = [];
  for (const one of known) {
    const { id, lastBlock } = one;
    const standing = lastBlock >= height - 1 ? CURRENT : await progressOf(one, highest, blockOf, nowUs);
    const lacks = standing.progress === 'behind' ? blocksBehind(lastBlock + 1, height) : 0;
    const isCompared = matches.has(id) || conflicting.has(id);
    const ledger = matches.get(id)?.isSame === true ? 'same' : isCompared ? 'different' : 'unknown';
    const reason = isCompared ? null : known.length < 2 ? 'no_other_peer' : await whyUnmatched(one, blockOf);
    peers.push({ id, lastBlock, ledger, reason, ...standing, blocksBehind: lacks });
  }
  // The trace of a recent transaction names the channel's peers that have no known commits.
  const tx = (await blockOf(highest))?.txs.find(({ id }) => id !== '');
  const trace = tx && (await store.trace({ channel, txId: tx.id }, { withoutPolicyLookups: true }));
  for (const id of trace?.unobserved ?? []) {
    if (!known.some((one) => one.id === id || one.id.endsWith(`/${id}`))) {
      peers.push({ id, lastBlock: null, ledger: 'unknown', reason: 'commits_not_collected', ...UNKNOWN_PROGRESS });
    }
  }
  return {
    channel,
    height,
    state: conflict === null ? agreementOf(peers) : 'different',
    upTo: lowest === undefined ? null : { number: lowest.number, at: lowest.commits.at(-1)!.at },
    conflict,
    peers: peers.toSorted((a, b) => compareText(a.id, b.id)),
  };
}

/** Peers with known commits, the highest first. */
async function knownPeers(nodes: readonly NodeSummary[], channel: string, blockOf: BlockOf): Promise<Known[]> {
  const known: Known[] = [];
  for (const { id, channels, lastSeenAt } of nodes) {
    const lastBlock = (channels.find((one) => one.channel === channel)?.height ?? 0) - 1;
    if (lastBlock >= 0) {
      // Take the ID from the peer's commit records, because without facts about a node the node list has only its name.
      const commits = (await blockOf(lastBlock))?.commits ?? [];
      const named = commits.find(({ peer }) => peer === id) ?? commits.find(({ peer }) => peer.endsWith(`/${id}`));
      known.push({ id: named?.peer ?? id, lastBlock, lastSeenAt });
    }
  }
  return known.toSorted((a, b) => b.lastBlock - a.lastBlock || compareText(a.id, b.id));
}

/** Compares the peers with a reference peer, which is the peer that shares its commit hashes with the most others. */
async function matchesOf(known: readonly Known[], blockOf: BlockOf): Promise<ReadonlyMap<string, Match>> {
  const hashes: CommitHashes = new Map();
  let most: ReadonlyMap<string, Match> = new Map();
  for (const reference of known) {
    const matches = new Map<string, Match>();
    for (const peer of known) {
      const match = peer === reference ? null : await matchOf(reference, peer, blockOf, hashes);
      if (match !== null) {
        matches.set(peer.id, match);
      }
    }
    const highest = [...matches.values()].toSorted((a, b) => b.block.number - a.block.number)[0];
    if (highest !== undefined) {
      matches.set(reference.id, { ...highest, isSame: true });
    }
    most = countSame(matches) > countSame(most) ? matches : most;
    // Without any commit hash, a different reference peer would find no match either.
    if (countSame(most) === known.length || hashes.values().every(({ size }) => size === 0)) {
      break;
    }
  }
  // Without a majority, the correct ledger is unknown.
  return countSame(most) > most.size / 2
    ? most
    : new Map([...most].map(([id, { block }]) => [id, { block, isSame: false }]));
}

/** For each block that has been read, its commit hashes by peer. */
type CommitHashes = Map<number, ReadonlyMap<string, string | null>>;

async function matchOf(a: Known, b: Known, blockOf: BlockOf, hashes: CommitHashes): Promise<Match | null> {
  const highest = Math.min(a.lastBlock, b.lastBlock);
  for (let number = highest; number > highest - LOOKED_AT && number >= 0; number--) {
    if (!hashes.has(number)) {
      const commits = (await blockOf(number))?.commits.filter(({ commitHash }) => commitHash !== null);
      hashes.set(number, new Map(commits?.toReversed().map(({ peer, commitHash }) => [peer, commitHash])));
    }
    const byPeer = hashes.get(number)!;
    if (byPeer.has(a.id) && byPeer.has(b.id)) {
      return { block: (await blockOf(number))!, isSame: byPeer.get(a.id) === byPeer.get(b.id) };
    }
  }
  return null;
}

const whyUnmatched = async (peer: Known, blockOf: BlockOf) =>
  (await matchOf(peer, peer, blockOf, new Map())) === null ? 'no_commit_hash' : 'no_common_block';

/** Judges a peer that lacks a block. @param highest the last block that any peer is known to have committed */
async function progressOf({ lastBlock, lastSeenAt }: Known, highest: number, blockOf: BlockOf, nowUs: number) {
  const isNew = (at: string) => nowUs - approximateTime(at) <= STOPPED_AFTER_US;
  const next = await blockOf(lastBlock + 1);
  if (lastBlock === highest) {
    // Only the ordering service or a file has the next block, which may still be on its way to the peers.
    return next?.firstSeenAt != null && isNew(next.firstSeenAt) ? CURRENT : UNKNOWN_PROGRESS;
  }
  // Fall back to the highest block, because the logs of the other peers may begin after the next block.
  const [ofNext] = next?.commits ?? [];
  const lacksSince = (ofNext ?? (await blockOf(highest))?.commits[0])?.at ?? null;
  if (lacksSince === null || lastSeenAt === null) {
    return { ...UNKNOWN_PROGRESS, lacksSince };
  }
  const heardLater = approximateTime(lastSeenAt) - approximateTime(lacksSince);
  const mayBeCommitting = heardLater >= 0 && ofNext !== undefined && isNew(lacksSince);
  const progress = heardLater > USUAL_COMMIT_TIME_US ? 'behind' : mayBeCommitting ? 'current' : 'unknown';
  return { progress, lacksSince } as const;
}

const countSame = (matches: ReadonlyMap<string, Match>): number =>
  [...matches.values()].filter(({ isSame }) => isSame).length;

function agreementOf(peers: readonly LedgerPeer[]): LedgerComparison['state'] {
  if (peers.every(({ ledger }) => ledger === 'unknown')) {
    return 'unknown';
  }
  return peers.every(({ ledger }) => ledger === 'same') ? 'same' : 'partly_known';
}
