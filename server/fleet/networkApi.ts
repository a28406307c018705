import { LRUCache } from 'lru-cache';
import type { LimitFunction } from 'p-limit';
import type { Registry } from 'prom-client';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { keepIndexesCurrent } from '#store/ledgerIndex/upkeep.ts';
import type { TraceStore, UserStore } from '#store/traceStore.ts';
import { ContentsAccess } from '../contents/contentsAccess.ts';
import type { ApiContext, ServerContext } from '../context.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { isBound, type Visibility } from '#trace/visibility.ts';
import { createBacklogMetrics } from '../health/backlogMetrics.ts';
import { Journal } from '../journal/journal.ts';
import { LiveFeed } from '../live/liveFeed.ts';
import { looksAt } from '../live/looks.ts';
import { lookAtStore } from '../live/storeState.ts';
import { StoreChanges } from '../live/storeChanges.ts';
import type { ReadSource } from '../longReads/messages.ts';
import type { ServerMetrics } from '../http/metrics.ts';
import { Monitoring } from '../monitoring/monitoring.ts';
import { MAX_VISIBILITIES, visibilityKey } from '../visibility/visibilityKey.ts';
import { visibleDecisions } from '../visibility/visibleDecisions.ts';
import { visibleMonitoring } from '../visibility/visibleMonitoring.ts';
import { LIVE } from '../live/options.ts';
import type { NetworkServerOptions, ServerModules } from '../options.ts';
import { OwnRules } from '../rules/ownRules.ts';
import { RULE_READER } from '../rules/questions/questionWatch.ts';
import { Silencer } from '../silences/silencer.ts';
import { TraceMetrics } from '../traceMetrics/traceMetrics.ts';
import { FigureCache } from './figureCache.ts';
import { type RangeName, readFigures } from './figures.ts';
import { createProbeMetrics } from '../health/probeMetrics.ts';
import { createVerificationMetrics } from '../health/verificationMetrics.ts';

/** Rules are evaluated in turn, so a ledger that is still being read must not hold up the others. */
const RULE_LEDGER_WAIT_MS = 1000;

/** One network as a user may see it through the API. */
export interface SeenNetwork {
  readonly context: ApiContext;
  readonly figures: Pick<FigureCache, 'get'>;
  /** They are not part of the context, because handlers may reach them only through `ContentsAccess`. */
  readonly ledgers: LedgerIndexes;
  /** Null if worker threads cannot open the store. */
  readonly readSource: ReadSource | null;
}

