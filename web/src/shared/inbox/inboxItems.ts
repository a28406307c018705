import { valuesIn } from '#trace/texts/mapValues.ts';
import type { ListedRule } from '../api/rules.ts';
import type { Acknowledgement, Alert, FollowUp, IncidentSummary, NetworkFinding, Subject } from '../api/types.ts';
import { isSameSubject } from '../decisions/model/isSameSubject.ts';
import { gravestFirst, type Severity } from '../model/outcome.ts';
import type { FindingKind } from './findingKinds.ts';

export const GROUPS = ['needed', 'handled', 'review', 'over'] as const;
export type Group = (typeof GROUPS)[number];

export interface InboxSources {
  readonly incidents: readonly IncidentSummary[];
  readonly alerts: readonly Alert[];
  readonly networkFindings: readonly NetworkFinding[];
  readonly kinds: readonly FindingKind[];
  readonly rules: readonly ListedRule[];
  readonly acknowledgements: readonly Acknowledgement[];
  readonly followUps: readonly FollowUp[];
  /** Of the incidents and rules that FTL's own silences cover. */
  readonly silencedIds?: readonly string[];
}

/** It has one of the five sources, or only a follow-up. */
export interface InboxItem {
  readonly id: string;
  readonly group: Group;
  readonly severity: Severity;
  readonly incident?: IncidentSummary;
  readonly alert?: Alert;
  readonly finding?: NetworkFinding;
  readonly kind?: FindingKind;
  readonly rule?: ListedRule;
  readonly subject?: Acknowledgement['subject'];
  readonly acknowledgement?: IncidentSummary['acknowledgement'];
  readonly followUp?: FollowUp;
  /** Other reports of the same fault. */
  readonly repeats?: readonly InboxItem[];
}

/** By the code of a finding: the kinds of incidents, the causes of misconfigurations and the alerts that report the same fault. */
const SAME_FAULT: Readonly<Partial<Record<FindingKind['code'] | NetworkFinding['code'], readonly string[]>>> = {
  codes_diverge: ['ledgers_diverge', 'FtlLedgersDiverge'],
  block_hash_diverges: ['ledgers_diverge', 'FtlLedgersDiverge'],
  clock_skew: ['clock_skew'],
  records_altered: ['FtlRecordsAltered'],
  never_ordered: ['FtlNeverOrdered'],
  not_committed_by: ['FtlPartlyCommitted'],
  mvcc_conflict: ['FtlConflicts'],
  certificate_expired: ['certificate_expired', 'FtlCertificateExpires7d'],
  certificate_reported: ['certificate_expired', 'FtlCertificateExpires7d'],
  consenter_expires: ['certificate_expired', 'FtlCertificateExpires7d', 'FtlCertificateExpires30d'],
  consenter_wrong_name: ['certificate_wrong_name'],
  no_anchor_peers: ['cause.no_anchor_peers.title'],
  policy_unsatisfiable: ['cause.no_peer_combination.title'],
  collection_lacks_peers: ['cause.required_peer_count.title'],
  definition_pending: ['cause.definition_not_agreed.title', 'cause.definition_not_approved.title'],
  approvals_differ: ['cause.definition_not_agreed.title'],
};

const FOLLOW_UP_GROUPS = { open: 'needed', in_progress: 'handled', closed: null } as const;

const groupOf = (severity: Severity, isHandled: boolean): Group =>
  isHandled ? 'handled' : severity === 'info' ? 'review' : 'needed';

/** The gravest first, then the ended incidents in their order. A follow-up that is not closed decides the group of its subject. */
export function inboxItems(sources: InboxSources): InboxItem[] {
  const items = itemsOfSources(sources);
  for (const followUp of sources.followUps) {
    const group = FOLLOW_UP_GROUPS[followUp.state];
    const item = items.find(({ subject }) => subject !== undefined && isSameSubject(subject, followUp.subject));
    if (item === undefined) {
      items.push({ id: Object.values(followUp.subject).join('/'), group: group ?? 'over', severity: 'info', followUp });
    } else {
      Object.assign(item, { followUp, group: group ?? item.group });
    }
  }
  return [...gravestFirst(items.filter((item) => !hasEnded(item))), ...items.filter(hasEnded)];
}

const hasEnded = ({ incident }: InboxItem): boolean => incident?.to != null;

