import { sleep } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { isFabricNode } from '#trace/checkpoints/foundNodes.ts';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import type { Route } from '../deliver/targets.ts';
import type { FileLag } from '../metrics.ts';
import { earliestRead, type Source } from '../source.ts';
import { ContainerBlocks } from './blocks/containerBlocks.ts';
import {
  CONTAINER_KEY_PREFIX,
  type ContainerContext,
  type ContainerModules,
  type ContainerOptions,
  retryDelay,
} from './containerContext.ts';
import { containerKind } from './containerKind.ts';
import { containerRoute } from './containerRoutes.ts';
import { Failure } from './failure.ts';
import { FollowedContainer } from './followedContainer.ts';
import { Machine } from './machine.ts';
import type { Container, Platform } from './platform.ts';
import { recogniseNodes } from './recogniseNodes.ts';
import { mentionsFabric, servedPeer } from './services.ts';
import { ContainerSignals } from './signals/containerSignals.ts';
import { TEXTS } from './texts.ts';

/** Finds the containers of a Fabric network on a platform, and reads their logs and blocks. */
export class ContainerSource implements Source {
  readonly carries = 'blocks';
  readonly #kind: Platform['kind'];
  readonly #open: () => Promise<Platform>;
  readonly #options: ContainerOptions;
  readonly #modules: ContainerModules;
  readonly #failure: Failure;
  readonly #followed = new Map<string, FollowedContainer>();
  readonly #leaving = new Map<FollowedContainer, Promise<unknown>>();
  readonly #machines = new Map<Container['machine'], Machine>();
  pendingRoutes = 0;
  readonly #routes = new WeakMap<object, { basis?: string; route?: Route; channels?: readonly string[] }>();
  readonly #stop = new AbortController();
  #context: ContainerContext | undefined;
  #blocks: ContainerBlocks | undefined;
  #signals: ContainerSignals | undefined;
  #signalTimer: NodeJS.Timeout | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #isWatching = false;
  #isUpdating = false;
  #hasSearched = false;
  #lastRead: number | null = null;

  constructor(
    kind: Platform['kind'],
    open: () => Promise<Platform>,
    options: ContainerOptions,
    modules: ContainerModules,
  ) {
    this.#kind = kind;
    this.#open = open;
    this.#options = options;
    this.#modules = modules;
    this.#failure = new Failure(modules);
  }

