import { MINUTE_MS } from '#base/timeUnits.ts';
import { distinct } from '#trace/findings/wording.ts';
import { alertOf, causeKey, causeOf, type Labels } from '../alerts/alerts.ts';
import { isFiring, type TrackedAlert } from '../alerts/alertTracker.ts';
import { repeatsAlert } from '../grouping/faults.ts';
import { cameWith, explains, isCritical, isSymptom } from '../grouping/symptoms.ts';
import type { AlertEnd, AlertState, Condition } from './alertState.ts';
import { type Evaluation, isBehind } from './evaluation.ts';

/** A firing alert waits this long for other nodes with the same alert. */
const WAIT_MS = MINUTE_MS;
/** A symptom also waits for an incident that explains it, and longer while incidents may be missing. */
const SYMPTOM_WAIT_MS = { current: 2 * MINUTE_MS, behind: 5 * MINUTE_MS };
const MAX_LISTED = 5;

const LOST = {
  withdrawn: 'true',
  description: 'FTL no longer has the metrics or the history that this alert needs. The fault may still exist.',
  description_zh: 'FTL 已不再拥有本告警所需的指标或历史数据。故障可能仍然存在。',
};

/** Returns one alert for each rule on metrics that reports a fault of its own, however many nodes and channels it fires for. */
export function builtInConditions(states: readonly AlertState[], evaluation: Evaluation, now: number): Condition[] {
  const active = evaluation.builtIn?.alerts.filter(({ endedAt }) => endedAt === null) ?? [];
  const sentOf = (alert: TrackedAlert) => states.find((one) => causeKey(one) === causeKey(alert));
  // A pending alert continues a sent one, because each rule is pending again after a restart of FTL.
  const notified = active.filter((alert) => covers(sentOf(alert)?.labels, alert));
  const news = active.filter((alert) => isFiring(alert) && !notified.includes(alert));
  const symptomWaitMs = SYMPTOM_WAIT_MS[evaluation.report === null || isBehind(evaluation) ? 'behind' : 'current'];
  const byUrgency = news.toSorted((a, b) => Number(isCritical(b)) - Number(isCritical(a)) || a.activeAt - b.activeAt);
  for (const alerts of Map.groupBy(byUrgency, causeKey).values()) {
    const own = alerts.filter((alert) => !isExplained(alert, { states, notified }, evaluation, now));
    const waitMs = isSymptom(alerts[0]!) ? symptomWaitMs : WAIT_MS;
    notified.push(...(own.some(({ firedAt }) => now - firedAt! >= waitMs) ? own : []));
  }
  return Array.from(Map.groupBy(notified, causeKey).values(), (alerts) => {
    const sent = sentOf(alerts[0]!)?.labels;
    const isKnown = sent !== undefined && alerts.every((alert) => covers(sent, alert));
    const labels = isKnown ? sent : sharedLabels([...alerts.map((alert) => alert.labels), ...(sent ? [sent] : [])]);
    const startsAt = Math.min(...alerts.map(({ activeAt }) => activeAt));
    return { alert: alertOf(labels, describe(alerts), startsAt) };
  });
}

/** The end of an alert whose rule has no result for its nodes; null while that proves nothing. */
export function endOfBuiltIn(labels: Labels, { builtIn, storeFailure }: Evaluation, now: number): AlertEnd | null {
  const end = builtIn === undefined ? 'lost' : builtIn.endOf(labels, now);
  return end === null || storeFailure !== null ? null : { annotations: end === 'lost' ? LOST : {}, endsAt: now };
}

function isExplained(
  alert: TrackedAlert,
  { states, notified }: { readonly states: readonly AlertState[]; readonly notified: readonly TrackedAlert[] },
  { report, builtIn }: Evaluation,
  now: number,
): boolean {
  // A rule outlasts its cause by its window. If it fires for a further `for`, it reports a fault of its own.
  const isRecent = (end: number | null) =>
    end === null || now - end < builtIn!.echoMs(alert.name) + alert.forMs + WAIT_MS;
  const isCause = (other: TrackedAlert) => isRecent(other.endedAt) && repeatsAlert(alert, other);
  if (builtIn!.alerts.some(isCause) || notified.some((other) => cameWith(alert, other))) {
    return true;
  }
  return report === null
    ? isSymptom(alert) &&
        states.some(({ labels, phase }) => causeOf(labels).type === 'incident' && phase !== 'resolved')
    : report.incidents.some((one) => isRecent(one.to === null ? null : Date.parse(one.to)) && explains(one, alert));
}

/** Whether a notification with these labels has told of the alert. */
const covers = (sent: Labels | undefined, { labels }: TrackedAlert): boolean =>
  sent !== undefined &&
  ['node', 'msp', 'channel'].every((name) => sent[name]?.split(',').includes(labels[name] ?? '') ?? true);

/** Receivers and silences match `channel` and `msp`, so the alert has these labels only if all its parts agree. */
function sharedLabels(all: readonly Labels[]): Labels {
  const valuesOf = (name: string) => distinct(all.flatMap((labels) => (labels[name] ?? '').split(','))).toSorted();
  const shared = ['alertname', 'severity', 'node', 'msp', 'channel']
    .map((name) => [name, valuesOf(name)] as const)
    .filter(([name, values]) => !values.includes('') && (values.length === 1 || name === 'node'));
  return { ...Object.fromEntries(shared.map(([name, values]) => [name, values.join(',')])), builtin: 'true' };
}

/** The texts of the first alert, and the summaries of the next. */
function describe([first, ...others]: readonly TrackedAlert[]): Labels {
  const more = others.length === 0 ? '' : ` (+${others.length})`;
  const texts = ['', '_zh'].flatMap((language) => {
    const said = ({ annotations }: TrackedAlert, name: string) =>
      annotations[name + language] ?? annotations[name] ?? '';
    const listed = others.slice(0, MAX_LISTED).map((one) => said(one, 'summary'));
    return [
      [`summary${language}`, said(first!, 'summary') + more],
      [`description${language}`, [said(first!, 'description'), ...listed].join('\n').trim()],
    ];
  });
  return Object.fromEntries(texts) as Labels;
}
