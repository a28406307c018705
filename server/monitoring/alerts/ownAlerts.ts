import { isDue } from '#base/isDue.ts';
import { blocksBehind } from '#trace/figures.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Alert, annotationsOf, type Labels } from './alerts.ts';
import { AlertTracker, isFiring, type TrackedAlert } from './alertTracker.ts';
import { heightsMinuteAgo, lastHeights } from '../scraping/scrapedHeights.ts';
import { NO_ANSWER } from '../monitoringError.ts';
import type { NodeState, NodeStates } from '../nodes/nodeStates.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import type { RuleResult } from '../promql/ruleSet.ts';
import type { Scraped } from '../scraping/scraped.ts';

const TEXTS = defineTexts('ownAlerts', {
  peer: ['{node}', '节点 {node}'],
  peerOf: ['{node} of {msp}', '{msp} 的节点 {node}'],
  orderer: ['{node}', '排序节点 {node}'],
  ordererOf: ['{node} of {msp}', '{msp} 的排序节点 {node}'],
  peerDown: ['Peer {of} is unreachable', '无法访问 {of}'],
  ordererDown: ['Orderer {of} is unreachable', '无法访问 {of}'],
  unreadable: ['The metrics of {of} cannot be scraped', '无法抓取 {of} 的指标'],
  behindByOne: ['{node} is 1 block behind on {channel}', '{node} 在通道 {channel} 上落后 1 个区块'],
  behind: ['{node} is {blocks} blocks behind on {channel}', '{node} 在通道 {channel} 上落后 {blocks} 个区块'],
  unhealthy: ['{node} is unhealthy: {reasons}', '{node} 不健康：{reasons}'],
});

interface OwnModules {
  readonly scraped: () => readonly Scraped[];
  /** Health of the nodes. */
  readonly states: Pick<NodeStates, 'ofEach' | 'last'>;
  readonly now?: () => number;
}

/** Milliseconds. `downMs` and `behindMs` correspond to `for` in the rules in grafana/prometheus. */
export interface OwnAlertOptions {
  /** Time for which scraping a node must have failed. */
  readonly downMs: number;
  /** Time for which a peer must have been behind. */
  readonly behindMs: number;
  /** Interval between health checks of a node. */
  readonly healthMs: number;
}

export const OWN_ALERTS: OwnAlertOptions = { downMs: 60_000, behindMs: 120_000, healthMs: 10_000 };
/** Each of these alerts has a runbook in docs/runbooks. */
export const OWN_ALERT_NAMES = [
  'FtlPeerDown',
  'FtlOrdererDown',
  'FtlMetricsUnreadable',
  'FtlPeerBehind',
  'FtlNodeUnhealthy',
] as const;
type OwnLabels = Labels & { readonly alertname: (typeof OWN_ALERT_NAMES)[number] };

const resultOf = (labels: OwnLabels, summary: Text, forMs: number): RuleResult => ({
  labels,
  annotations: annotationsOf({ summary }),
  forMs,
});

/**
 * The built-in alerts that use more than metrics, such as the reason why a scrape fails. They have the same names, texts and durations as
 * the rules in grafana/prometheus, and the same runbooks.
 */
export class OwnAlerts {
  readonly #options: OwnAlertOptions;
  readonly #modules: OwnModules;
  readonly #now: () => number;
  readonly #tracker = new AlertTracker();
  #looking: Promise<void> | null = null;
  #askedAt = -Infinity;

  constructor(options: Partial<OwnAlertOptions>, modules: OwnModules) {
    this.#options = { ...OWN_ALERTS, ...options };
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
  }

  get alerts(): readonly TrackedAlert[] {
    return this.#tracker.alerts;
  }

  /** The alerts that fired in the last evaluation. */
  active(): Promise<readonly Alert[]> {
    return Promise.resolve(this.alerts.filter(isFiring));
  }

  /** Evaluates the rules. Called after each round of scrapes, so that the start of each condition is known. */
  evaluate(): Promise<void> {
    this.#looking ??= this.#look().finally(() => (this.#looking = null));
    return this.#looking;
  }

