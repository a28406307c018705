import type { ParticipantKind, PartialIdentity } from '#trace/record/identity.ts';
import type { Network } from '#trace/topology/network.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { nodeAliases } from './nodeAliases.ts';

/**
 * Gives each node one ID. If a node's own log is not collected, other nodes name it by its address, its certificate or its consenter ID,
 * and these must not appear as three nodes that are down.
 */
export class NodeNames {
  readonly #network: Network;
  readonly #ids = new WeakMap<PartialIdentity, string>();
  readonly #kinds: Map<string, ParticipantKind>;
  readonly #aliases: ReadonlyMap<string, string>;

  /** @param called the nodes that gateways called */
  constructor(network: Network, called: readonly PartialIdentity[]) {
    this.#network = network;
    this.#kinds = new Map(network.nodes.map(({ id, kind }) => [id, kind]));
    this.#aliases = nodeAliases(network, called);
  }

  of(partial: PartialIdentity): string {
    return getOrMake(this.#ids, partial, () => {
      const identity = this.#network.resolve(partial);
      const id = this.#aliases.get(identity.id) ?? identity.id;
      if (!this.#kinds.has(id) || this.#kinds.get(id) === 'client') {
        this.#kinds.set(id, identity.kind);
      }
      return id;
    });
  }

  ofSeat(channel: string, consenter: number): string {
    return this.of({ kind: 'orderer', seat: `${channel}/${consenter}` });
  }

  /** @param self the field in which the record describes its writer */
  ofWriter(record: TraceRecord, self?: PartialIdentity): string {
    const name = record['service.node.name'];
    const kind = record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer';
    return this.of({ kind, ...(name !== undefined && { name }), ...self });
  }

  kindOf(id: string): ParticipantKind {
    return this.#kinds.get(id) ?? 'peer';
  }
}
