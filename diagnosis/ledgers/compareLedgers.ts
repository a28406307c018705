import { getOrMake } from '#base/getOrMake.ts';
import { blocksBehind } from '#trace/figures.ts';
import { USUAL_COMMIT_TIME_US } from '#trace/commitTime.ts';
import type { BlockSummary } from '#trace/block.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceReader } from '#trace/reader.ts';
import { approximateTime } from '#base/timestamps.ts';
import { findConflict } from './findConflict.ts';
import type { LedgerComparison, LedgerPeer } from './ledgerComparison.ts';
import { orderedHeight } from './orderedHeight.ts';

/** The number of blocks that are searched for a common commit hash. */
const LOOKED_AT = 5;
/** A peer that lacks a block for longer than this, and shows no sign of life, has stopped or is no longer collected. */
const STOPPED_AFTER_US = 60e6;

const UNKNOWN_PROGRESS = { progress: 'unknown', blocksBehind: 0, lacksSince: null } as const;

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
      compared.push(await new ChannelLedgers(store, one.channel, height, nodes, nowMillis * 1000).compare());
    }
  }
  return compared;
}

interface Known {
  readonly id: string;
  readonly lastBlock: number;
  readonly lastSeenAt: string | null;
}

/** The result for one peer: the highest block whose commit hash it shares with the reference, or in which they differ. */
interface Match {
  readonly block: BlockSummary;
  readonly isSame: boolean;
}

class ChannelLedgers {
  readonly #store: LedgerStore;
  readonly #channel: string;
  readonly #height: number;
  readonly #nodes: readonly NodeSummary[];
  readonly #nowUs: number;
  readonly #blocks = new Map<number, Promise<BlockSummary | null>>();
  /** For each block, its commit hashes by peer. */
  readonly #hashes = new Map<number, ReadonlyMap<string, string>>();

  constructor(store: LedgerStore, channel: string, height: number, nodes: readonly NodeSummary[], nowUs: number) {
    this.#store = store;
    this.#channel = channel;
    this.#height = height;
    this.#nodes = nodes;
    this.#nowUs = nowUs;
  }

