import type { Registry } from 'prom-client';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { isDue } from '#base/isDue.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import { RuleSet } from '../promql/ruleSet.ts';
import type { Scraped } from '../scraping/scraped.ts';
import type { Alert, AlertSource, Labels } from './alerts.ts';
import { AlertTracker, isFiring, REMEMBERED_MS, type TrackedAlert } from './alertTracker.ts';
import type { OwnAlerts } from './ownAlerts.ts';
import { evaluatedRule } from './ruleCoverage.ts';
import { RuleSampler } from './ruleSampler.ts';
import { SHIPPED_RULES } from './shippedRules.ts';

const EVALUATE_MS = 30_000;
/** The longest window in which a rule counts events. Longer windows only hold what was normal before. */
const MAX_WINDOW_MS = 15 * MINUTE_MS;
/** After a start, FTL needs this long to find its targets and to scrape them for a minute. */
const START_MS = 2 * MINUTE_MS;
/** Labels that only a Prometheus with several jobs needs. */
const SCRAPE_LABELS = new Set(['job', 'instance']);

/** The state of the rules on metrics that FTL evaluates itself. */
export interface BuiltInState {
  /** Pending, firing and recently ended. */
  readonly alerts: readonly TrackedAlert[];
  /** For how long a rule still reflects a fault that has ended. */
  echoMs(name: string): number;
  /**
   * Why the rule has no result for the nodes in these labels: they have `recovered`, or FTL has `lost` the data for good. Null while FTL
   * cannot tell.
   */
  endOf(labels: Labels, now: number): 'recovered' | 'lost' | null;
}

interface BuiltInModules {
  readonly checks: Pick<OwnAlerts, 'evaluate' | 'alerts'>;
  readonly scraped: () => readonly Scraped[];
  /** The metrics of this network's server and collector. */
  readonly registries: readonly Registry[];
  readonly now?: () => number;
}

/** The alerts on metrics for installations without Prometheus. FTL evaluates the shipped rules on its own scrapes and metrics. */
export class BuiltInAlerts implements AlertSource, BuiltInState {
  readonly kind = 'own';
  readonly #modules: BuiltInModules;
  readonly #now: () => number;
  readonly #rules = new RuleSet(SHIPPED_RULES);
  readonly #sampler: RuleSampler;
  readonly #tracker = new AlertTracker();
  readonly #startedAt: number;
  #evaluatedAt: number;
  #evaluating: Promise<void> | null = null;
  /** When each rule last had a result in this process. */
  readonly #activeAt = new Map<string, number>();

  constructor(modules: BuiltInModules) {
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
    this.#sampler = new RuleSampler(this.#rules.store, modules.registries);
    this.#startedAt = this.#evaluatedAt = this.#now();
  }

  get alerts(): readonly TrackedAlert[] {
    return [...this.#modules.checks.alerts, ...this.#tracker.alerts];
  }

  active(): Promise<readonly Alert[]> {
    return Promise.resolve(this.alerts.filter(isFiring));
  }

  addScrape(target: NodeTarget, at: number, text: string): void {
    this.#sampler.addScrape(target, at, text);
  }

  /** Called after each round of scrapes. */
  async evaluate(): Promise<void> {
    if (isDue(this.#evaluatedAt, EVALUATE_MS, this.#now())) {
      this.#evaluating ??= this.#evaluateRules().finally(() => (this.#evaluating = null));
    }
    await Promise.all([this.#evaluating, this.#modules.checks.evaluate()]);
    for (const { name } of this.alerts.filter(({ endedAt }) => endedAt === null)) {
      this.#activeAt.set(name, this.#now());
    }
  }

  async #evaluateRules(): Promise<void> {
    await this.#sampler.addOwnMetrics(this.#startedAt, this.#now());
    const now = this.#now();
    this.#sampler.addFailures(this.#modules.scraped(), now);
    const results = this.#rules.evaluate(now).map(({ labels, annotations, forMs }) => ({
      labels: Object.fromEntries(Object.entries(labels).filter(([name]) => !SCRAPE_LABELS.has(name))),
      annotations,
      forMs,
    }));
    this.#tracker.update(results, now);
    this.#evaluatedAt = now;
  }

  echoMs(name: string): number {
    return Math.min(this.#rules.inputsOf(name).windowMs, MAX_WINDOW_MS);
  }

  endOf(labels: Labels, now: number): ReturnType<BuiltInState['endOf']> {
    const { alertname: name = '' } = labels;
    const uptime = now - this.#startedAt;
    if (uptime < START_MS + this.echoMs(name) || now - this.#evaluatedAt > START_MS) {
      return null;
    }
    const activeAt = this.#activeAt.get(name);
    const data = this.#dataFor(labels);
    if (data === 'missing') {
      return now - (activeAt ?? this.#startedAt) < REMEMBERED_MS ? null : 'lost';
    }
    // A restart loses what was normal before the fault, so the rule's silence proves nothing.
    const isForgotten = activeAt === undefined && uptime < this.#rules.inputsOf(name).windowMs;
    return data === 'awaited' ? null : data === 'lost' || isForgotten ? 'lost' : 'recovered';
  }

  /** Whether the rule has its data. The metrics of the alert's own nodes are `awaited` for as long as these are targets. */
  #dataFor({ alertname: name = '', node, msp }: Labels): 'present' | 'awaited' | 'missing' | 'lost' {
    const sampler = this.#sampler;
    const nodes = node?.split(',') ?? [];
    const metrics = [...this.#rules.inputsOf(name).metrics].filter((metric) => metric.startsWith('ftl_'));
    switch (evaluatedRule(name)?.data) {
      case 'ftl':
        return metrics.some((metric) => sampler.exports(metric)) ? 'present' : 'missing';
      case 'probes':
        return nodes.every((one) => metrics.every((metric) => sampler.hasProbeOf(metric, one))) ? 'present' : 'missing';
      case 'nodes': {
        const scraped = this.#modules
          .scraped()
          .filter(
            ({ target }) => target.msp === (msp ?? target.msp) && (node === undefined || nodes.includes(target.node)),
          );
        if (!scraped.every((one) => sampler.hasMetricsOf(one))) {
          return node === undefined ? 'missing' : 'awaited';
        }
        return scraped.length >= Math.max(1, nodes.length) ? 'present' : 'lost';
      }
      default:
        return 'lost';
    }
  }
}
