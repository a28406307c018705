import type { Logger } from 'pino';
import type { Evaluation } from './evaluation.ts';
import type { PushedAlert, Receiver } from './receivers/receiver.ts';

const INTERVAL_MS = 60_000;
const RETRY_MS = 10_000;

export const HEARTBEAT_ALERT = {
  labels: { alertname: 'FtlHeartbeat', severity: 'info' },
  annotations: { summary: 'FTL is watching the network', summary_zh: 'FTL 正在监视网络' },
  endsAt: null,
};

/** Returns why an alert about a new fault might not be delivered now, or null if nothing prevents it. */
function obstacleOf({ report, storeFailure }: Evaluation, isDelivering: boolean): string | null {
  if (storeFailure !== null) {
    return 'the store is failing';
  }
  if (report === null || (report.failedChecks?.size ?? 0) > 0) {
    return 'incidents cannot be derived';
  }
  if (report.lag != null) {
    return 'FTL is behind';
  }
  if (!report.isLive) {
    return 'no collector is running, or it has read nothing yet';
  }
  return isDelivering ? null : 'alerts cannot be delivered to a receiver';
}

/** Pings a dead man's switch while FTL can both find incidents and deliver their alerts. */
export class Heartbeat {
  readonly #receiver: Pick<Receiver, 'send'>;
  readonly #alert: PushedAlert;
  readonly #logger: Logger;
  readonly #stop = new AbortController();
  #dueAt: number | undefined;
  #loggedReason: string | null = null;

  constructor(receiver: Pick<Receiver, 'send'>, alert: PushedAlert, logger: Logger) {
    this.#receiver = receiver;
    this.#alert = alert;
    this.#logger = logger;
  }

  async look(evaluation: Evaluation, isDelivering: boolean, now: number): Promise<void> {
    const lateMs = now - (this.#dueAt ??= now);
    const obstacle = obstacleOf(evaluation, isDelivering);
    if (obstacle === null && lateMs >= 0) {
      this.#dueAt = now + INTERVAL_MS;
      const delivery = await this.#receiver.send([this.#alert], this.#stop.signal);
      if (!delivery.isDelivered) {
        this.#dueAt = now + Math.max(RETRY_MS, delivery.retryAfterMs ?? 0);
      }
      this.#log(delivery.isDelivered ? null : delivery.problem.message);
    } else if (lateMs >= INTERVAL_MS) {
      // Logs only after a whole interval, because FTL is briefly not ready after each start.
      this.#log(obstacle);
    }
  }

  close(): void {
    this.#stop.abort();
  }

  #log(reason: string | null): void {
    if (reason === this.#loggedReason || this.#stop.signal.aborted) {
      return;
    }
    this.#loggedReason = reason;
    if (reason === null) {
      this.#logger.info('alert heartbeat resumed');
    } else {
      this.#logger.warn({ reason }, 'alert heartbeat stopped');
    }
  }
}
