// Decides which incidents, alerts and findings report the same fault. The list of alerts, the inbox and the notifications read the result.
import type { Incident } from '#diagnosis/basics/incident.ts';
import type { Alert } from '../alerts/alerts.ts';
import { affectedNodes } from '../alerts/alertSubject.ts';
import type { ListedAlert } from '../alerts/describeAlert.ts';
import { type NodeRef, nodeRefOf } from '../metricsSource.ts';
import { labelsToAgree } from './sameFault.ts';

type ReportedAlert = Pick<ListedAlert, 'name' | 'labels' | 'incident'>;

interface ReportedIncident extends Pick<Incident, 'id' | 'kind' | 'to' | 'channel' | 'nodes'> {
  readonly causeId?: string | undefined;
  readonly place: Pick<Incident['place'], 'chaincode'>;
}

interface ReportedFinding {
  readonly code: string;
  readonly subject: string;
  readonly identities: readonly string[];
  readonly channel?: string | undefined;
  readonly chaincode?: string | undefined;
}

/** A report of a fault. It has at most one of these fields. */
interface FaultReport {
  readonly incident?: ReportedIncident | undefined;
  /** An alert that `linkToIncident` has returned. */
  readonly alert?: (ReportedAlert & { readonly nodes: readonly string[] }) | undefined;
  /** A finding about the network. */
  readonly finding?: ReportedFinding | undefined;
  /** All findings of transactions that have one code. */
  readonly kind?: { readonly code: string } | undefined;
  /** A custom rule with its findings. */
  readonly rule?: { readonly id: string } | undefined;
}

/** @param targets the monitored nodes, by whose addresses an alert may name a node */
export function repeatsIncident(alert: Alert, incident: Incident, targets: readonly NodeRef[] = []): boolean {
  const { kind, channel, nodes } = incident;
  const equal = labelsToAgree(kind, alert.name);
  if (equal === undefined || (alert.channel !== null && channel !== null && alert.channel !== channel)) {
    return false;
  }
  const known = [...targets, ...nodes.map((id) => nodeRefOf(id, 'peer'))];
  return !equal.includes('node') || affectedNodes(alert, known).nodes.some((id) => nodes.includes(id));
}

export const repeatsAlert = (alert: ReportedAlert, cause: ReportedAlert): boolean =>
  labelsToAgree(cause.name, alert.name)?.every((label) => cause.labels[label] === alert.labels[label]) === true;

/** Gives an alert the ID of the first open incident that is the same fault. */
export function linkToIncident(alert: Alert, open: readonly Incident[], targets: readonly NodeRef[]): Alert {
  const incident = open.find((one) => repeatsIncident(alert, one, targets));
  return incident === undefined ? alert : { ...alert, incident: incident.id };
}

/** The name of an incident or an alert in the table of same faults. */
const nameOf = ({ incident, alert }: FaultReport): string =>
  incident?.kind === 'misconfiguration' ? `cause.${incident.causeId}` : (incident?.kind ?? alert!.name);

function findingRepeats({ code, subject, identities, ...finding }: ReportedFinding, cause: FaultReport): boolean {
  const equal = labelsToAgree(nameOf(cause), code);
  if (equal === undefined) {
    return false;
  }
  if (equal.includes('node')) {
    return (cause.incident ?? cause.alert)!.nodes.some((id) => subject === id || identities.includes(id));
  }
  const { channel, place } = cause.incident!;
  const isOfChaincode = subject === channel || place.chaincode === null || finding.chaincode === place.chaincode;
  return finding.channel === channel && isOfChaincode;
}

/** @param cause an open incident or a firing alert */
function repeats({ alert, finding, kind, rule }: FaultReport, cause: FaultReport): boolean {
  if (alert?.incident !== undefined) {
    return alert.incident === cause.incident?.id;
  }
  if (alert !== undefined) {
    return cause.alert !== undefined && repeatsAlert(alert, cause.alert);
  }
  if (rule !== undefined) {
    return cause.alert?.labels['rule'] === rule.id;
  }
  if (kind !== undefined) {
    return labelsToAgree(nameOf(cause), kind.code) !== undefined;
  }
  return finding !== undefined && findingRepeats(finding, cause);
}

/**
 * Returns the reports that repeat no other, each with its direct and indirect repeats. Of several causes, the first takes a repeat.
 * @param standsAlone whether a report is kept apart from its cause
 */
export function groupByFault<T extends FaultReport>(
  reports: readonly T[],
  standsAlone: (report: T) => boolean,
): (T & { readonly repeats: T[] })[] {
  const causes = reports.filter(({ incident, alert }) => incident?.to === null || alert !== undefined);
  const byCause = Map.groupBy(reports, (report) =>
    standsAlone(report) ? undefined : causes.find((cause) => repeats(report, cause)),
  );
  const repeatsOf = (cause: T): T[] => byCause.get(cause)?.flatMap((one) => [one].concat(repeatsOf(one))) ?? [];
  return (byCause.get(undefined) ?? []).map((report) => Object.assign({}, report, { repeats: repeatsOf(report) }));
}
