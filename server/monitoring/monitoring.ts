import { getCACertificates } from 'node:tls';
import type { Registry } from 'prom-client';
import type { Rounds } from '#base/round.ts';
import type { Logger } from 'pino';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { RequestContext } from '../http/operation.ts';
import type { AlertSource } from './alerts/alerts.ts';
import { alertmanagerAlerts, prometheusAlerts } from './alerts/alertSources.ts';
import { BuiltInAlerts } from './alerts/builtInAlerts.ts';
import { ExpiryWatch, readExpiriesToSend } from './alerts/expiryWatch.ts';
import { createIncidentGauge } from './alerts/incidentMetric.ts';
import type { ReportWithLag } from './alerts/notificationDelay.ts';
import { readReport } from './alerts/readReport.ts';
import type { RuleAlerts } from './alerts/ruleAlerts.ts';
import type { ClientTls } from './nodes/ask.ts';
import { DiscoveredTargets } from './nodes/discoveredTargets.ts';
import { type LoggedTargetOptions, LoggedTargets } from './nodes/loggedTargets.ts';
import type { Warning } from '../http/warnings.ts';
import { withContainerPanels } from './containerPanels.ts';
import type { Heights } from './heights.ts';
import { LogSpecFolder, InMemoryLogSpecs } from './logSpecs/savedLogSpecs.ts';
import { LogSpecs } from './logSpecs/logSpecs.ts';
import { SharedLogSpecs } from './logSpecs/sharedLogSpecs.ts';
import { MetricRecorder } from './metricRecorder.ts';
import type { MetricsSource } from './metricsSource.ts';
import { NodeClient } from './nodes/nodeClient.ts';
import { NodeStates } from './nodes/nodeStates.ts';
import { uniqueTargets, type NodeTarget } from './nodes/nodeTarget.ts';
import { type OwnAlertOptions, OwnAlerts } from './alerts/ownAlerts.ts';
import { NodeProbes, type ProbeOptions } from './probes/nodeProbes.ts';
import { PrometheusClient } from './prometheus/prometheusClient.ts';
import { PrometheusSource } from './prometheus/prometheusSource.ts';
import { AlertPush, type AlertPushOptions, type Succession } from './push/alertPush.ts';
import type { Expiries } from './push/evaluation.ts';
import type { IsSilenced } from './push/outbox.ts';
import { Scraper, type ScraperOptions } from './scraping/scraper.ts';

export interface MonitoringOptions {
  /** The nodes' operations services. Called before each round of scrapes. */
  readonly targets?: () => readonly NodeTarget[];
  /** Set to look for further operations services at the addresses that the nodes' logs suggest. */
  readonly findTargets?: LoggedTargetOptions;
  /** For operations services with TLS. The CAs also apply to Prometheus and Alertmanager; the client certificate does not. */
  readonly tls?: ClientTls;
  /** URL of a Prometheus that scrapes the nodes. Without it, FTL scrapes them. */
  readonly prometheus?: string;
  /** URL of an Alertmanager. */
  readonly alertmanager?: string;
  /** Value of the header `Authorization` for Prometheus and Alertmanager. */
  readonly authorization?: string;
  /** Where to send the alerts of incidents. */
  readonly push?: AlertPushOptions;
  readonly succession?: Succession;
  readonly scraper?: Partial<ScraperOptions>;
  readonly probes?: Partial<ProbeOptions>;
  readonly ownAlerts?: Partial<OwnAlertOptions>;
  /**
   * Folder for the previous log specifications of changed nodes, so that FTL can restore them after it was killed. Without it, they are
   * kept in memory.
   */
  readonly logSpecFolder?: string;
  /** Identifies this server if servers on other machines may share its store. They then share the previous log specifications. */
  readonly replica?: string | undefined;
}

/** Timeout for requests to nodes. */
const NODE_MS = 4000;
const PROMETHEUS_MS = 10_000;