  async #look(): Promise<void> {
    const { scraped: scrapedNow, states } = this.#modules;
    if (isDue(this.#askedAt, this.#options.healthMs, this.#now())) {
      this.#askedAt = this.#now();
      await states.ofEach(answering(scrapedNow()));
    }
    // Read again, because the health checks take time.
    const scraped = scrapedNow();
    const health = states.last(answering(scraped));
    const now = this.#now();
    this.#tracker.update([...this.#silent(scraped), ...this.#behind(scraped, now), ...unhealthy(health)], now);
  }

  *#silent(scraped: readonly Scraped[]): Generator<RuleResult & { readonly since: number }> {
    for (const { target, failure, history } of scraped) {
      if (failure === null || failure.isStarved) {
        continue;
      }
      const { node, msp, kind } = target;
      const name = kind === 'peer' ? 'Peer' : 'Orderer';
      const peer = msp === '' ? TEXTS.peer({ node }) : TEXTS.peerOf({ node, msp });
      const orderer = msp === '' ? TEXTS.orderer({ node }) : TEXTS.ordererOf({ node, msp });
      const of = kind === 'peer' ? peer : orderer;
      const unreachable = kind === 'peer' ? TEXTS.peerDown({ of }) : TEXTS.ordererDown({ of });
      const down = NO_ANSWER.has(failure.code);
      // A discovered node may have metrics disabled, so a failed scrape counts only after a successful scrape.
      if (!down && target.isDiscovered === true && history.since === null) {
        continue;
      }
      const alertname = down ? (`Ftl${name}Down` as const) : 'FtlMetricsUnreadable';
      yield {
        labels: { alertname, severity: down ? 'critical' : 'warning', node, msp, kind } satisfies OwnLabels,
        annotations: {
          ...annotationsOf({ summary: down ? unreachable : TEXTS.unreadable({ of }) }),
          description: failure.message,
          ...(failure.translations !== undefined && { description_zh: failure.translations['zh-CN'] }),
        },
        since: failure.since,
        forMs: this.#options.downMs,
      };
    }
  }

  *#behind(scraped: readonly Scraped[], now: number): Generator<RuleResult> {
    const minuteAgo = heightsMinuteAgo(scraped, now);
    const latest = Map.groupBy(
      scraped.flatMap((one) => lastHeights(one, now)),
      ({ channel }) => channel,
    );
    for (const one of scraped) {
      const { node, msp, kind } = one.target;
      if (kind !== 'peer') {
        continue;
      }
      for (const { channel, height } of lastHeights(one, now)) {
        if (height >= (minuteAgo.get(channel) ?? 0)) {
          continue;
        }
        const blocks = blocksBehind(
          height,
          Math.max(minuteAgo.get(channel)!, ...latest.get(channel)!.map((known) => known.height)),
        );
        const summary = blocks === 1 ? TEXTS.behindByOne({ node, channel }) : TEXTS.behind({ node, blocks, channel });
        const labels = { alertname: 'FtlPeerBehind', severity: 'warning', node, msp, channel } as const;
        yield resultOf(labels, summary, this.#options.behindMs);
      }
    }
  }
}

/** Returns the reachable nodes. A health check of an unreachable node would give no new information. */
function answering(scraped: readonly Scraped[]): NodeTarget[] {
  return scraped
    .filter(({ failure }) => failure === null || failure.isStarved || !NO_ANSWER.has(failure.code))
    .map(({ target }) => target);
}

function* unhealthy(states: readonly NodeState[]): Generator<RuleResult> {
  for (const { target, health, failedChecks } of states) {
    if (health !== 'failing') {
      continue;
    }
    const { node, msp } = target;
    const reasons = failedChecks.map(({ component, reason }) => `${component}: ${reason}`).join('; ');
    const labels = { alertname: 'FtlNodeUnhealthy', severity: 'critical', node, msp } as const;
    yield resultOf(labels, TEXTS.unhealthy({ node, reasons }), 0);
  }
}
