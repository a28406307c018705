import type { z } from 'zod';
import type { Frozen } from '#base/frozen.ts';
import type * as Json from '../schemas.ts';

/** An alert as the API returns it, before its labels are resolved to nodes. */
export interface Alert extends Frozen<Omit<z.infer<typeof Json.Alert>, 'nodes' | 'organisation'>> {
  /** IDs of the nodes, if they are known without the labels. */
  readonly nodes?: readonly string[];
}

/** A source of firing alerts. */
export interface AlertSource {
  readonly kind: 'alertmanager' | 'prometheus' | 'own';
  /** @throws MonitoringError */
  active(): Promise<readonly Alert[]>;
}

const MAX_TEXT = 1000;
const SEVERITIES = ['critical', 'warning', 'info'] as const;

/** Creates an alert from the labels and annotations of a Prometheus rule. */
export function alertOf(
  labels: Readonly<Record<string, string>>,
  annotations: Readonly<Record<string, string>>,
  since: string | null,
  silenced: boolean,
): Alert {
  const { alertname = 'unnamed', severity, node, peer, msp, channel } = labels;
  const { summary, summary_zh: summaryZh, description, description_zh: descriptionZh } = annotations;
  const { message, runbook_url: runbook } = annotations;
  return {
    name: alertname,
    severity: SEVERITIES.find((one) => one === severity) ?? 'warning',
    node: node ?? peer ?? null,
    msp: msp ?? null,
    channel: channel ?? null,
    summary: (summary ?? message ?? alertname).slice(0, MAX_TEXT),
    ...(summaryZh !== undefined && { translations: { 'zh-CN': summaryZh.slice(0, MAX_TEXT) } }),
    description: description?.slice(0, MAX_TEXT) ?? null,
    ...(descriptionZh !== undefined && { descriptionTranslations: { 'zh-CN': descriptionZh.slice(0, MAX_TEXT) } }),
    runbook:
      runbook !== undefined && isWebAddress(runbook) && runbook !== defaultRunbookUrl(alertname) ? runbook : null,
    since,
    silenced,
    labels,
  };
}

/** The `runbook_url` in FTL's bundled Prometheus rules. The page links to its own copy instead, which works at any address. */
function defaultRunbookUrl(alertName: string): string {
  return `http://localhost:3850/runbooks/${alertName}`;
}

/** Only http and https URLs become links, because anybody may have written the rule. */
function isWebAddress(text: string): boolean {
  const protocol = URL.parse(text)?.protocol;
  return text.length <= MAX_TEXT && (protocol === 'https:' || protocol === 'http:');
}

/** The most severe first, then the oldest. */
export function sortAlerts<T extends Alert>(alerts: readonly T[]): T[] {
  return alerts.toSorted(
    (a, b) =>
      Number(a.silenced) - Number(b.silenced) ||
      SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
      ((a.since ?? '') < (b.since ?? '') ? -1 : 1),
  );
}
