import { randomUUID } from 'node:crypto';
import type { Logger } from 'pino';
import { Gauge, type Registry } from 'prom-client';
import { describeAsAlert } from '../alerts/incidentAlerts.ts';
import type { GatedReport } from '../alerts/notificationGate.ts';
import { RULE_ALERT_NAME, type RuleAlert } from '../alerts/ruleAlerts.ts';
import { type FiringIncident, FiringIncidents } from './firingIncidents.ts';
import { type DestinationState, PushDestination } from './pushDestination.ts';
import { openReceivers, type ReceiversOptions } from './receivers/openReceivers.ts';
import type { PushedAlert } from './receivers/receiver.ts';

const LOOK_MS = 2000;

export interface AlertPushOptions extends ReceiversOptions {
  /** Value of the label `network`; null for the unnamed network. */
  readonly network: string | null;
}

/** Whether a network that was created again takes the place of this one. */
export interface Succession {
  /** The store may mix both for now, which gives incidents that neither had. */
  readonly isUndecided: boolean;
  readonly isReplaced: boolean;
  /** Reads the store, and brings `isUndecided` up to date. */
  lookForSigns(): Promise<void>;
}

interface AlertPushModules {
  readonly succession?: Succession | undefined;
  readonly incidents: () => Promise<GatedReport>;
  readonly ruleAlerts?: (() => readonly RuleAlert[]) | undefined;
  readonly logger: Logger;
  readonly registry: Registry;
  readonly now?: () => number;
}

