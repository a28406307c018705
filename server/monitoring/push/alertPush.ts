import { join } from 'node:path';
import type { Logger } from 'pino';
import { Gauge, type Registry } from 'prom-client';
import { BACKGROUND_CLOCK, type Timer } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import { type Rounds, STEP_PATIENCE_MS } from '#base/round.ts';
import { onTicks } from '#base/ticks.ts';
import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { StoreError } from '#store/errors.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import type { ReportWithLag } from '../alerts/notificationDelay.ts';
import type { RuleAlerts } from '../alerts/ruleAlerts.ts';
import { CatchUp } from './catchUp.ts';
import type { Evaluation, Expiries } from './evaluation.ts';
import { linkTo, type Origin, withNetwork } from './firing.ts';
import { Heartbeat, HEARTBEAT_ALERT } from './heartbeat.ts';
import { orphanedOutboxes, warnOfOrphans } from './orphanedOutboxes.ts';
import type { IsSilenced } from './outbox.ts';
import { type DestinationState, PushDestination } from './pushDestination.ts';
import { openReceiver, openReceivers, type ReceiversOptions } from './receivers/openReceivers.ts';
import type { Receiver } from './receivers/receiver.ts';
import { reserveFile } from './reserveFile.ts';
import { deliverTestAlert } from './testAlert.ts';

const LOOK_MS = 2000;
/** How long an evaluation waits for the incidents, so that a slow store does not delay queued notifications. */
const READ_TIMEOUT_MS = 5000;
/** The last report stands in for a slow read for this long. Without a report, no alert becomes due and none is resolved. */
const MAX_STALE_MS = 120_000;
const NO_RULES: RuleAlerts = { alerts: [], isKnown: () => true };
const RECREATED = {
  withdrawn: 'true',
  description: 'The network was created again. This alert was about the previous network.',
  description_zh: '网络已重新创建。本告警针对的是之前的网络。',
};

export interface AlertPushOptions extends ReceiversOptions, Origin {
  /** The folder for the fallback files that hold the outboxes while the store cannot be written. */
  readonly reserveFolder?: string;
  /** A dead man's switch. */
  readonly heartbeat?: ReceiverSettings;
}

/** Tells whether the network was deleted and created again. */
export interface Succession {
  /** True while the store may mix records of the old and the new network, which can produce false incidents. */
  readonly isUndecided: boolean;
  readonly isReplaced: boolean;
  /** Reads the store, and brings `isUndecided` up to date. */
  lookForSigns(): Promise<void>;
}

interface AlertPushModules {
  readonly succession?: Succession | undefined;
  readonly incidents: () => Promise<ReportWithLag>;
  readonly ruleAlerts?: (() => RuleAlerts) | undefined;
  /** Must not wait for the store. */
  readonly expiries?: (now: number) => Expiries | null;
  readonly builtIn?: Evaluation['builtIn'];
  /** Without a store, the outboxes are kept in memory. */
  readonly store?: RecordWriter;
  /** Why the collector cannot write to the store; null while it can. */
  readonly storeFailure?: (() => unknown) | undefined;
  readonly round?: Rounds | undefined;
  /** Tests whether an alert is silenced. It also gets past times, to check whether an unsent alert ended during a silence. */
  readonly isSilenced?: IsSilenced | undefined;
  /** Replaces the receivers in the options. */
  readonly receivers?: readonly Receiver[];
  readonly heartbeat?: Pick<Receiver, 'send'>;
  readonly logger: Logger;
  readonly registry: Registry;
  readonly now?: () => number;
}

/** Evaluates incidents, custom rules and the store, and passes each evaluation to the destination of each receiver. */
export class AlertPush {
  readonly #options: AlertPushOptions;
  readonly #modules: AlertPushModules;
  readonly #now: () => number;
  readonly #destinations: readonly PushDestination[];
  readonly #heartbeat: Heartbeat | undefined;
  readonly #catchUp: CatchUp;
  #checkedIds: ReadonlySet<string> = new Set();
  #reading: Promise<void> | null = null;
  #last: { readonly report: ReportWithLag | null; readonly at: number } = { report: null, at: -Infinity };
  #readFailure: StoreError | null = null;
  #storeFailure: Evaluation['storeFailure'] = null;
  #isClosing = false;
  #timer: Timer | undefined;

