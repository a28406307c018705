// Decides which incidents need no notification of their own, because the alert of another incident stands for them.
import { isDeepStrictEqual } from 'node:util';
import { EFFECTS, type Incident } from '#diagnosis/basics/incident.ts';
import { GENERAL_KINDS, type IncidentKind, WITHOUT_CAUSE } from '#diagnosis/basics/kinds.ts';
import { standsStill } from '#diagnosis/basics/standstill.ts';
import { responsibleFor } from '#diagnosis/incidents/isFaultOf.ts';
import { APART_MS, NOTICE_MS } from '#diagnosis/signals/durations.ts';
import type { Labels } from '../alerts/alerts.ts';
import { alertSeverityOf, isMoreUrgent } from '../alerts/alertSeverity.ts';
import { incidentLabels } from '../alerts/incidentAlerts.ts';
import { TRANSIENT_KINDS } from '../alerts/notificationDelay.ts';

/** A fault that returns within this time continues its alert, like `keep_firing_for` in a Prometheus rule. */
export const KEEP_FIRING_MS = 60_000;
/**
 * After a notification, news about the same fault waits this long, like `group_interval` in Alertmanager. The diagnosis changes often in
 * the first minutes, and somebody has already been called.
 */
export const GROUP_INTERVAL_MS = 120_000;

/** An incident as it is now, with the labels and the time of its last notification. */
export interface Notified {
  readonly incident: Incident;
  readonly labels: Labels;
  readonly at: number;
}

/** Nothing is ordered while an incident of these kinds is open. */
const STANDSTILLS: ReadonlySet<string | undefined> = new Set<IncidentKind>(['quorum_lost', 'no_leader']);

const SEVERITIES: readonly Incident['severity'][] = ['warning', 'error', 'critical'];

const startOf = ({ from }: Incident): number => Date.parse(from);
const endOf = ({ to }: Incident): number => (to === null ? Infinity : Date.parse(to));

/** These kinds say that something does not work. Another fault may be the reason. */
const isEffect = ({ kind }: Incident): boolean =>
  TRANSIENT_KINDS.has(kind) || WITHOUT_CAUSE.has(kind) || kind === 'quorum_lost' || kind === 'leader_flapping';

const isAlike = (a: Incident, b: Incident): boolean =>
  a.kind === b.kind &&
  a.channel === b.channel &&
  a.place.chaincode === b.place.chaincode &&
  (!GENERAL_KINDS.has(a.kind) || isDeepStrictEqual(a.subject, b.subject));

/** Whether an incident begins after another has ended, in the same place, and is no graver. */
function follows(first: Incident, next: Incident): boolean {
  if (startOf(next) < endOf(first) - APART_MS || next.accusation !== undefined) {
    return false;
  }
  const [known, named] = [responsibleFor(first), responsibleFor(next)];
  return (
    named.nodes.every((id) => known.nodes.includes(id)) &&
    named.organizations.every((id) => known.organizations.includes(id)) &&
    SEVERITIES.indexOf(next.severity) <= SEVERITIES.indexOf(first.severity)
  );
}

const recurs = (first: Incident, next: Incident): boolean => isAlike(first, next) && follows(first, next);

/** The lanes of an incident list the consenters of its channel. */
const orderersOf = ({ nodes, lanes }: Incident) => new Set([...nodes, ...lanes.map(({ node }) => node)]);

/** If two incidents of one ordering service each name most of its orderers, they have an orderer in common. */
const namesMostOrderers = ({ kind, lanes }: Incident): boolean => lanes.length > 0 || kind === 'quorum_lost';

const mayShareChannel = (a: Incident, b: Incident): boolean =>
  a.channel === null || b.channel === null || a.channel === b.channel;

/** A network may have several ordering services. */
function shareOrderingService(a: Incident, b: Incident): boolean {
  const isOfOneChannel = a.channel !== null && a.channel === b.channel;
  const isUndecided = mayShareChannel(a, b) && !(namesMostOrderers(a) && namesMostOrderers(b));
  return (
    a.area === 'ordering' &&
    b.area === 'ordering' &&
    (isOfOneChannel || isUndecided || !orderersOf(a).isDisjointFrom(orderersOf(b)))
  );
}

/** Alertmanager routes by these labels, so a notification with other values may have reached other people. */
function isRoutedAlike({ labels }: Notified, next: Incident): boolean {
  const { channel, msp = labels['msp'] } = incidentLabels(next);
  return msp === labels['msp'] && (labels['channel'] ?? channel) === channel;
}

/** Whether a further orderer has failed and stopped a channel. This cannot wait, because the first one may have been stopped on purpose. */
export function hasLostQuorumSince({ kind, node }: Labels, incident: Incident): boolean {
  const named = node?.split(',') ?? [];
  const blamed = incidentLabels(incident)['node']?.split(',') ?? [];
  return incident.kind === 'quorum_lost' && !STANDSTILLS.has(kind) && blamed.some((one) => !named.includes(one));
}

