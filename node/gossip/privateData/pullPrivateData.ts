import { appendTo } from '#base/getOrMake.ts';
import type { ChannelPeer, KnownPeers } from '../gossipPeer.ts';
import type { PrivateDataDigest, PrivateDataElement } from '../message/gossipMessage.ts';
import type { CollectionAccess } from './collectionAccess.ts';
import { eligiblePeers, type IdentifiedPeer, otherPeers } from './eligiblePeers.ts';
import type { PrivateDataMetrics } from './privateDataMetrics.ts';
import type { PrivateDataRequests } from './privateDataRequests.ts';

/** One collection's data of a transaction that this peer lacks. */
export interface WantedData {
  readonly digest: PrivateDataDigest;
  /** Whether to ask a peer before others. */
  readonly isPreferred: (peer: IdentifiedPeer) => boolean;
  /** Whether a write set is the one that the block refers to. */
  readonly accepts: (rwset: Uint8Array) => boolean;
}

/** The accepted write set, or why there is none (see `PulledData`). */
export type PullResult = { readonly rwset: Uint8Array } | 'not yet' | 'unavailable' | 'no peers';

export interface PrivateDataPullerModules {
  readonly channelId: string;
  readonly known: KnownPeers;
  readonly requests: PrivateDataRequests;
  readonly metrics: PrivateDataMetrics;
}

/** The search for one piece of data. */
interface Search {
  readonly want: WantedData;
  readonly eligible: readonly IdentifiedPeer[];
  /** Whether another member has removed the data because of its age, or will do so soon. */
  readonly expires: boolean;
  /** Peers that were asked, with their answer. */
  readonly answers: Map<IdentifiedPeer, 'none' | 'wrong' | 'no response'>;
  result: PullResult | null;
}

/** Asks other peers for private data (Fabric, gossip/privdata `puller`). */
export class PrivateDataPuller {
  readonly #btlPullMargin: number;
  readonly #modules: PrivateDataPullerModules;

  /** @param options `peer.gossip.pvtData.btlPullMargin` */
  constructor(options: { readonly btlPullMargin: number }, modules: PrivateDataPullerModules) {
    this.#btlPullMargin = options.btlPullMargin;
    this.#modules = modules;
  }

  /**
   * Asks each member of a collection at most once, preferred ones first.
   * @returns a result for each entry of `wanted`, in order
   */
  async pull(
    wanted: readonly WantedData[],
    access: CollectionAccess,
    signal: AbortSignal,
  ): Promise<readonly PullResult[]> {
    const { known, channelId } = this.#modules;
    const peers = otherPeers(known, channelId, access);
    const searches: Search[] = [];
    for (const want of wanted) {
      const { namespace, collection, block } = want.digest;
      const members = eligiblePeers(peers, await access.policy(namespace, collection));
      const blockToLive = (await access.collection(namespace, collection))?.blockToLive ?? 0;
      const eligible = members.filter(({ peer }) => !this.#removesSoon(peer, block, blockToLive));
      const result = members.length === 0 ? 'no peers' : eligible.length === 0 ? 'unavailable' : null;
      const expires = eligible.length < members.length;
      searches.push({ want, eligible, expires, answers: new Map(), result });
    }
    const silent = new Set<IdentifiedPeer>();
    while (!signal.aborted) {
      const assigned = assign(searches, silent);
      if (assigned.size === 0) {
        break;
      }
      await Promise.all(Array.from(assigned, ([peer, list]) => this.#ask(peer, list, { silent, signal })));
    }
    return searches.map((search) => search.result ?? outcome(search));
  }

  async #ask(
    peer: IdentifiedPeer,
    searches: readonly Search[],
    { silent, signal }: { readonly silent: Set<IdentifiedPeer>; readonly signal: AbortSignal },
  ): Promise<void> {
    const { requests, metrics, channelId } = this.#modules;
    const end = metrics.start('pull', channelId);
    const digests = searches.map(({ want }) => want.digest);
    const elements = await requests.request(peer.recipient, digests, signal);
    if (elements === null) {
      silent.add(peer);
      searches.forEach(({ answers }) => answers.set(peer, 'no response'));
      return;
    }
    end();
    const byDigest = new Map<string, PrivateDataElement>(elements.map((one) => [nameOf(one.digest), one]));
    let found = 0;
    for (const search of searches) {
      const rwsets = byDigest.get(nameOf(search.want.digest))?.rwsets ?? [];
      const rwset = rwsets.find((one) => search.want.accepts(one));
      if (rwset !== undefined) {
        search.result = { rwset };
        found++;
      } else if (rwsets.length > 0) {
        search.answers.set(peer, 'wrong');
      }
    }
    for (const search of searches) {
      // Record `none` only if the peer sent nothing. A response has a maximum size, so a peer that sent some data may have more.
      if (search.result === null && !search.answers.has(peer) && found === 0) {
        search.answers.set(peer, 'none');
      }
    }
  }

  /** Whether a peer has removed the data of a block because of its age, or will do so soon. */
  #removesSoon({ ledgerHeight }: ChannelPeer, block: number, blockToLive: number): boolean {
    return blockToLive > 0 && ledgerHeight + this.#btlPullMargin >= block + blockToLive;
  }
}

/** Assigns a peer to each unfinished search that still has a peer to ask. */
function assign(searches: readonly Search[], silent: ReadonlySet<IdentifiedPeer>): Map<IdentifiedPeer, Search[]> {
  const assigned = new Map<IdentifiedPeer, Search[]>();
  for (const search of searches.filter(({ result }) => result === null)) {
    const { want, eligible, answers } = search;
    const left = eligible.filter((peer) => !answers.has(peer) && !silent.has(peer));
    const peer = left.find((one) => want.isPreferred(one)) ?? left[0];
    if (peer !== undefined) {
      appendTo(assigned, peer, search);
    }
  }
  return assigned;
}

/**
 * Decides whether to ask again. A peer that has committed the block gets its data later only by reconciliation, so its answer is final. So
 * is a wrong write set, which most likely lacks purged keys. Reconciliation can check such a set.
 */
function outcome({ want, eligible, expires, answers }: Search): PullResult {
  const isFinal = (one: IdentifiedPeer): boolean => {
    const answer = answers.get(one);
    return answer === 'wrong' || (answer === 'none' && one.peer.ledgerHeight > want.digest.block);
  };
  return expires || eligible.every(isFinal) ? 'unavailable' : 'not yet';
}

function nameOf({ txId, namespace, collection, block, tx }: PrivateDataDigest): string {
  return JSON.stringify([txId, namespace, collection, block, tx]);
}