/** The parts of one network that the API needs: its store, live streams, metrics and monitoring. */
export class NetworkApi implements SeenNetwork {
  readonly context: ApiContext;
  readonly figures: FigureCache;
  readonly ledgers: LedgerIndexes;
  readonly readSource: ReadSource | null;
  /** The metrics of the collector of the same network; undefined if there is none in this process. */
  readonly collectorRegistry: Registry | undefined;
  readonly #store: TraceStore;
  readonly #changes: StoreChanges;
  readonly #feed: LiveFeed;
  readonly #monitoring: Monitoring;
  readonly #turns: LimitFunction;
  readonly #seen = new LRUCache<string, { readonly store: VisibleStore; readonly figures: FigureCache }>({
    max: MAX_VISIBILITIES,
  });
  readonly #traceMetrics: TraceMetrics | null;
  #stopIndexing: (() => void) | undefined;

  /** @param metrics with the registry for this network's metrics */
  constructor(
    options: NetworkServerOptions,
    { store, logger }: ServerModules,
    {
      server,
      metrics,
      turns,
    }: { readonly server: ServerContext; readonly metrics: ServerMetrics; readonly turns: LimitFunction },
  ) {
    const live = { ...LIVE, ...options.live };
    const { limits } = server;
    const { registry } = metrics;
    const { round } = options;
    createBacklogMetrics(registry, store);
    createProbeMetrics(registry, store);
    createVerificationMetrics(registry, store);
    const changes = new StoreChanges(store, live.batch, round);
    const { traceMetrics: how = {} } = options;
    const traceMetrics = how === 'off' ? null : new TraceMetrics(how, { store, changes, logger, registry });
    const journal = new Journal(store);
    const storeFor = (scope: Visibility) => (isBound(scope) ? this.seenBy(scope).context.store : store);
    const openLedger = (reader: UserStore, channel: string) =>
      this.ledgers.open(reader, channel, { waitMs: RULE_LEDGER_WAIT_MS });
    const contents = new ContentsAccess(RULE_READER, null, () => this.ledgers);
    const rules = new OwnRules(options.rules ?? [], { store, journal, storeFor, openLedger, contents, logger });
    const monitoring = new Monitoring(options.monitoring ?? {}, {
      logger,
      registry,
      store,
      collectorRegistry: options.metricsRegistry,
      storeFailure: options.storeFailure,
      round,
      ruleAlerts: () => rules.alertsToSend(),
      silencer: new Silencer(journal),
      isRunning: () => (server.options.demonstration?.phase() ?? 'running') === 'running',
    });
    const networkWarnings = () => [...(options.networkWarnings?.() ?? []), ...monitoring.warnings()];
    const all = { ...server.options, ...options, networkWarnings };
    const looks = looksAt({ store, journal, rules, logger, monitoring, options: all, limits });
    const storeState = lookAtStore(store, limits.healthMs);
    const feed = new LiveFeed(live, { store, changes, looks, storeState, round, logger, metrics });
    this.context = { ...server, store, round, journal, rules, logger, feed, metrics, monitoring, options: all };
    this.#store = store;
    this.#feed = feed;
    this.#monitoring = monitoring;
    this.#turns = turns;
    this.figures = new FigureCache((range) => readFigures(this.context, range), this.#turns, logger);
    this.ledgers = new LedgerIndexes(options.ledgers ?? {});
    // A worker does the jobs of its indexes itself.
    const ledgers = { ...options.ledgers, thread: undefined };
    this.readSource = options.storeFile === undefined ? null : { file: options.storeFile, ledgers };
    this.collectorRegistry = options.metricsRegistry;
    this.#changes = changes;
    this.#traceMetrics = traceMetrics;
  }

  /** The network for users with this visibility. Everything that it contains is limited to it. */
  seenBy(visibility: Visibility): SeenNetwork {
    const key = visibilityKey(visibility);
    const { store, figures } = this.#seen.get(key) ?? this.#seeAs(visibility);
    this.#seen.set(key, { store, figures });
    return { context: this.#contextWith(store), figures, ledgers: this.ledgers, readSource: this.readSource };
  }

  #seeAs(visibility: Visibility) {
    const store = new VisibleStore(this.#store, visibility, visibleDecisions(visibility));
    const read = (range: RangeName) => readFigures(this.#contextWith(store), range);
    return { store, figures: new FigureCache(read, this.#turns, this.context.logger) };
  }

  /** Each request gets a new `Journal`, because new transactions can make further decisions visible to the user. */
  #contextWith(store: VisibleStore): ApiContext {
    return {
      ...this.context,
      store,
      journal: new Journal(store),
      feed: { join: (response, request) => this.#feed.join(response, { ...request, visible: store }) },
      monitoring: visibleMonitoring(this.#monitoring, store),
    };
  }

  start(): void {
    this.#traceMetrics?.start();
    this.#monitoring.start();
    this.#stopIndexing ??= keepIndexesCurrent(
      this.#store,
      this.ledgers,
      (err) => this.context.logger.warn({ err }, 'failed to update the ledger index, retrying later'),
      (skipped) =>
        this.context.logger.warn(skipped, 'skipped values in the ledger index, answers that depend on them say so'),
    );
  }

  /** Ends the live streams. */
  closeFeed(): void {
    this.#feed.close();
  }

  async close(): Promise<void> {
    // The round ends at its next step. It is not awaited, because a request to the store may hang.
    this.#stopIndexing?.();
    this.ledgers.close();
    // In parallel, because restoring the log specification of a node that hangs takes until its timeout.
    await Promise.all([this.#changes.close(), this.#traceMetrics?.close(), this.#monitoring.close()]);
  }
}
