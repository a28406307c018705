import { z } from 'zod';
import { isFabricNode } from '#trace/checkpoints/foundNodes.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import { identityId } from '#trace/record/identity.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { identityRecord } from '../nodesFile.ts';
import { contentId } from '../pipeline/recordId.ts';
import type { ContainerNode } from './containerNode.ts';

/** Maps each node's name from its settings to the identity that it uses in its log. */
export const Writers = z.array(
  z.tuple([z.string(), z.object({ name: z.string(), msp: z.string().optional(), fingerprint: z.string().optional() })]),
);
type Writers = z.infer<typeof Writers>;

/**
 * Combines the facts about a node from its container and from its log. Settings may be unreadable or changed by a script, so the log takes
 * precedence. A rotated log lacks the start of the node, so the settings supply what is missing.
 */
export class LogWriters {
  readonly #nodes: readonly ContainerNode[];
  readonly #writers: Map<string, Writers[number][1]>;
  /** Nodes whose common name is or was shared with another node. */
  readonly #sharing = new Set<ContainerNode>();

  constructor(nodes: readonly ContainerNode[], writers: Writers = []) {
    this.#nodes = nodes;
    this.#writers = new Map(writers);
  }

  snapshot(): Writers {
    return [...this.#writers];
  }

  /** Finds the nodes that share a common name. Nodes enrolled under one ID do, as in the manual of bevel-operator-fabric. */
  compareNames(all: readonly ContainerNode[]): void {
    for (const node of this.#nodes) {
      if (
        all.some(
          ({ msp, name, commonName }) => msp === node.msp && name !== node.name && commonName === node.commonName,
        )
      ) {
        this.#sharing.add(node);
      }
    }
  }

  identityOf(node: ContainerNode): Pick<FoundNode, 'id' | 'name' | 'msp' | 'kind'> {
    const { name = node.name, msp = node.msp } = this.#writers.get(node.name) ?? {};
    const label = this.#sharing.has(node) ? name : (node.commonName ?? name);
    return { id: msp === null ? name : identityId(msp, label), name, msp, kind: node.kind };
  }

  /** Returns a record that adds the container's facts about the log's writer, if they are new. */
  note(record: TraceRecord): StoredRecord | undefined {
    const name = record['service.node.name'];
    const node =
      this.#nodes.length === 1 ? this.#nodes[0] : this.#nodes.find((one) => one.name === name?.split('@')[0]);
    if (name === undefined || node === undefined || !isFabricNode(node)) {
      return undefined;
    }
    const { sender, seq } = record.ftl;
    const known = this.#writers.get(node.name);
    const msp = known?.msp ?? (sender?.name === name ? sender.msp : undefined);
    const { kind, address, commonName, fingerprint } = node;
    if (known?.name === name && known.msp === msp && known.fingerprint === fingerprint) {
      return undefined;
    }
    this.#writers.set(node.name, { name, msp, fingerprint });
    const { msp: mspId } = this.identityOf(node);
    // FTL's own nodes, whose records have a `seq`, need no identity record, because they write their whole identity themselves.
    if (mspId === null || seq !== undefined) {
      return undefined;
    }
    const identity = identityRecord(
      {
        kind,
        name,
        msp: mspId,
        ...(commonName !== undefined && { id: identityId(mspId, commonName), fingerprint }),
        ...(address !== undefined && { address }),
      },
      record['@timestamp'],
    );
    // The ID covers the whole record with its time, because a recreated network has the same names but needs a new record.
    return { ...identity, id: contentId(name, JSON.stringify(identity.record)) };
  }
}