/** Misbehaviour needs other people and other steps than an outage. */
const cannotWait = ({ labels }: Notified, next: Incident): boolean =>
  next.accusation !== undefined || (next.to === null && hasLostQuorumSince(labels, next));

/** A reason why a notification stands for an overlapping incident. `at` is now, or the end of that incident. */
type Rule = (notified: Notified, next: Incident, at: number) => boolean;

const followsFromStandstill: Rule = (notified, next, at) => {
  const first = notified.incident;
  const isInStandstill =
    first.to === null ? STANDSTILLS.has(first.kind) || standsStill(first) : at - endOf(first) < GROUP_INTERVAL_MS;
  // Peers also fail to reach an ordering service that stands still, and look cut off until they have connected again.
  const looksCutOff = next.kind === 'node_cut_off' && mayShareChannel(first, next);
  const isOfService = shareOrderingService(first, next) && isEffect(next) && isRoutedAlike(notified, next);
  return first.area === 'ordering' && first.severity === 'critical' && isInStandstill && (looksCutOff || isOfService);
};

/** Further incidents of the same ordering service, or the same fault of a chaincode on other peers, wait for the group interval. */
const isEarlyNews: Rule = ({ incident: first, at: notifiedAt }, next, at) =>
  at - notifiedAt < GROUP_INTERVAL_MS &&
  (shareOrderingService(first, next) || (isAlike(first, next) && next.place.chaincode !== null));

/** When a node fails again, FTL often sees only an effect at first. */
const mayBeRelapse: Rule = ({ incident: first }, next, at) =>
  at - endOf(first) < GROUP_INTERVAL_MS &&
  isEffect(next) &&
  next.nodes.length > 0 &&
  next.area === first.area &&
  follows(first, next);

/** Applications report that a gateway does not respond, and the notification was about that gateway. */
const isReportOfGateway: Rule = ({ incident: first }, { kind, place }) =>
  kind === 'gateway_unreachable' && place.nodes.some((id) => first.nodes.includes(id));

const RULES = [followsFromStandstill, isEarlyNews, mayBeRelapse, isReportOfGateway];

const standsFor = (notified: Notified, next: Incident, now: number): boolean =>
  !cannotWait(notified, next) && RULES.some((rule) => rule(notified, next, Math.min(now, endOf(next))));

/** The recurrences of an incident's fault, oldest first. Each begins within a minute after the end of an earlier one. */
export function recurrencesOf(first: Incident, incidents: readonly Incident[]): Incident[] {
  const later = incidents
    .filter((next) => startOf(next) > startOf(first) && recurs(first, next))
    .toSorted((a, b) => startOf(a) - startOf(b));
  let end = endOf(first);
  return later.filter((next) => {
    const isInTime = startOf(next) - end <= KEEP_FIRING_MS;
    end = isInTime ? Math.max(end, endOf(next)) : end;
    return isInTime;
  });
}

/** Whether a notification stands for another incident: a recurrence, or an overlapping incident that is related or a mere consequence. */
export function covers(notified: Notified, next: Incident, incidents: readonly Incident[], now: number): boolean {
  const first = notified.incident;
  const overlaps = startOf(next) - endOf(first) <= KEEP_FIRING_MS && startOf(first) - endOf(next) <= NOTICE_MS;
  const isRecurrence = recurs(first, next) && recurrencesOf(first, incidents).includes(next);
  return !isMoreUrgent(next, notified.labels) && (isRecurrence || (overlaps && standsFor(notified, next, now)));
}

/** A fault and its recurrences as one incident, which has the texts of the part that ends last and the cost of all parts. */
export function withRecurrences(first: Incident, incidents: readonly Incident[]): Incident {
  const all = [first, ...recurrencesOf(first, incidents)];
  const last = all.reduce((a, b) => (endOf(b) > endOf(a) ? b : a));
  return { ...last, from: first.from, transactions: totalCost(all) };
}

export function totalCost(incidents: readonly Incident[]): Incident['transactions'] {
  const sums = EFFECTS.map((effect) => [effect, incidents.reduce((sum, one) => sum + one.transactions[effect], 0)]);
  return Object.fromEntries(sums) as Incident['transactions'];
}

/** Of incidents that are due together, the one that says most notifies first: the gravest, then a cause before its effects. */
export const byImportance = (a: Incident, b: Incident): number =>
  Number(alertSeverityOf(b) === 'critical') - Number(alertSeverityOf(a) === 'critical') ||
  SEVERITIES.indexOf(b.severity) - SEVERITIES.indexOf(a.severity) ||
  Number(isEffect(a)) - Number(isEffect(b)) ||
  startOf(a) - startOf(b);