/** Sends each open incident as an alert, repeats it while it is open, and resolves it when it ends. Alerts of own rules go the same way. */
export class AlertPush {
  readonly #options: AlertPushOptions;
  readonly #incidents: AlertPushModules['incidents'];
  readonly #ruleAlerts: () => readonly RuleAlert[];
  readonly #succession: Succession | undefined;
  readonly #now: () => number;
  readonly #destinations: readonly PushDestination[];
  readonly #stop = new AbortController();
  readonly #firing = new FiringIncidents();
  #checkedIds: ReadonlySet<string> = new Set();
  #reading: Promise<void> | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    options: AlertPushOptions,
    { incidents, ruleAlerts = () => [], succession, logger, registry, now = Date.now }: AlertPushModules,
  ) {
    this.#options = options;
    this.#incidents = incidents;
    this.#ruleAlerts = ruleAlerts;
    this.#succession = succession;
    this.#now = now;
    const modules = { logger, now, signal: this.#stop.signal };
    this.#destinations = openReceivers(options, now).map((receiver) => new PushDestination(receiver, modules));
    createPushGauge(registry, () => this.states());
  }

  start(): void {
    this.#timer ??= setInterval(() => void this.look(), LOOK_MS).unref();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    if (this.#succession?.isReplaced === true) {
      await this.#reading;
      await Promise.all(this.#destinations.map((destination) => this.#resolveAll(destination)));
    }
    this.#stop.abort();
    await this.#reading;
  }

  states(): readonly DestinationState[] {
    return this.#destinations.map(({ state }) => state);
  }

  /** Never rejects. While the store cannot be read, the known alerts keep firing. */
  async look(): Promise<void> {
    this.#reading ??= this.#incidents()
      .then(async (report) => ((await this.#isHeld(report)) ? undefined : this.#update(report)))
      .catch(() => {})
      .finally(() => (this.#reading = null));
    await this.#reading;
    await Promise.all(this.#destinations.map((destination) => destination.flush()));
  }

  /** Sends a test alert to each destination, without retries. @param by name of the user */
  async test(by: string): Promise<readonly DestinationState[]> {
    const alert: PushedAlert = {
      // Alertmanager would not notify again about the same labels.
      labels: this.#withNetwork({ alertname: 'FtlTestAlert', severity: 'warning', test: randomUUID().slice(0, 8) }),
      annotations: {
        summary: 'Test alert from FTL',
        summary_zh: '来自 FTL 的测试告警',
        description: `Sent by ${by}. Nothing is wrong.`,
        description_zh: `由 ${by} 发送。没有任何故障。`,
      },
      startsAt: this.#now(),
      endsAt: null,
      link: this.#link('/alerts'),
    };
    const tests = this.#destinations.map(async (destination) => {
      // In Alertmanager it expires by itself, after the wait of its group.
      if ((await destination.send(alert)) === null && destination.state.format !== 'alertmanager') {
        await destination.send({ ...alert, endsAt: this.#now() });
      }
      return destination.state;
    });
    return Promise.all(tests);
  }

  /** The new network's store knows nothing of these alerts, so they would fire for ever. */
  async #resolveAll(destination: PushDestination): Promise<void> {
    const reason = {
      description: 'The network was created again. This alert was about the earlier one.',
      description_zh: '网络已重新创建。本告警针对的是之前的网络。',
    };
    // A flush that is under way would not send them.
    await destination.flush();
    destination.update([], (alert) => ({
      ...alert,
      annotations: { ...alert.annotations, ...reason },
      endsAt: this.#now(),
    }));
    await destination.flush();
  }

  /** A new incident may come from records that arrived after the last look for signs. */
  async #isHeld({ incidents }: GatedReport): Promise<boolean> {
    if (incidents.some(({ id }) => !this.#checkedIds.has(id))) {
      await this.#succession?.lookForSigns();
      this.#checkedIds = new Set(incidents.map(({ id }) => id));
    }
    return this.#succession?.isUndecided === true;
  }

  #update(report: GatedReport): void {
    const now = this.#now();
    const incidents = this.#firing.update(report, now);
    const resolve = (alert: PushedAlert): PushedAlert => {
      if (alert.labels['alertname'] === RULE_ALERT_NAME) {
        return { ...alert, endsAt: now };
      }
      const sentId = alert.labels['incident']!;
      const lastId = report.retired?.get(sentId)?.successor ?? sentId;
      const last = report.incidents.find(({ id }) => id === lastId);
      if (last?.to != null) {
        const annotations = { ...alert.annotations, ...describeAsAlert(last).annotations };
        return { ...alert, annotations, endsAt: Date.parse(last.to) };
      }
      // Its receivers must not take this for a recovery.
      const annotations = {
        ...alert.annotations,
        description: 'New evidence has changed this incident. If the fault persists, another alert replaces this one.',
        description_zh: '新的证据改变了该故障。如果故障仍然存在，将由另一条告警取代本告警。',
      };
      return { ...alert, annotations, endsAt: now };
    };
    const firing = [...incidents.map(alertOfIncident), ...this.#ruleAlerts()].map((alert) => this.#pushed(alert));
    this.#destinations.forEach((destination) => destination.update(firing, resolve));
  }

  #pushed({ labels, annotations, startsAt, path }: RuleAlert): PushedAlert {
    const runbook = this.#link(`/runbooks/${labels['alertname']}`);
    return {
      labels: this.#withNetwork(labels),
      annotations: { ...annotations, ...(runbook !== '' && { runbook_url: runbook }) },
      startsAt,
      endsAt: null,
      link: this.#link(path),
    };
  }

  #withNetwork(labels: PushedAlert['labels']): PushedAlert['labels'] {
    const { network } = this.#options;
    return network === null ? labels : { ...labels, network };
  }

  #link(path: string): string {
    const { pageUrl } = this.#options;
    return pageUrl === '' ? '' : pageUrl + path;
  }
}

const alertOfIncident = ({ incident, labelled }: FiringIncident) => ({
  ...describeAsAlert(incident),
  labels: describeAsAlert(labelled).labels,
  startsAt: Date.parse(incident.from),
  path: `/incidents/${encodeURIComponent(incident.id)}`,
});

export function createPushGauge(registry: Registry, states: () => readonly DestinationState[]): Gauge {
  return new Gauge({
    name: 'ftl_alert_push_failing',
    help: 'Destinations of alerts whose last request failed.',
    registers: [registry],
    collect() {
      this.set(states().filter(({ problem }) => problem !== null).length);
    },
  });
}