export interface MonitoringModules {
  readonly logger: Logger;
  readonly registry: Registry;
  /** The metrics of the network's collector, if it runs in this process. */
  readonly collectorRegistry?: Registry | undefined;
  /** Probes write their records to this store, and incidents are read from it. */
  readonly store?: TraceStore;
  /** The alerts of custom rules, which are sent with those of incidents. */
  readonly ruleAlerts?: () => RuleAlerts;
  /** Why the collector cannot write to the store; null while it can. */
  readonly storeFailure?: (() => unknown) | undefined;
  readonly round?: Rounds | undefined;
  /** Keeps alerts from being sent (server/silences/). */
  readonly silencer?: {
    update(readIncidents: () => Promise<ReportWithLag>): Promise<ReportWithLag>;
    readonly isSilenced: IsSilenced;
  };
  /** False while FTL itself starts or stops the network. */
  readonly isRunning?: (() => boolean) | undefined;
}

/** The interface for request handlers. It contains only the nodes that the user may see. */
export interface MonitoringView
  extends Pick<Monitoring, 'source' | 'alerts' | 'targets' | 'target' | 'knowsTargets' | 'heights' | 'inventories'> {
  readonly states: Pick<NodeStates, 'all' | 'ofEach' | 'of'>;
  readonly logSpecs: Pick<LogSpecs, 'read' | 'change' | 'restore' | 'changes'>;
  /** Null if no alerts are sent, or if the user sees only a part of them. */
  readonly push: Pick<AlertPush, 'states' | 'test'> | null;
}

/** Health, metrics, alerts and log specifications of the nodes. */
export class Monitoring {
  readonly source: MetricsSource;
  readonly alerts: AlertSource;
  readonly states: NodeStates;
  readonly logSpecs: LogSpecs;
  readonly push: AlertPush | null = null;
  /** The monitored nodes, without duplicates. */
  readonly targets: () => readonly NodeTarget[];
  readonly #scraper: Scraper | null;
  readonly #probes: NodeProbes | null;
  readonly #recorder: MetricRecorder | null = null;
  readonly #expiries: ExpiryWatch<Expiries> | null = null;
  readonly #discovered: DiscoveredTargets | null;
  readonly #logged: LoggedTargets | null;

