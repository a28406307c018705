import type { Entry, Message, Snapshot } from '#node/orderer/consensus/raft/core/messages.ts';
import { changedVoters } from '#node/orderer/consensus/raft/core/quorum.ts';
import { decodeConfChange } from '#node/orderer/consensus/raft/core/wire.ts';
import type { SimulatedNode } from './simulatedNode.ts';

/** Watches all nodes of a simulation, and throws as soon as one of them violates an invariant of Raft. */
export class RaftInvariants {
  /** The committed entries, from index 1. */
  readonly history: Entry[] = [];
  /** The voters after the last committed entry. */
  voters: readonly number[] = [];
  /** The leaders, by term. */
  readonly leaders = new Map<number, { readonly id: number; commit: number }>();
  readonly #votes = new Map<string, number>();
  /** The last committed entry, and the term by which it was committed. */
  #committedBy = { index: 0, term: 0 };

  applied(id: number, term: number, entry: Entry): void {
    const known = this.history[entry.index - 1];
    if (known === undefined) {
      this.history.push(entry);
      this.#committedBy = { index: entry.index, term };
      if (entry.type === 'confChange') {
        this.voters = changedVoters(this.voters, decodeConfChange(entry.data));
      }
    } else if (known.term !== entry.term || known.type !== entry.type || Buffer.compare(known.data, entry.data) !== 0) {
      throw new Error(
        `two entries are committed at index ${entry.index}: node ${id} has term ${entry.term}, others ${known.term}`,
      );
    }
  }

  installed(id: number, { index, term }: Snapshot): void {
    if (this.history[index - 1]?.term !== term) {
      throw new Error(`node ${id} installed a snapshot at entry ${index} of term ${term}, which is not committed`);
    }
  }

  sent({ type, from, to, term, reject }: Message): void {
    if (type === 'vote' || (type === 'voteResponse' && !reject)) {
      const [key, candidate] = [`${from}/${term}`, type === 'vote' ? from : to];
      if ((this.#votes.get(key) ?? candidate) !== candidate) {
        throw new Error(`node ${from} voted twice in term ${term}`);
      }
      this.#votes.set(key, candidate);
    }
  }

  /** Call it after each step of a node. */
  check({ id, raft }: SimulatedNode, nodes: readonly SimulatedNode[]): void {
    if (raft?.role !== 'leader') {
      return;
    }
    const { term, commit, lastIndex, voters } = raft.status;
    const leader = this.leaders.get(term) ?? { id, commit };
    this.leaders.set(term, leader);
    if (leader.id !== id) {
      throw new Error(`nodes ${leader.id} and ${id} both lead term ${term}`);
    }
    if (term >= this.#committedBy.term && lastIndex < this.#committedBy.index) {
      throw new Error(`leader ${id} of term ${term} lacks committed entry ${this.#committedBy.index}`);
    }
    if (commit > leader.commit) {
      leader.commit = commit;
      const holders = nodes.filter((node) => voters.includes(node.id) && node.disk.holds(commit, term));
      if (holders.length <= voters.length / 2) {
        throw new Error(`leader ${id} committed entry ${commit}, but no majority has synced it with term ${term}`);
      }
    }
  }
}
