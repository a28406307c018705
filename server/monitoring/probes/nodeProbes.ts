import type { Logger } from 'pino';
import { sleep, type Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { type NodeRef, nodeRefsOf } from '../metricsSource.ts';
import { MonitoringError, StarvedError } from '../monitoringError.ts';
import type { NodeClient } from '../nodes/nodeClient.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import type { PrometheusClient } from '../prometheus/prometheusClient.ts';
import { probeRecord, ProbeRecords } from './probeRecords.ts';
import { ProbedReleases } from './probedReleases.ts';
import { lastScrapes, scrapedReleases } from './prometheusProbes.ts';
import { silenceOf } from './silence.ts';
import { sameSpec } from '../logSpecs/logSpecText.ts';

export interface ProbeOptions {
  /** Milliseconds between two probes of a node. */
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

const PROBES: ProbeOptions = { intervalMs: 2000, timeoutMs: 3000 };
/** Rounds after which the store's nodes are read again, to find them in Prometheus. */
const NODES_ROUNDS = 15;
const LOG_SPEC_ROUNDS = 5;
const RELEASE_ROUNDS = 15;
/** The share of the interval for which a probe waits whether another request of the same tick, such as a scrape, gets a response. */
const OTHERS_SHARE = 0.05;

interface ProbeModules {
  readonly store: Pick<TraceStore, 'append' | 'nodes' | 'network'>;
  readonly logger: Logger;
  readonly targets: () => readonly NodeTarget[];
  readonly client: NodeClient;
  readonly prometheus: PrometheusClient | null;
  /** False while FTL itself starts or stops the network. */
  readonly isRunning?: (() => boolean) | undefined;
}

/**
 * Finds out whether the nodes respond and can use their state databases. It probes their operations services, and asks Prometheus about nodes
 * that FTL cannot reach itself.
 */
export class NodeProbes {
  readonly #options: ProbeOptions;
  readonly #modules: ProbeModules;
  readonly #records: ProbeRecords;
  readonly #releases: ProbedReleases;
  readonly #stop = new AbortController();
  /** The running probes, by node and check. A node that hangs does not delay other probes. */
  readonly #running = new Map<string, Promise<void>>();
  /** IDs of the nodes that have responded to FTL itself. */
  readonly #reached = new Set<string>();
  /** IDs of the nodes whose last probe succeeded. */
  readonly #responding = new Set<string>();
  readonly #logSpecs = new Map<string, string>();
  #stored: readonly NodeRef[] = [];
  /** Null until Prometheus was asked. */
  #inPrometheus: readonly NodeRef[] | null = null;
  #rounds = 0;
  #timer: Timer | undefined;

  constructor(options: Partial<ProbeOptions>, modules: ProbeModules) {
    this.#options = { ...PROBES, ...options };
    this.#modules = modules;
    this.#releases = new ProbedReleases(modules.store);
    this.#records = new ProbeRecords({
      ...modules,
      nodes: () => [...modules.targets(), ...(this.#inPrometheus ?? [])],
    });
  }

  start(): void {
    this.#timer ??= onTicks(this.#options.intervalMs, () => this.#round());
  }

  async close(): Promise<void> {
    this.#timer?.cancel();
    this.#stop.abort();
    // A request to Prometheus cannot be cancelled, so do not wait for it. It writes nothing after this point.
    this.#running.delete('prometheus');
    await Promise.all(this.#running.values());
  }

  #round(): void {
    const { targets, prometheus } = this.#modules;
    // The first rounds are skipped, because the node's log may be about to give its release.
    const isReleaseDue = this.#rounds % RELEASE_ROUNDS === LOG_SPEC_ROUNDS;
    for (const target of targets()) {
      this.#once(`response ${target.id}`, () => this.#probeResponse(target));
      if (target.kind === 'peer' && this.#rounds % 2 === 0) {
        this.#once(`health ${target.id}`, () => this.#probeHealth(target));
      }
      if (this.#reached.has(target.id) && this.#rounds % LOG_SPEC_ROUNDS === 0) {
        this.#once(`logspec ${target.id}`, () => this.#probeLogSpec(target));
      }
      if (this.#responding.has(target.id) && isReleaseDue) {
        this.#once(`release ${target.id}`, () => this.#probeRelease(target));
      }
    }
    if (prometheus !== null) {
      this.#once('prometheus', () => this.#askPrometheus(prometheus, isReleaseDue));
    }
    this.#rounds++;
  }

  #once(key: string, probe: () => Promise<void>): void {
    if (!this.#running.has(key)) {
      // The error is ignored, because a failed request proves nothing, and the node and alert pages show it.
      const running = probe().catch(() => {});
      this.#running.set(
        key,
        running.finally(() => this.#running.delete(key)),
      );
    }
  }

  async #probeResponse(target: NodeTarget): Promise<void> {
    const at = Date.now();
    try {
      await this.#awaitResponse(target);
    } catch (error) {
      this.#responding.delete(target.id);
      const isReached = this.#reached.has(target.id);
      const silence = silenceOf(target, failureOf(error), isReached);
      const isLeftToPrometheus = !isReached && this.#inPrometheus?.some(({ id }) => id === target.id) === true;
      const isStarved = error instanceof StarvedError;
      if (silence !== null && !isLeftToPrometheus && !isStarved && !this.#stop.signal.aborted) {
        await this.#records.add({ node: target, event: 'not_answering', at, error: silence });
      }
      return;
    }
    this.#reached.add(target.id);
    this.#responding.add(target.id);
    await this.#records.add({ node: target, event: 'not_answering', at, error: null });
  }

  /**
   * Any response proves that the node responds, so a ping is often needless. After a miss there is no wait, because the next miss is recorded.
   * @throws MonitoringError
   */
  async #awaitResponse(target: NodeTarget): Promise<void> {
    const { client } = this.#modules;
    const { intervalMs, timeoutMs } = this.#options;
    const began = performance.now();
    const waitMs = this.#responding.has(target.id) ? intervalMs * OTHERS_SHARE : 0;
    if (waitMs > 0) {
      await sleep(waitMs, this.#stop.signal);
    }
    if (!client.hasRespondedSince(target, began)) {
      await client.ping(target, timeoutMs - waitMs, this.#stop.signal);
    }
  }

  async #probeHealth(target: NodeTarget): Promise<void> {
    const at = Date.now();
    const failed = await this.#modules.client.health(target, this.#stop.signal);
    const database = failed.find(({ component }) => component === 'couchdb');
    // Record nothing if an unhealthy node gives no reason, because its state database may or may not be the cause.
    if (!failed.some(({ component }) => component === 'healthz')) {
      await this.#records.add({
        node: target,
        event: 'state_database_unreachable',
        at,
        error: database?.reason ?? null,
      });
    }
  }

  /** Go's nodes do not log a change of their log levels, so only two different responses prove it. */
  async #probeLogSpec(target: NodeTarget): Promise<void> {
    const { client, store } = this.#modules;
    const value = await client.logSpec(target, this.#stop.signal);
    const trait = { name: 'logging', of: this.#logSpecs.get(target.id) ?? value, value };
    if (!sameSpec(trait.of, value)) {
      await store.append([probeRecord(target, Date.now(), { point: 'node.identity', trait })]);
    }
    this.#logSpecs.set(target.id, value);
  }

  async #probeRelease(target: NodeTarget): Promise<void> {
    await this.#releases.add(target, await this.#modules.client.version(target, this.#stop.signal), Date.now());
  }

  async #askPrometheus(prometheus: PrometheusClient, isReleaseDue: boolean): Promise<void> {
    const { store, targets } = this.#modules;
    if (this.#stored.length === 0 || this.#rounds % NODES_ROUNDS === 0) {
      this.#stored = nodeRefsOf(await store.nodes());
    }
    const at = Date.now();
    const scrapes = await lastScrapes(prometheus, [...this.#stored, ...targets()]);
    this.#inPrometheus = scrapes.map(({ node }) => node);
    for (const { node, failure } of scrapes) {
      const error = failure === null ? null : silenceOf(node, failure, this.#records.hasAnswered(node));
      if ((failure === null || error !== null) && !this.#reached.has(node.id) && !this.#stop.signal.aborted) {
        await this.#records.add({ node, event: 'not_answering', at, error });
      }
    }
    // A node that FTL reaches is asked itself, because Prometheus may still have the release from before a restart.
    const others = scrapes.flatMap(({ node, failure }) =>
      failure === null && !this.#reached.has(node.id) ? node : [],
    );
    for (const { node, release } of isReleaseDue ? await scrapedReleases(prometheus, others) : []) {
      if (!this.#stop.signal.aborted) {
        await this.#releases.add(node, release, at);
      }
    }
  }
}

function failureOf(error: unknown): string {
  if (!(error instanceof MonitoringError)) {
    return '';
  }
  return error.code === 'timeout' ? 'timeout' : String((error.cause as { readonly code?: unknown } | undefined)?.code);
}