  constructor(options: AlertPushOptions, modules: AlertPushModules) {
    const { store, logger, registry, isSilenced = () => false, now = Date.now } = modules;
    const { reserveFolder } = options;
    this.#options = options;
    this.#modules = modules;
    this.#now = now;
    this.#catchUp = new CatchUp(now());
    const receivers = modules.receivers ?? openReceivers(options, now);
    const reserveOf = (key: string) =>
      reserveFolder === undefined ? undefined : reserveFile(join(reserveFolder, key));
    let hasWarned = false;
    this.#destinations = receivers.map((receiver) => {
      const formerKey = (saved: ReadonlyMap<string, string>) => {
        const orphans = orphanedOutboxes(saved, receivers);
        warnOfOrphans(hasWarned ? [] : orphans, logger, now());
        hasWarned = true;
        return orphans.find(({ heir }) => heir === receiver)?.key;
      };
      return new PushDestination(receiver, { store, reserveOf, formerKey, isSilenced, origin: options, logger, now });
    });
    const heartbeat = modules.heartbeat ?? (options.heartbeat && openReceiver(options.heartbeat, options.pageUrl, now));
    const labels = withNetwork(HEARTBEAT_ALERT.labels, options);
    const beat = { ...HEARTBEAT_ALERT, labels, startsAt: now(), link: linkTo('/', options) };
    this.#heartbeat = heartbeat && new Heartbeat(heartbeat, beat, logger);
    createPushGauge(registry, () => this.states());
  }

  start(): void {
    const onError = (error: unknown) => this.#modules.logger.error({ err: error }, 'failed to evaluate alerts');
    this.#timer ??= onTicks(LOOK_MS, () => void this.look().catch(onError));
  }

  async close(): Promise<void> {
    this.#timer?.cancel();
    this.#isClosing = true;
    this.#heartbeat?.close();
    if (this.#modules.succession?.isReplaced === true) {
      const end = { annotations: RECREATED, endsAt: this.#now() };
      await Promise.all(this.#destinations.map((destination) => destination.resolveAll(end)));
    }
    await Promise.all(this.#destinations.map((destination) => destination.close()));
    await this.#reading;
  }

  states(): readonly DestinationState[] {
    return this.#destinations.map(({ state }) => state);
  }

  /** While the store cannot be read, the known alerts keep firing. */
  async look(): Promise<void> {
    const evaluation = await this.#evaluate();
    if (!this.#isClosing) {
      await Promise.all(this.#destinations.map((destination) => destination.look(evaluation)));
      const isDelivering = this.#destinations.every((destination) => destination.isDelivering);
      await this.#heartbeat?.look(evaluation, isDelivering, this.#now());
    }
  }

  /** Sends a test alert to each destination, without retries. @param by name of the user @param known the network's channels */
  async test(by: string, known: readonly string[] = []): Promise<readonly DestinationState[]> {
    const { network, pageUrl } = this.#options;
    const tests = this.#destinations.map(async (destination) => {
      const unknownChannels = destination.channels.filter((one) => known.length > 0 && !known.includes(one));
      await deliverTestAlert(
        { format: destination.state.format, send: (alerts) => destination.send(alerts) },
        { by, network, pageUrl, unknownChannels, now: this.#now },
      );
      return destination.state;
    });
    return Promise.all(tests);
  }

  async #evaluate(): Promise<Evaluation> {
    const { storeFailure, ruleAlerts, builtIn } = this.#modules;
    this.#reading ??= this.#read()
      .then((read) => void (this.#last = { report: read, at: this.#now() }))
      .finally(() => (this.#reading = null));
    const isStale = await orTimeout(
      this.#reading.then(() => false),
      READ_TIMEOUT_MS,
      () => true,
      BACKGROUND_CLOCK,
    );
    const report = this.#now() - this.#last.at <= MAX_STALE_MS ? this.#last.report : null;
    const errors = [storeFailure?.(), ...this.#destinations.map((one) => one.storeFailure), this.#readFailure];
    const error = errors.find((one) => one != null);
    this.#storeFailure = error === undefined ? null : { error, since: this.#storeFailure?.since ?? this.#now() };
    const expiries = this.#modules.expiries?.(this.#now()) ?? null;
    const rules = ruleAlerts?.() ?? NO_RULES;
    const evaluation = { report, isStale, rules, expiries, builtIn, storeFailure: this.#storeFailure };
    return { ...evaluation, unconfirmed: this.#catchUp.unconfirmedIn(evaluation, this.#now()) };
  }

  async #read(): Promise<ReportWithLag | null> {
    try {
      await this.#modules.round?.request({ patienceMs: STEP_PATIENCE_MS });
      const report = await this.#modules.incidents();
      this.#readFailure = null;
      return (await this.#isHeld(report)) ? null : report;
    } catch (error) {
      this.#readFailure = error instanceof StoreError ? error : null;
      return null;
    }
  }

  /** Whether to hold back the report, because the network may have been recreated. Each new incident triggers a new check. */
  async #isHeld({ incidents }: ReportWithLag): Promise<boolean> {
    if (incidents.some(({ id }) => !this.#checkedIds.has(id))) {
      await this.#modules.succession?.lookForSigns();
      this.#checkedIds = new Set(incidents.map(({ id }) => id));
    }
    return this.#modules.succession?.isUndecided === true;
  }
}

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
