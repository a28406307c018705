import type { TraceStore } from '#store/traceStore.ts';
import type { Network } from '#trace/topology/network.ts';
import type { NodeRef } from '../metricsSource.ts';
import { probeRecord } from './probeRecords.ts';

const RELEASE = /^[\w .()+-]{1,64}$/;

/** Records the release that a node reports at `/version` or in `fabric_version`, unless the store has it from the node's start. */
export class ProbedReleases {
  readonly #store: Pick<TraceStore, 'append' | 'network'>;
  /** By node ID: the release that the store is known to have. */
  readonly #stored = new Map<string, string>();

  constructor(store: Pick<TraceStore, 'append' | 'network'>) {
    this.#store = store;
  }

  async add(node: NodeRef, release: string, at: number): Promise<void> {
    if (this.#stored.get(node.id) === release || !RELEASE.test(release)) {
      return;
    }
    const network = await this.#store.network();
    const { id } = network.resolve({ id: node.id, kind: node.kind });
    // A record about an unknown node would add it, perhaps under another name than its log will give it.
    if (!network.nodes.some((one) => one.id === id)) {
      return;
    }
    if (lastRelease(network, id) !== release) {
      await this.#store.append([probeRecord({ ...node, id }, at, { point: 'node.identity', node_version: release })]);
    }
    this.#stored.set(node.id, release);
  }
}

function lastRelease(network: Network, id: string): string | undefined {
  return network.facts.findLast(
    ({ record: { ftl } }) => ftl.node_version !== undefined && ftl.sender && network.resolve(ftl.sender).id === id,
  )?.record.ftl.node_version;
}
