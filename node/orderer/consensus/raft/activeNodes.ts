import { orderer } from '@hyperledger/fabric-protos';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { NO_DATA, NO_NODE } from './core/messages.ts';

/** A Go follower ignores the list until it has noticed the leader, so an unchanged list is repeated. */
const REPEAT_TICKS = 4;

/**
 * The consenters that the leader receives messages from. The leader sends this list to its followers in the metadata of consensus messages
 * (`etcdraft.ClusterMetadata`), so that each of them can refuse a configuration update that would cost the quorum.
 */
export class ActiveNodes {
  readonly #id: number;
  readonly #electionTick: number;
  readonly #heardAt = new Map<number, number>();
  /** Consenters to which a stream has failed, the latest last. */
  #failed: readonly number[] = [];
  /** Followers that have the current metadata. */
  readonly #informed = new Set<number>();
  #ticks = 0;
  #leader = NO_NODE;
  #ids: readonly number[] = [];
  #metadata = NO_DATA;

  constructor(id: number, electionTick: number) {
    this.#id = id;
    this.#electionTick = electionTick;
  }

  /** The IDs include the leader. The list is empty if there is no leader. */
  get ids(): readonly number[] {
    return this.#ids;
  }

  tick(): void {
    if (++this.#ticks % REPEAT_TICKS === 0) {
      this.#informed.clear();
    }
  }

  /** @throws ProtoError */
  heard(from: number, metadata: Uint8Array): void {
    this.#heardAt.set(from, this.#ticks);
    if (from === this.#leader && metadata.length > 0) {
      const { ClusterMetadata } = orderer.etcdraft;
      this.#ids = decodeMessage(ClusterMetadata, metadata, 'etcdraft.ClusterMetadata').getActiveNodesList();
    }
  }

  /** Whether a message came from this consenter within the election timeout, and no stream to it has failed since. */
  hears(id: number): boolean {
    return (this.#heardAt.get(id) ?? -Infinity) >= this.#ticks - this.#electionTick;
  }

  unreachable(id: number): void {
    this.#heardAt.delete(id);
    this.#failed = [...this.#failed.filter((other) => other !== id), id];
  }

  /** Sorts consenters so that the one that has been reachable for longest comes first. */
  readonly steadiestFirst = (a: number, b: number): number => this.#failed.indexOf(a) - this.#failed.indexOf(b);

  update(leader: number, voters: readonly number[]): void {
    if (leader !== this.#leader) {
      this.#leader = leader;
      this.#ids = [];
      this.#metadata = NO_DATA;
    }
    if (leader !== this.#id) {
      return;
    }
    const ids = voters.filter((id) => id === leader || this.hears(id));
    if (ids.length !== this.#ids.length || ids.some((id, index) => id !== this.#ids[index])) {
      this.#ids = ids;
      const metadata = new orderer.etcdraft.ClusterMetadata();
      metadata.setActiveNodesList(ids);
      this.#metadata = metadata.serializeBinary();
      this.#informed.clear();
    }
  }

  /** The metadata for the next message to a consenter. Mostly empty. */
  metadataFor(to: number): Uint8Array {
    if (this.#informed.has(to)) {
      return NO_DATA;
    }
    this.#informed.add(to);
    return this.#metadata;
  }
}