  async start(): Promise<void> {
    // Connect now so that `scope` is known. If this fails, the watch retries and reports the failure.
    await this.#connect().catch(() => undefined);
    this.#running = this.#watch();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    // Closing ends requests for files that hang.
    await Promise.all([this.#stopReaders(), this.#context?.platform.close(), this.#running]);
    // Stop the readers again, because the last update may have started more.
    await this.#stopReaders();
  }

  async #stopReaders(): Promise<void> {
    clearTimeout(this.#signalTimer);
    this.#signals?.stop();
    this.#machines.forEach((machine) => machine.stop());
    const logs = [...this.#all, ...this.#leaving.keys()].map((one) => one.stop());
    await Promise.all([...logs, ...this.#leaving.values(), this.#blocks?.stop()]);
  }

  readAll(): void {
    this.#blocks?.readAll();
  }

  get hasOldBlocks(): boolean {
    return this.#blocks?.hasOldBlocks ?? this.#failure.count === 0;
  }

  get hasBacklog(): boolean {
    return !this.caughtUp;
  }

  get hasLiveBlocks(): boolean {
    return this.#blocks?.hasLiveBlocks === true && !this.#isPartlyBlind;
  }

  get scope(): string {
    return this.#context?.platform.name ?? this.#kind;
  }

  get caughtUp(): boolean {
    if (!this.#isWatching) {
      return this.#failure.count > 0;
    }
    return !this.#isUpdating && this.#leaving.size === 0 && [...this.#all, this.#blocks].every((one) => one?.caughtUp);
  }

  /**
   * The time up to which logs have been read. It does not advance while the platform delivers no log at all, so that this is not mistaken
   * for silent nodes. If the platform delivers some logs, records mark the other nodes as unobserved.
   */
  get readUntil(): number | null | undefined {
    if (this.#isWatching && !this.#isUpdating && !this.#machines.values().some(({ isInDoubt }) => isInDoubt)) {
      this.#lastRead =
        earliestRead(this.#nodeLogs, this.#isPartlyBlind ? null : this.#modules.clock()) ?? this.#lastRead;
    }
    // A platform that has never been read must not hold back the other sources.
    const isUnused =
      this.#failure.count > 0 &&
      this.#blocks === undefined &&
      !this.#modules.checkpoints.keys().some((key) => key.startsWith(CONTAINER_KEY_PREFIX));
    return isUnused ? undefined : this.#lastRead;
  }

  /** Container platforms do not report how many bytes are left, so the lag is given only as a time. */
  lags(): Omit<FileLag, 'file'>[] {
    const now = this.#modules.clock();
    const startedAt = this.#context?.startedAt ?? now;
    return this.#nodeLogs
      .filter(({ failure, blindSince }) => failure.count === 0 && blindSince === null)
      .map(({ readUntil }) => ({
        bytes: 0,
        seconds: Math.max(0, now - this.#options.pollMs - Math.max(readUntil ?? 0, startedAt)) / 1000,
      }));
  }

  inventories(): Inventory[] | null {
    this.#hasSearched ||=
      (this.#blocks?.hasSearched === true && this.#all.every((one) => one.isIdentified)) || this.#failure.count > 0;
    if (!this.#hasSearched) {
      return null;
    }
    const name = this.scope;
    const isEmpty = this.#nodeLogs.length === 0;
    const problem = this.#failure.text ?? (isEmpty ? TEXTS[this.#kind]({ name }) : undefined);
    const withBlocks = this.#blocks?.describer() ?? ((_node, found) => found);
    // If a node has two containers, use the running container, or else the newer one.
    const nodes = this.#all
      .toSorted((a, b) => Number(a.isRunning) - Number(b.isRunning) || startOf(a) - startOf(b))
      .flatMap((one) => one.nodes.map((node) => withBlocks(node, one.found(node, this.#outageOf(one.container)))));
    const distinct = new Map(nodes.map((node) => [`${node.id} ${node.name}`, node]));
    return [
      {
        source: this.#kind,
        name,
        nodes: [...distinct.keys()].toSorted().map((key) => distinct.get(key)!),
        problems: [problem, ...(this.#context?.platform.problems ?? []), ...this.#all.map(({ log }) => log.gap)].filter(
          (text) => text !== undefined,
        ),
      },
    ];
  }

  routes(): Route[] {
    const withBlocks = this.#blocks?.describer();
    return this.#all.flatMap((host) =>
      host.nodes.filter(isFabricNode).flatMap((node) => {
        const known = getOrMake(this.#routes, node, () => ({}));
        // A route is renewed after a restart, and each minute for a changed wallet. A stopped container keeps its last route.
        const basis = `${startOf(host)} ${host.isIdentified} ${Math.floor(Date.now() / 60_000)}`;
        if (known.basis !== basis) {
          known.basis = basis;
          this.pendingRoutes++;
          containerRoute(host, node, this.#context!)
            .then((route) => (known.route = route))
            .finally(() => this.pendingRoutes--)
            .catch(() => {});
        }
        const { channels: read = [], isCut } =
          withBlocks?.(node, host.found(node, this.#outageOf(host.container))) ?? {};
        // While a peer is down, no channel is read from it.
        known.channels = read.length > 0 ? read : (known.channels ?? []);
        const { route, channels } = known;
        return route ? Object.assign(route, { isCut }, route.client && { client: { ...route.client, channels } }) : [];
      }),
    );
  }

  /** Without the watch, an address may belong to a replaced container. Inside a cluster, the route to a pod does not need its kubelet. */
  #outageOf({ machine }: Container) {
    const { problem, isInDoubt } = this.#machines.get(machine) ?? {};
    const isDirect = machine !== undefined && this.#context?.platform.forwardsPorts !== true;
    return {
      log: isInDoubt === true ? undefined : problem,
      ports: this.#failure.text ?? (isDirect ? undefined : problem),
    };
  }

  get #isPartlyBlind(): boolean {
    return this.#nodeLogs.some(({ blindSince }) => blindSince !== null);
  }

  get #all(): FollowedContainer[] {
    return [...this.#followed.values()];
  }

  get #nodeLogs() {
    return this.#all.filter((one) => one.hasFabricNodes).map(({ log }) => log);
  }

  async #connect(): Promise<ContainerContext> {
    this.#context ??= {
      ...this.#modules,
      options: this.#options,
      startedAt: this.#modules.clock(),
      platform: await this.#open(),
    };
    return this.#context;
  }

  async #watch(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        const context = await this.#connect();
        for await (const containers of context.platform.watch(signal)) {
          this.#isUpdating = true;
          await this.#update(containers, context);
          this.#isUpdating = false;
          this.#isWatching = true;
          this.#failure.clear();
        }
      } catch (error) {
        if (!signal.aborted) {
          this.#failure.note(error);
        }
      }
      this.#isWatching = false;
      await sleep(retryDelay(this.#failure.count, this.#options), signal);
    }
  }

  async #update(containers: readonly Container[], context: ContainerContext): Promise<void> {
    const ids = new Set(containers.map(({ id }) => id));
    for (const [id, one] of this.#followed) {
      if (!ids.has(id)) {
        this.#followed.delete(id);
        this.#leaving.set(
          one,
          one.remove().finally(() => this.#leaving.delete(one)),
        );
      }
    }
    const fresh = containers.flatMap((container) => {
      // Wait for a container's first start, because its files may not be in place before that.
      const kind = this.#followed.has(container.id) || container.run === null ? null : containerKind(container);
      return kind === null ? [] : { container, kind };
    });
    const recognised = await Promise.all(
      fresh.map(async ({ container, kind }) => ({
        container,
        kind,
        nodes: await recogniseNodes(context.platform, container, kind),
      })),
    );
    // Abort if the source has stopped, because settings that were only partly read would give wrong names.
    this.#stop.signal.throwIfAborted();
    // Handle nodes first, because services are identified through their peers.
    for (const { container, nodes } of recognised.filter((one) => one.nodes.some(isFabricNode))) {
      this.#followed.set(container.id, new FollowedContainer(container, nodes, context));
    }
    const all = this.#all.flatMap(({ nodes }) => nodes);
    this.#all.forEach(({ writers }) => writers.compareNames(all));
    const peers = this.#all.flatMap((one) => one.peers);
    for (const one of this.#all.filter(({ hasFabricNodes }) => !hasFabricNodes)) {
      one.served = servedPeer(one.container, one.nodes[0]!.kind, peers) ?? one.served;
    }
    for (const { container, kind, nodes } of recognised.filter((one) => !one.nodes.some(isFabricNode))) {
      const served = servedPeer(container, kind, peers);
      if (kind !== 'couchdb' || served !== undefined || mentionsFabric(container)) {
        this.#followed.set(container.id, new FollowedContainer(container, nodes, context, served));
      }
    }
    const added = new Set(fresh.map(({ container }) => container));
    await Promise.all(
      containers.flatMap((one) => this.#followed.get(one.id)?.update(one, !this.#isWatching && !added.has(one)) ?? []),
    );
    (this.#blocks ??= new ContainerBlocks(context)).setPeers(peers);
    const signals = (this.#signals ??= new ContainerSignals(context.platform, context));
    this.#updateMachines(context, () => this.#signal(signals));
    this.#signal(signals);
  }

  #updateMachines(context: ContainerContext, onPing: () => void): void {
    const running = this.#all.toSorted((a, b) => Number(a.isRunning) - Number(b.isRunning));
    const containers = new Map(running.map(({ container }) => [container.machine, container]));
    for (const [name, machine] of this.#machines) {
      if (!containers.has(name)) {
        machine.stop();
        this.#machines.delete(name);
      }
    }
    for (const [name, container] of containers) {
      getOrMake(this.#machines, name, () => new Machine(container, context, onPing)).container = container;
    }
  }

  #signal(signals: ContainerSignals): void {
    this.#all.forEach(({ log, container }) =>
      log.noteMachine(this.#machines.get(container.machine)?.awaySince ?? null),
    );
    const identified = this.#all.filter((one) => (one.served?.host ?? one).isIdentified);
    signals.update(
      identified.flatMap(({ container, nodes, writers, served, log }) =>
        nodes.map((node) => ({
          container,
          id: writers.identityOf(node).id,
          kind: node.kind,
          blindSince: isFabricNode(node) ? log.blindSince : null,
          peer: served?.host.writers.identityOf(served.node).id,
        })),
      ),
    );
    clearTimeout(this.#signalTimer);
    if (identified.length < this.#followed.size) {
      this.#signalTimer = setTimeout(() => this.#signal(signals), this.#options.pollMs);
    }
  }
}

const startOf = ({ container }: FollowedContainer): number => container.run?.startedAt ?? 0;
