import { ALERT_SEVERITIES } from '#base/settings/receivers.ts';
import { render } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';

export type Labels = Readonly<Record<string, string>>;
export type AlertSeverity = (typeof ALERT_SEVERITIES)[number];

export const STORE_ALERT_NAME = 'FtlStoreFails';

/** Why an alert fires. The cause stays the same when the alert's other labels change. */
export interface AlertCause {
  readonly type: 'incident' | 'expiry' | 'custom_rule' | 'store' | 'metrics';
  /** The ID of the incident or the custom rule, the time at which a batch of certificates expires, or else the alert's name. */
  readonly id: string;
}

/** What an alert is about, as its labels name it. */
export interface AlertSubject {
  /** The name of a node. Several are separated by commas. */
  readonly node: string | null;
  readonly msp: string | null;
  readonly channel: string | null;
  /** IDs of the nodes, if they are known without the labels. */
  readonly nodes?: readonly string[];
}

/** An alert of any origin. `describeAlert` derives its form in the API, and `firingOf` the form that outboxes save and receivers get. */
export interface Alert extends AlertSubject {
  readonly name: string;
  readonly severity: AlertSeverity;
  readonly cause: AlertCause;
  /** They identify the alert in Prometheus, in Alertmanager and in outboxes. Its name, severity, cause and subject are read from them. */
  readonly labels: Labels;
  /** Its texts, such as `summary`, and their Chinese forms with `_zh`. */
  readonly annotations: Labels;
  /** ISO 8601; null if Prometheus does not say. */
  readonly since: string | null;
  /** Silenced or inhibited in Alertmanager. */
  readonly silenced: boolean;
  /** The current ID of the incident that is the same fault. */
  readonly incident?: string;
  /** When that incident ended. */
  readonly until?: string;
}

/** A source of firing alerts. */
export interface AlertSource {
  readonly kind: 'alertmanager' | 'prometheus' | 'own';
  /** @throws MonitoringError */
  active(): Promise<readonly Alert[]>;
}

/** @param since ISO 8601, or milliseconds since 1970 */
export function alertOf(labels: Labels, annotations: Labels, since: string | number | null, silenced = false): Alert {
  const start = typeof since === 'number' ? new Date(since).toISOString() : since;
  return withLabels({ annotations, since: start, silenced }, labels);
}

/** Sets the labels of an alert, and the fields that are read from them. */
export function withLabels<T extends Pick<Alert, 'annotations' | 'since' | 'silenced'>>(alert: T, labels: Labels) {
  const { alertname = 'unnamed', severity, node, peer, msp = null, channel = null } = labels;
  return {
    ...alert,
    name: alertname,
    severity: ALERT_SEVERITIES.find((one) => one === severity) ?? 'warning',
    cause: causeOf(labels),
    node: node ?? peer ?? null,
    msp,
    channel,
    labels,
  };
}

export function causeOf({ rule, incident, expires, alertname = '' }: Labels): AlertCause {
  if (rule !== undefined) {
    return { type: 'custom_rule', id: rule };
  }
  if (incident !== undefined) {
    return { type: 'incident', id: incident };
  }
  if (expires !== undefined) {
    return { type: 'expiry', id: expires };
  }
  return { type: alertname === STORE_ALERT_NAME ? 'store' : 'metrics', id: alertname };
}

/** Equal for all alerts of one cause. */
export function causeKey({ labels }: Pick<Alert, 'labels'>): string {
  const { type, id } = causeOf(labels);
  return `${type} ${id}`;
}

/** Renders each text in English under its name, and in Chinese with `_zh`. */
export const annotationsOf = (texts: Readonly<Record<string, Text>>): Labels =>
  Object.fromEntries(
    Object.entries(texts).flatMap(([name, text]) => {
      const { en, zh } = render(text);
      return Object.entries({ [name]: en, [`${name}_zh`]: zh });
    }),
  );

/** The most severe first, then the oldest. */
export function sortAlerts(alerts: readonly Alert[]): Alert[] {
  return alerts.toSorted(
    (a, b) =>
      Number(a.silenced) - Number(b.silenced) ||
      ALERT_SEVERITIES.indexOf(b.severity) - ALERT_SEVERITIES.indexOf(a.severity) ||
      ((a.since ?? '') < (b.since ?? '') ? -1 : 1),
  );
}
