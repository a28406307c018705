import { hash } from 'node:crypto';
import { ALERT_SEVERITIES, type ReceiverFormat } from '#base/settings/receivers.ts';
import type { Labels } from '../../alerts/alerts.ts';
import type { MonitoringError } from '../../monitoringError.ts';
import type { Firing } from '../firing.ts';

/**
 * An alert as FTL sends it. Messages for people show the annotations `summary`, `responsibility`, `place`, `cost`, `description` and
 * `remedy`. An end with `withdrawn` is not a recovery.
 */
export interface PushedAlert extends Readonly<Firing> {
  /** Milliseconds since 1970; null while it fires. */
  readonly endsAt: number | null;
}

/** The key by which receivers recognise a repeated or resolved alert. */
export const fingerprintOf = (labels: Labels): string =>
  hash('sha256', JSON.stringify(Object.entries(labels).toSorted(([a], [b]) => (a < b ? -1 : 1)))).slice(0, 16);

/** An unknown severity counts as critical, so that no filter hides the alert. */
export const severityOf = (labels: Labels) => ALERT_SEVERITIES.find((one) => one === labels['severity']) ?? 'critical';

/** Caps the times at now, because a node's clock may be ahead, and Alertmanager keeps an alert firing until its end time. */
export function timesOf({ startsAt, endsAt }: PushedAlert, now: number): { startsAt: string; endsAt: string | null } {
  const end = Math.min(endsAt ?? now, now);
  return {
    startsAt: new Date(Math.min(startsAt, end)).toISOString(),
    endsAt: endsAt === null ? null : new Date(end).toISOString(),
  };
}

export interface Undelivered {
  readonly isDelivered: false;
  /** Contains no secret. */
  readonly problem: MonitoringError;
  /** False if the receiver refuses these alerts and may accept others. Wrong credentials or addresses can be corrected, so they are retryable. */
  readonly isRetryable: boolean;
  /** How long the receiver asks FTL to wait before the next request; null if it does not say. */
  readonly retryAfterMs: number | null;
}

/** A delivered message is not sent again. It has a `problem` if some mail recipients were rejected, or if the receiver did not confirm it. */
export type Delivery =
  | { readonly isDelivered: true; readonly isUnconfirmed?: true; readonly problem?: MonitoringError }
  | Undelivered;

export const DELIVERED: Delivery = { isDelivered: true };

/** The rate limits and repeat interval of a kind of receiver. */
export interface Pace {
  /** Whether the receiver resolves a firing alert that is not repeated, as Alertmanager does. */
  readonly mustRepeat: boolean;
  /** Interval at which a firing alert is sent again; null for never. */
  readonly repeatMs: number | null;
  /** The most alerts in one `send`. */
  readonly batchSize: number;
  /** The minimum time between two calls of `send`. */
  readonly minPauseMs: number;
}

/** Sends alerts to one address. It has no queue and does not retry. */
export interface Receiver extends Pace {
  /** 16 hexadecimal digits that stay the same across restarts. */
  readonly key: string;
  /** A hash of where the messages go. Unlike `key`, it stays the same when the receiver is renamed. */
  readonly destination: string;
  /** Without path and query, which may contain a secret. */
  readonly address: string;
  readonly format: ReceiverFormat;
  /** If set, the receiver gets only the alerts of these channels. */
  readonly channels?: readonly string[] | undefined;
  /** Whether an alert passes the receiver's filters on severity and channel. `send` does not check this, so a test alert reaches every receiver. */
  accepts(labels: Labels): boolean;
  /** Sends 1 to `batchSize` alerts in one message, in their order. Never rejects. */
  send(alerts: readonly PushedAlert[], signal: AbortSignal): Promise<Delivery>;
}
