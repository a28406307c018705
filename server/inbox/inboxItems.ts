import { gravestFirst } from '#trace/severities.ts';
import { type Acknowledgements, currentAcknowledgement } from '../incidents/describeIncident.ts';
import { textOfSubject } from '../journal/subjects.ts';
import { groupByFault } from '../monitoring/grouping/faults.ts';
import { GROUPS, type InboxItem, type Report } from './schemas.ts';

type ListOf<Field extends keyof Report> = readonly NonNullable<Report[Field]>[];

export interface InboxSources {
  readonly incidents: ListOf<'incident'>;
  readonly alerts: ListOf<'alert'>;
  readonly networkFindings: ListOf<'finding'>;
  readonly kinds: ListOf<'kind'>;
  readonly rules: ListOf<'rule'>;
  readonly followUps: ListOf<'followUp'>;
  readonly acknowledgements: Acknowledgements;
  /** IDs of the incidents and custom rules that FTL's silences cover. */
  readonly silencedIds: readonly string[];
}

const FOLLOW_UP_GROUPS = { open: 'needed', in_progress: 'handled', closed: null } as const;

const groupOf = (severity: Report['severity'], isHandled: boolean): Report['group'] =>
  isHandled ? 'handled' : severity === 'info' ? 'review' : 'needed';

/** The most severe reports come first, and ended incidents last. A follow-up that is not closed decides the group of its subject. */
export function allReports(sources: InboxSources): Report[] {
  const reports = reportsOfSources(sources);
  for (const followUp of sources.followUps) {
    const group = FOLLOW_UP_GROUPS[followUp.state];
    const text = textOfSubject(followUp.subject);
    const report = reports.find(({ subject }) => subject !== undefined && textOfSubject(subject) === text);
    if (report === undefined) {
      reports.push({
        id: Object.values(followUp.subject).join('/'),
        group: group ?? 'over',
        severity: 'info',
        followUp,
      });
    } else {
      Object.assign(report, { followUp, group: group ?? report.group });
    }
  }
  return [...gravestFirst(reports.filter((report) => !hasEnded(report))), ...reports.filter(hasEnded)];
}

const hasEnded = ({ incident }: Report): boolean => incident?.to != null;

function reportsOfSources(sources: InboxSources): Report[] {
  const { incidents, alerts, networkFindings, kinds, rules, acknowledgements, silencedIds } = sources;
  return [
    ...incidents.map((incident): Report => {
      const { id, to, acknowledgement, isNotice } = incident;
      const severity = isNotice ? 'info' : incident.severity;
      const own = alerts.filter((alert) => alert.incident === id);
      const isSilenced = silencedIds.includes(id) || (own.length > 0 && own.every(({ silenced }) => silenced));
      const group = to === null ? groupOf(severity, acknowledgement !== null || isSilenced) : 'over';
      return { id, group, severity, incident, acknowledgement, subject: { type: 'incident', id } };
    }),
    ...alerts
      .filter(({ labels }) => !incidents.some(({ id }) => id === labels['incident']))
      .map((alert): Report => {
        const { labels, severity } = alert;
        const silenced = alert.silenced || silencedIds.includes(labels['rule'] ?? '');
        const group = groupOf(severity, silenced);
        return { id: JSON.stringify(labels), group, severity, alert: Object.assign({}, alert, { silenced }) };
      }),
    ...networkFindings.map((finding): Report => {
      const { id, severity } = finding;
      const subject = { type: 'network_finding', id } as const;
      const acknowledgement = currentAcknowledgement(acknowledgements, subject);
      return { id, group: groupOf(severity, acknowledgement !== null), severity, finding, subject, acknowledgement };
    }),
    ...kinds.map((kind): Report => {
      const { code, severity, open } = kind;
      const subject = { type: 'finding_kind', code } as const;
      const acknowledgement = currentAcknowledgement(acknowledgements, subject);
      // Only critical findings need attention, because single transactions fail in every network, and many failures raise an incident.
      const group = open === 0 ? 'over' : severity === 'critical' ? 'needed' : 'review';
      return { id: code, group, severity, kind, subject, acknowledgement };
    }),
    // A rule is never in the group `needed`. Its alert is, while the rule has new findings.
    ...rules.flatMap((rule): Report[] => {
      const { id, severity, outcome, hasFailed } = rule;
      const group = outcome?.open === 0 && !hasFailed ? 'over' : 'review';
      return group === 'over' && outcome?.total === 0 ? [] : [{ id, group, severity, rule }];
    }),
  ];
}

const isFollowed = ({ followUp }: Report): boolean => followUp !== undefined && followUp.state !== 'closed';

/** Whether incidents explain all transactions with this finding, and nobody is following it up. */
export const isExplained = (report: Report): boolean =>
  report.kind !== undefined && report.kind.explained >= report.kind.count && !isFollowed(report);

/** Returns one item per fault, in group order. A duplicate report is nested under its cause, unless it has a follow-up. */
export function oneForEachFault(reports: readonly Report[]): InboxItem[] {
  return groupByFault(reports, isFollowed).toSorted((a, b) => GROUPS.indexOf(a.group) - GROUPS.indexOf(b.group));
}