function itemsOfSources({
  incidents,
  alerts,
  networkFindings,
  kinds,
  rules,
  acknowledgements,
  silencedIds = [],
}: InboxSources): InboxItem[] {
  const currentOf = (subject: Subject) =>
    acknowledgements.find((one) => isSameSubject(one.subject, subject))?.current ?? null;
  const repeatsIncident = ({ labels }: Alert) => incidents.some(({ id }) => id === labels['incident']);
  return [
    ...incidents.map((incident): InboxItem => {
      const { id, severity, to, acknowledgement } = incident;
      const own = alerts.filter((alert) => alert.incident === id);
      const isSilenced = silencedIds.includes(id) || (own.length > 0 && own.every(({ silenced }) => silenced));
      const group = to === null ? groupOf(severity, acknowledgement !== null || isSilenced) : 'over';
      return { id, group, severity, incident, acknowledgement, subject: { type: 'incident', id } };
    }),
    ...alerts.flatMap((alert): InboxItem[] => {
      const { labels, severity } = alert;
      const silenced = alert.silenced || silencedIds.includes(labels['rule'] ?? '');
      const id = JSON.stringify(labels);
      return repeatsIncident(alert)
        ? []
        : [{ id, group: groupOf(severity, silenced), severity, alert: { ...alert, silenced } }];
    }),
    ...networkFindings.map((finding): InboxItem => {
      const { id, severity } = finding;
      const subject = { type: 'network_finding', id } as const;
      const acknowledgement = currentOf(subject);
      return { id, group: groupOf(severity, acknowledgement !== null), severity, finding, subject, acknowledgement };
    }),
    ...kinds.map((kind): InboxItem => {
      const { code, severity, open } = kind;
      const subject = { type: 'finding_kind', code } as const;
      // Single transactions fail in every network. Many of them make an incident.
      const group = open === 0 ? 'over' : severity === 'critical' ? 'needed' : 'review';
      return { id: code, group, severity, kind, subject, acknowledgement: currentOf(subject) };
    }),
    // While a rule has new findings, its alert asks for attention.
    ...rules.flatMap((rule): InboxItem[] => {
      const { id, severity, outcome, hasFailed } = rule;
      const group = outcome?.open === 0 && !hasFailed ? 'over' : 'review';
      return group === 'over' && outcome?.total === 0 ? [] : [{ id, group, severity, rule }];
    }),
  ];
}

function explains({ incident, alert }: InboxItem, item: InboxItem): boolean {
  const { kind, finding, rule } = item;
  const code = (kind ?? finding)?.code;
  if (code === undefined) {
    return incident === undefined
      ? rule !== undefined && alert?.labels['rule'] === rule.id
      : item.alert?.incident === incident.id;
  }
  if (incident?.kind === 'misconfiguration' && finding?.text !== undefined) {
    const { channel, place, texts } = incident;
    const names = valuesIn(finding.text);
    const isSameCode = finding.subject === channel || place.chaincode === null || names.includes(place.chaincode);
    return SAME_FAULT[code]?.includes(texts.title.id) === true && names.includes(channel ?? '') && isSameCode;
  }
  const isThere = (id: string) => finding?.subject === id || finding?.identities.includes(id);
  return (
    SAME_FAULT[code]?.includes(incident?.kind ?? alert?.name ?? '') === true &&
    (finding === undefined || (incident ?? alert)?.nodes.some(isThere) === true)
  );
}

const isFollowed = ({ followUp }: InboxItem): boolean => followUp !== undefined && followUp.state !== 'closed';

/** Whether incidents account for all transactions with this finding. */
export const isExplained = (item: InboxItem): boolean =>
  item.kind !== undefined && (item.kind.review?.explained ?? 0) >= item.kind.count && !isFollowed(item);

/** One item for each fault: what an open incident or a firing alert also reports moves into its item. */
export function oneForEachFault(items: readonly InboxItem[]): InboxItem[] {
  const causes = items.filter(({ incident, alert }) => incident?.to === null || alert !== undefined);
  const byCause = Map.groupBy(items, (item) =>
    isFollowed(item) ? undefined : causes.find((cause) => explains(cause, item)),
  );
  const within = (cause?: InboxItem): InboxItem[] =>
    (byCause.get(cause) ?? []).map((item) => Object.assign({ repeats: within(item) }, item));
  return within();
}