  async compare(): Promise<LedgerComparison> {
    const known = await this.#known();
    const matches = await this.#matches(known);
    const first = [...matches.values()].find(({ isSame }) => !isSame)?.block ?? null;
    const conflict = await findConflict(this.#store, this.#channel, first, (number) => this.#block(number));
    const same = [...matches.values()].filter(({ isSame }) => isSame).map(({ block }) => block);
    const lowest = same.toSorted((a, b) => a.number - b.number)[0];
    // Peers that share no recent block with the reference may still have conflicting commit hashes among themselves.
    const conflicting = new Set(conflict?.sides.flatMap(({ kind, nodes }) => (kind === 'commit' ? nodes : [])));
    const peers: LedgerPeer[] = [];
    for (const one of known) {
      const { id, lastBlock } = one;
      const match = matches.get(id);
      const standing = await this.#progress(one, known[0]!.lastBlock);
      const progress = {
        ...standing,
        blocksBehind: standing.progress === 'behind' ? blocksBehind(lastBlock + 1, this.#height) : 0,
      };
      if (match === undefined && conflicting.has(id)) {
        peers.push({ id, lastBlock, ledger: 'different', reason: null, ...progress });
      } else if (match === undefined) {
        const reason = known.length < 2 ? 'no_other_peer' : await this.#whyUnmatched(one);
        peers.push({ id, lastBlock, ledger: 'unknown', reason, ...progress });
      } else {
        peers.push({ id, lastBlock, ledger: match.isSame ? 'same' : 'different', reason: null, ...progress });
      }
    }
    for (const id of await this.#unobserved(known)) {
      peers.push({ id, lastBlock: null, ledger: 'unknown', reason: 'commits_not_collected', ...UNKNOWN_PROGRESS });
    }
    return {
      channel: this.#channel,
      height: this.#height,
      state: stateOf(peers, conflict !== null),
      upTo: lowest === undefined ? null : { number: lowest.number, at: lowest.commits.at(-1)?.at ?? '' },
      conflict,
      peers: peers.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
    };
  }

  /** Peers with known commits, the highest first. */
  async #known(): Promise<Known[]> {
    const known: Known[] = [];
    for (const { id, channels, lastSeenAt } of this.#nodes) {
      const own = channels.find(({ channel }) => channel === this.#channel);
      if (own !== undefined && own.height > 0) {
        const lastBlock = own.height - 1;
        // Take the ID from the peer's commit records, because without facts about a node the node list has only its name.
        const commits = (await this.#block(lastBlock))?.commits ?? [];
        const named = commits.find(({ peer }) => peer === id) ?? commits.find(({ peer }) => peer.endsWith(`/${id}`));
        known.push({ id: named?.peer ?? id, lastBlock, lastSeenAt });
      }
    }
    return known.toSorted((a, b) => b.lastBlock - a.lastBlock || (a.id < b.id ? -1 : 1));
  }

  /** Compares the peers with a reference peer, which is the peer that shares its commit hashes with the most others. */
  async #matches(known: readonly Known[]): Promise<ReadonlyMap<string, Match>> {
    let most: ReadonlyMap<string, Match> = new Map();
    for (const reference of known) {
      const matches = new Map<string, Match>();
      for (const peer of known) {
        const match = peer === reference ? null : await this.#match(reference, peer);
        if (match !== null) {
          matches.set(peer.id, match);
        }
      }
      const highest = [...matches.values()].toSorted((a, b) => b.block.number - a.block.number)[0];
      if (highest !== undefined) {
        matches.set(reference.id, { ...highest, isSame: true });
      }
      if (countSame(matches) > countSame(most)) {
        most = matches;
      }
      // Without any commit hash, a different reference peer would find no match either.
      if (countSame(most) === known.length || this.#hashes.values().every(({ size }) => size === 0)) {
        break;
      }
    }
    // Without a majority, the correct ledger is unknown.
    return countSame(most) > most.size / 2
      ? most
      : new Map([...most].map(([id, { block }]) => [id, { block, isSame: false }]));
  }

  async #match(a: Known, b: Known): Promise<Match | null> {
    const highest = Math.min(a.lastBlock, b.lastBlock);
    for (let number = highest; number > highest - LOOKED_AT && number >= 0; number--) {
      const hashes = this.#hashes.get(number) ?? (await this.#readHashes(number));
      const [one, other] = [hashes.get(a.id), hashes.get(b.id)];
      const block = one === undefined || other === undefined ? null : await this.#block(number);
      if (block !== null) {
        return { block, isSame: one === other };
      }
    }
    return null;
  }

  async #whyUnmatched(peer: Known): Promise<'no_commit_hash' | 'no_common_block'> {
    return (await this.#match(peer, peer)) === null ? 'no_commit_hash' : 'no_common_block';
  }

  async #readHashes(number: number): Promise<ReadonlyMap<string, string>> {
    const commits = (await this.#block(number))?.commits ?? [];
    const hashes = new Map(
      commits
        .toReversed()
        .flatMap(({ peer, commitHash }) => (commitHash === null ? [] : [[peer, commitHash] as const])),
    );
    this.#hashes.set(number, hashes);
    return hashes;
  }

  /** @param highest the last block that any peer is known to have committed */
  async #progress(
    { lastBlock, lastSeenAt }: Known,
    highest: number,
  ): Promise<Pick<LedgerPeer, 'progress' | 'lacksSince'>> {
    if (lastBlock >= this.#height - 1) {
      return { progress: 'current', lacksSince: null };
    }
    const next = await this.#block(lastBlock + 1);
    if (lastBlock === highest) {
      // Only the ordering service or a file has the next block, which may still be on its way to the peers.
      const isNew = next?.firstSeenAt != null && this.#nowUs - approximateTime(next.firstSeenAt) <= STOPPED_AFTER_US;
      return { progress: isNew ? 'current' : 'unknown', lacksSince: null };
    }
    // Fall back to the highest block, because the logs of the other peers may begin after the next block.
    const [ofNext] = next?.commits ?? [];
    const lacksSince = (ofNext ?? (await this.#block(highest))?.commits[0])?.at ?? null;
    if (lacksSince === null) {
      return { progress: 'unknown', lacksSince };
    }
    const heardLater = lastSeenAt === null ? -1 : approximateTime(lastSeenAt) - approximateTime(lacksSince);
    const isSilent = heardLater <= USUAL_COMMIT_TIME_US && this.#nowUs - approximateTime(lacksSince) > STOPPED_AFTER_US;
    if (heardLater < 0 || isSilent) {
      return { progress: 'unknown', lacksSince };
    }
    if (heardLater > USUAL_COMMIT_TIME_US) {
      return { progress: 'behind', lacksSince };
    }
    return { progress: ofNext === undefined ? 'unknown' : 'current', lacksSince };
  }

  /** The channel's peers that have no known commits, according to the trace of a recent transaction. */
  async #unobserved(known: readonly Known[]): Promise<readonly string[]> {
    const newest = await this.#block(known[0]?.lastBlock ?? this.#height - 1);
    const tx = newest?.txs.find(({ id }) => id !== '');
    const trace = tx === undefined ? null : await this.#store.trace({ channel: this.#channel, txId: tx.id });
    return (trace?.unobserved ?? []).filter((id) => !known.some((one) => one.id === id || one.id.endsWith(`/${id}`)));
  }

  #block(number: number): Promise<BlockSummary | null> {
    return getOrMake(this.#blocks, number, () => this.#store.block(this.#channel, number));
  }
}

const countSame = (matches: ReadonlyMap<string, Match>): number =>
  [...matches.values()].filter(({ isSame }) => isSame).length;

function stateOf(peers: readonly LedgerPeer[], hasConflict: boolean): LedgerComparison['state'] {
  if (hasConflict) {
    return 'different';
  }
  if (peers.every(({ ledger }) => ledger === 'unknown')) {
    return 'unknown';
  }
  return peers.every(({ ledger }) => ledger === 'same') ? 'same' : 'partly_known';
}