  constructor(
    options: MonitoringOptions,
    {
      logger,
      registry,
      collectorRegistry,
      store,
      storeFailure,
      round,
      isRunning,
      ruleAlerts,
      silencer,
    }: MonitoringModules,
  ) {
    const { tls, prometheus, alertmanager, authorization, logSpecFolder, replica } = options;
    const client = new NodeClient({ ...(tls === undefined ? {} : { tls }), timeoutMs: NODE_MS });
    this.#discovered = store === undefined ? null : new DiscoveredTargets({ store, client });
    // Several lists may contain the same node. An address that the user configured takes precedence over a discovered address.
    const listed = () => [...(options.targets?.() ?? []), ...(this.#discovered?.targets() ?? [])];
    const isListed = (id: string) => listed().some((target) => target.id === id);
    this.#logged =
      store === undefined || options.findTargets === undefined
        ? null
        : new LoggedTargets(options.findTargets, { store, client, isListed });
    const targets = (): readonly NodeTarget[] => uniqueTargets([...listed(), ...(this.#logged?.targets() ?? [])]);
    const how = {
      ...(authorization === undefined ? {} : { authorization }),
      ...(tls?.ca === undefined ? {} : { tls: { ca: [...getCACertificates('default'), tls.ca].flat() } }),
      timeoutMs: PROMETHEUS_MS,
    };
    this.targets = targets;
    this.states = new NodeStates(client, targets);
    const local = logSpecFolder === undefined ? new InMemoryLogSpecs() : new LogSpecFolder(logSpecFolder, logger);
    const held = store === undefined || replica === undefined ? local : new SharedLogSpecs(store, local, replica);
    this.logSpecs = new LogSpecs({}, { client, logger, held, target: (id) => this.target(id) });
    const asked = prometheus === undefined ? null : new PrometheusClient({ url: prometheus, ...how });
    const registries = [registry, collectorRegistry ?? []].flat();
    const builtIn = asked === null && alertmanager === undefined ? this.#builtInAlerts(options, registries) : undefined;
    this.#probes =
      store === undefined
        ? null
        : new NodeProbes(options.probes ?? {}, { store, logger, targets, client, prometheus: asked, isRunning });
    if (store !== undefined) {
      this.#recorder = new MetricRecorder({ store, logger, registry, targets, prometheus: asked });
      const incidents = () => readReport(store);
      createIncidentGauge(registry, incidents);
      const expiries = new ExpiryWatch((now) => readExpiriesToSend(store, now, alertmanager !== undefined));
      this.#expiries = expiries;
      this.push =
        options.push === undefined
          ? null
          : new AlertPush(options.push, {
              incidents: () => silencer?.update(incidents) ?? incidents(),
              isSilenced: (labels, at) => silencer?.isSilenced(labels, at) ?? false,
              ruleAlerts,
              builtIn,
              expiries: (now) => expiries.current(now),
              store,
              storeFailure,
              round,
              succession: options.succession,
              logger,
              registry,
            });
    }
    if (asked === null) {
      const onRound = (): void =>
        void builtIn
          ?.evaluate()
          .catch((error: unknown) => logger.error({ err: error }, 'failed to evaluate alert rules'));
      const scraped = () => uniqueTargets([...targets(), ...(this.#discovered?.recentTargets() ?? [])]);
      const onScrape = (target: NodeTarget, at: number, text: string): void => {
        this.#recorder?.addScrape(target.id, at, text);
        builtIn?.addScrape(target, at, text);
      };
      this.#scraper = new Scraper(options.scraper ?? {}, { targets: scraped, client, registry, onRound, onScrape });
      this.source = this.#scraper;
      this.alerts = builtIn ?? alertmanagerAlerts({ url: alertmanager as string, ...how });
    } else {
      this.#scraper = null;
      this.source = new PrometheusSource(asked);
      this.alerts =
        alertmanager === undefined ? prometheusAlerts(asked) : alertmanagerAlerts({ url: alertmanager, ...how });
    }
    if (store !== undefined) {
      this.source = withContainerPanels(this.source, store);
    }
  }

  #builtInAlerts({ ownAlerts = {} }: MonitoringOptions, registries: readonly Registry[]): BuiltInAlerts {
    const scraped = () => this.#scraper?.nodes.filter(({ target }) => target.route?.problem === undefined) ?? [];
    const checks = new OwnAlerts(ownAlerts, { scraped, states: this.states });
    return new BuiltInAlerts({ checks, scraped, registries });
  }

  target(id: string): NodeTarget | null {
    return this.targets().find((target) => target.id === id) ?? null;
  }

  /** False shortly after the start, while `targets` may lack nodes that FTL monitored before. */
  knowsTargets(): boolean {
    return this.#logged?.isKnown ?? true;
  }

  /** The nodes and containers that the running collectors have discovered, and the nodes whose operations services were not found. */
  inventories(): readonly Inventory[] {
    return [...(this.#discovered?.inventories() ?? []), ...(this.#logged === null ? [] : [this.#logged.inventory()])];
  }

  /** Says which limits make FTL drop metrics of nodes. */
  warnings(): Warning[] {
    return [this.#recorder?.warning, this.#scraper?.warning].flatMap((warning) => warning ?? []);
  }

  /** Block heights of all targets. */
  heights(): Promise<Heights> {
    return this.source.heights(this.targets());
  }

  start(): void {
    this.#discovered?.start();
    this.#logged?.start();
    this.#scraper?.start();
    this.#probes?.start();
    this.#recorder?.start();
    this.push?.start();
    void this.logSpecs.resume();
  }

  /** Stops scraping and restores log specifications. */
  async close(): Promise<void> {
    this.#discovered?.close();
    this.#logged?.close();
    this.#recorder?.close();
    this.states.close();
    await Promise.all([this.source.close(), this.#probes?.close(), this.push?.close(), this.logSpecs.close()]);
    await this.#expiries?.close();
  }
}

export interface MonitoringContext extends RequestContext {
  readonly monitoring: MonitoringView;
}
