import type { z } from 'zod';
import type { Frozen } from '#base/frozen.ts';
import type * as Json from '../schemas.ts';
import type { Alert } from './alerts.ts';
import type { AffectedNodes } from './alertSubject.ts';

const MAX_TEXT = 1000;

/** An alert as the API returns it. */
export type ListedAlert = Frozen<z.infer<typeof Json.Alert>>;

/** The form of an alert in the API, without the nodes to which its labels resolve. */
export function describeAlert(alert: Alert): Omit<ListedAlert, keyof AffectedNodes> {
  const { name, severity, node, msp, channel, since, silenced, labels, incident, until } = alert;
  const { summary, summary_zh: summaryZh, description, description_zh: descriptionZh } = alert.annotations;
  const { message, runbook_url: runbook } = alert.annotations;
  return {
    name,
    severity,
    node,
    msp,
    channel,
    summary: (summary ?? message ?? name).slice(0, MAX_TEXT),
    ...(summaryZh !== undefined && { translations: { 'zh-CN': summaryZh.slice(0, MAX_TEXT) } }),
    description: description?.slice(0, MAX_TEXT) ?? null,
    ...(descriptionZh !== undefined && { descriptionTranslations: { 'zh-CN': descriptionZh.slice(0, MAX_TEXT) } }),
    runbook: runbook !== undefined && isWebAddress(runbook) && runbook !== defaultRunbookUrl(name) ? runbook : null,
    since,
    silenced,
    labels,
    ...(incident !== undefined && { incident }),
    ...(until !== undefined && { until }),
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
