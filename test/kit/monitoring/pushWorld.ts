import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { onTestFinished, vi } from 'vitest';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import type { ReportWithLag } from '#server/monitoring/alerts/notificationDelay.ts';
import type { RuleAlerts } from '#server/monitoring/alerts/ruleAlerts.ts';
import { MonitoringError } from '#server/monitoring/monitoringError.ts';
import { AlertPush } from '#server/monitoring/push/alertPush.ts';
import type { Evaluation, Expiries } from '#server/monitoring/push/evaluation.ts';
import type { IsSilenced } from '#server/monitoring/push/outbox.ts';
import {
  DELIVERED,
  type Delivery,
  type PushedAlert,
  type Receiver,
  type Undelivered,
} from '#server/monitoring/push/receivers/receiver.ts';
import { StoreError } from '#store/errors.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { reportOf, sampleIncident } from '../server/sampleIncident.ts';

const LOOK_MS = 2000;

export const OUTAGE: Undelivered = {
  isDelivered: false,
  problem: new MonitoringError('unreachable', 'down'),
  isRetryable: true,
  retryAfterMs: null,
};

export const statusOf = ({ endsAt }: PushedAlert): string => (endsAt === null ? 'firing' : 'resolved');

export interface Server {
  readonly push: AlertPush;
  readonly killed: PromiseWithResolvers<void>;
  /** The alerts that a receiver has accepted since its outbox was last saved in the store, by the outbox's checkpoint. */
  readonly unsaved: Map<string, readonly PushedAlert[]>;
}

/** Servers that share a store and receivers, on a virtual clock. */
export class PushWorld {
  now = Date.parse('2026-11-21T00:00:00Z');
  readonly incidents = new Map<string, Incident>();
  readonly servers = new Set<Server>();
  readonly received: PushedAlert[] = [];
  /** The keys of the receivers of the servers that start from now on. */
  receiverKeys: readonly string[] = ['receiver'];
  /** The key of the receiver that accepted each alert in `received`. */
  readonly acceptedBy = new Map<PushedAlert, string>();
  heartbeats = 0;
  readonly logger = pino({ level: 'silent' });
  /** Overrides fields of the report. */
  report: Partial<ReportWithLag> = {};
  rules: RuleAlerts = { alerts: [], isKnown: () => true };
  expiries: Expiries | null = null;
  /** While writes fail, the incidents stay as they were. */
  writeError: StoreError | null = null;
  isReadable = true;
  isSilenced: IsSilenced = () => false;
  respond: (alerts: readonly PushedAlert[], sender: Server, receiverKey: string) => Delivery = () => DELIVERED;
  /** Whether the server dies after a write, or after the receiver has accepted these alerts. */
  dies: (unnoted: readonly PushedAlert[]) => boolean = () => false;
  readonly checkpoints = new Map<string, string>();
  readonly #receiver: Partial<Receiver>;
  readonly #folder = mkdtempSync(join(tmpdir(), 'ftl-outbox-'));
  #collected = reportOf([]);

  constructor(receiver: Partial<Receiver> = {}) {
    this.#receiver = receiver;
    // Disable timers, because a timeout would revive a server that the test treats as dead.
    const timers = vi.spyOn(BACKGROUND_CLOCK, 'after').mockReturnValue({ cancel() {} });
    onTestFinished(() => {
      timers.mockRestore();
      rmSync(this.#folder, { recursive: true });
    });
  }

  time(agoMs = 0): string {
    return new Date(this.now - agoMs).toISOString();
  }

  /** Opens or changes an incident. By default, it notifies at once, and concerns a peer of its own. */
  set(id: string, changes: Partial<Incident> = {}): void {
    const before =
      this.incidents.get(id) ?? sampleIncident({ id, kind: 'disk_full', nodes: [`Org1MSP/${id}`], from: this.time() });
    this.incidents.set(id, { ...before, ...changes });
  }

  end(id: string): void {
    this.set(id, { to: this.time() });
  }

  /** Deletes the reserve file, which a server on another machine would not have. */
  loseReserve(): void {
    rmSync(join(this.#folder, 'receiver'));
  }

  /** @param store a store to use instead of the simulated store */
  start(store?: RecordWriter, builtIn?: Evaluation['builtIn']): Server {
    /** Stops a dead server from taking any further step. */
    const step = async (unnoted?: readonly PushedAlert[]): Promise<void> => {
      if (!this.servers.has(server) || (unnoted !== undefined && this.dies(unnoted))) {
        this.kill(server);
        await new Promise(() => {});
      }
    };
    const read = async <T>(value: () => T): Promise<T> => {
      if (!this.isReadable) {
        throw new StoreError('io', 'unreadable');
      }
      return value();
    };
    const receiverOf = (key: string): Receiver => ({
      key,
      destination: key,
      address: 'http://127.0.0.1',
      format: 'webhook',
      mustRepeat: false,
      repeatMs: null,
      batchSize: 1,
      minPauseMs: 0,
      accepts: () => true,
      send: async (alerts) => {
        await step();
        const delivery = this.respond(alerts, server, key);
        if (delivery.isDelivered) {
          this.received.push(...alerts);
          alerts.forEach((alert) => this.acceptedBy.set(alert, key));
          server.unsaved.set(ALERT_OUTBOX_PREFIX + key, alerts);
          await step(alerts);
        }
        return delivery;
      },
      ...this.#receiver,
    });
    const push = new AlertPush(
      { urls: [], format: 'webhook', network: null, pageUrl: '', reserveFolder: this.#folder },
      {
        incidents: () => read(() => ({ ...this.#collected, ...this.report })),
        ruleAlerts: () => this.rules,
        expiries: () => this.expiries,
        builtIn,
        store: store ?? {
          checkpoints: () => read(() => new Map(this.checkpoints)),
          append: async (_records, checkpoints) => {
            await step();
            if (this.writeError !== null) {
              throw this.writeError;
            }
            for (const [key, value] of checkpoints ?? []) {
              this.checkpoints.set(key, value);
              server.unsaved.delete(key);
            }
            await step([]);
            return { added: 0, known: 0 };
          },
        },
        isSilenced: (labels, at) => this.isSilenced(labels, at),
        receivers: this.receiverKeys.map(receiverOf),
        heartbeat: {
          send: async () => {
            this.heartbeats++;
            return DELIVERED;
          },
        },
        logger: this.logger,
        registry: new Registry(),
        now: () => this.now,
      },
    );
    const server: Server = { push, killed: Promise.withResolvers(), unsaved: new Map() };
    this.servers.add(server);
    return server;
  }

  kill(server: Server): void {
    this.servers.delete(server);
    server.killed.resolve();
  }

  async stop(server: Server): Promise<void> {
    await Promise.race([server.push.close(), server.killed.promise]);
    this.kill(server);
  }

  /** Advances the clock, and returns the alerts that the receiver accepted meanwhile, such as `firing ID`. */
  async run(seconds: number): Promise<string[]> {
    const before = this.received.length;
    for (const until = this.now + seconds * 1000; this.now < until; ) {
      this.now += LOOK_MS;
      if (this.writeError === null) {
        this.#collected = { ...reportOf([...this.incidents.values()]), at: this.time() };
      }
      await Promise.all([...this.servers].map(({ push, killed }) => Promise.race([push.look(), killed.promise])));
    }
    return this.received
      .slice(before)
      .map((alert) => `${statusOf(alert)} ${alert.labels['incident'] ?? alert.labels['alertname']}`);
  }
}
