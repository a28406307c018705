import { hostname } from 'node:os';
import { isLoopback } from '#base/address.ts';
import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { FoundNode, Inventory } from '#trace/checkpoints/inventory.ts';
import {
  CUT_NOTICE_MS,
  INVENTORY_PREFIX,
  readInventories,
  type SavedInventory,
} from '#trace/checkpoints/savedInventories.ts';
import { withTracedIds } from '#trace/checkpoints/tracedIds.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { processExists } from '../processExists.ts';
import { firstContact, targetOfFound } from './firstContact.ts';
import type { NodeClient } from './nodeClient.ts';
import { MAX_TARGETS, type NodeTarget } from './nodeTarget.ts';

const TEXTS = defineTexts('discoveredTargets', {
  otherHost: [
    'Only the collector’s machine reaches the operations service of {node}. Run the server there, or pass another address with --operations.',
    '只有采集器所在的机器能访问 {node} 的运维服务。请在该机器上运行服务器，或通过 --operations 传入其他地址。',
  ],
});

const READ_MS = 1000;
const RETRY_MS = 3000;
/** How long a removed target is kept. It is shorter than the time after which a failed scrape becomes an alert. */
const LINGER_MS = 30_000;

interface Candidate {
  readonly target: NodeTarget;
  isReached: boolean;
  lack: Text | null;
  retryAt: number;
}

interface DiscoveredModules {
  readonly store: Pick<TraceStore, 'checkpoints' | 'network'>;
  readonly client: Pick<NodeClient, 'health' | 'version'>;
  readonly now?: () => number;
}

/**
 * The operations services that the collectors have discovered. An address becomes a target with its first response, because until then
 * its silence says nothing about the node.
 */
export class DiscoveredTargets {
  readonly #modules: DiscoveredModules;
  readonly #now: () => number;
  readonly #stop = new AbortController();
  readonly #recent = new Map<string, { readonly target: NodeTarget; readonly at: number }>();
  #saved: readonly SavedInventory[] = [];
  #candidates = new Map<string, Candidate>();
  /** The collector processes that were seen running on this machine. A process in another container is never seen. */
  #seenPids = new Set<number>();
  #isReading = false;
  #timer: Timer | undefined;

  constructor(modules: DiscoveredModules) {
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
  }

  start(): void {
    this.#timer ??= onTicks(READ_MS, () => void this.refresh());
  }

  close(): void {
    this.#timer?.cancel();
    this.#stop.abort();
  }

  /** Returns the targets, except nodes to which FTL's own route is broken. */
  targets(): NodeTarget[] {
    return this.#reached().filter(({ route }) => route?.problem === undefined);
  }

  #reached(): NodeTarget[] {
    return [...this.#candidates.values()].filter(({ isReached }) => isReached).map(({ target }) => target);
  }

  /** Includes unreachable and recently removed targets, so that their samples survive an outage or a collector's thread change. */
  recentTargets(): NodeTarget[] {
    return [...this.#recent.values()].map(({ target }) => target);
  }

  /** Returns the inventories of the running collectors. A node whose address has never responded is marked with that problem. */
  inventories(): Inventory[] {
    const withLack = (node: FoundNode): FoundNode => {
      const lack = this.#candidates.get(node.id)?.lack ?? null;
      return lack === null ? node : { ...node, lacks: { metrics: lack, ...node.lacks } };
    };
    return this.#saved.map(({ source, name, nodes, problems }) => ({
      source,
      name,
      nodes: nodes.map(withLack),
      problems,
    }));
  }

  /** Reads the inventories, and tries the addresses that have not responded yet. Never rejects. */
  async refresh(): Promise<void> {
    if (this.#isReading) {
      return;
    }
    this.#isReading = true;
    try {
      const { store } = this.#modules;
      const saved = readInventories(await store.checkpoints(INVENTORY_PREFIX), this.#now());
      this.#saved = await withTracedIds(this.#withoutKilled(saved), store);
    } catch {
      // The error is ignored, because the health check reports store failures. The nodes stay monitored.
      return;
    } finally {
      this.#isReading = false;
    }
    this.#updateCandidates();
    // Also contact nodes with a broken route, because only a new connection shows that a tunnel works again.
    const due = [...this.#candidates.values()].filter(
      ({ target, isReached, retryAt }) => retryAt <= this.#now() && (!isReached || target.route?.problem !== undefined),
    );
    await Promise.all(due.map((candidate) => this.#contact(candidate)));
    this.#updateRecent();
  }

  /** Drops the inventories of killed collectors, because their forwarded ports are closed and would look like dead nodes. */
  #withoutKilled(all: readonly SavedInventory[]): SavedInventory[] {
    const local = all.filter(({ collector }) => collector.host === hostname());
    const pids = local.map(({ collector }) => collector.pid);
    const running = new Set(pids.filter(processExists));
    const killed = this.#seenPids.intersection(new Set(pids)).difference(running);
    this.#seenPids = running.union(killed);
    return all.filter((one) => !(local.includes(one) && killed.has(one.collector.pid)));
  }

  #updateCandidates(): void {
    const candidates = new Map<string, Candidate>();
    for (const { nodes, collector, savedAt } of this.#saved) {
      for (const node of nodes) {
        const candidate = candidates.has(node.id) ? null : this.#candidateOf(node, collector.host);
        if (candidate !== null && candidates.size < MAX_TARGETS) {
          candidates.set(node.id, candidate);
          this.#updateRoute(candidate.target, node, savedAt);
        }
      }
    }
    this.#candidates = candidates;
  }

  #updateRoute({ route }: NodeTarget, { isCut, lacks, container }: FoundNode, savedAt: number): void {
    if (route !== undefined) {
      route.problem = isCut && lacks.metrics;
      route.brokenAt = isCut ? this.#now() : route.brokenAt;
      route.intactUntil = container?.isRunning === true ? savedAt - CUT_NOTICE_MS : Infinity;
    }
  }

  #candidateOf(node: FoundNode, collectorHost: string): Candidate | null {
    const known = this.#candidates.get(node.id);
    // A stopped container has no address. Its last address is kept, so that the probes record the outage.
    if (node.container?.isRunning === false) {
      return known?.isReached === true ? known : null;
    }
    const target = targetOfFound(node);
    if (target === null) {
      return null;
    }
    if (collectorHost !== hostname() && isLoopback(target.url.hostname)) {
      return { target, isReached: false, lack: TEXTS.otherHost({ node: node.name }), retryAt: Infinity };
    }
    const route = node.container && { route: { problem: undefined, brokenAt: 0, intactUntil: 0 } };
    return known?.target.url.href === target.url.href
      ? known
      : { target: { ...target, ...route }, isReached: false, lack: null, retryAt: 0 };
  }

  async #contact(candidate: Candidate): Promise<void> {
    candidate.retryAt = Infinity;
    const lack = await firstContact(candidate.target, this.#modules.client, this.#stop.signal);
    const isReached = candidate.isReached || lack === null;
    Object.assign(candidate, { isReached, lack: isReached ? null : lack, retryAt: this.#now() + RETRY_MS });
  }

  #updateRecent(): void {
    const now = this.#now();
    for (const target of this.#reached()) {
      this.#recent.set(target.id, { target, at: now });
    }
    for (const [id, { at }] of this.#recent) {
      if (now - at >= LINGER_MS) {
        this.#recent.delete(id);
      }
    }
  }
}
