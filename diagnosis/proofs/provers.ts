// The proofs in which one record states the fault.
import { CONTAINER_EXITS, PRESSURES } from '#trace/record/containerEvent.ts';
import { EXITS, type NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { causeOf, hasSeveralCauses, isHearsay, isSpecific } from '../causes/findCause.ts';
import { APART_MS, IN_FLIGHT_MS } from '../signals/durations.ts';
import type { Report } from '../signals/reports.ts';
import { endOf } from '../signals/time.ts';
import { startBetween } from './ownRecords.ts';
import { allOf, type Prover, prover } from './prover.ts';

/** The events in which a node or an error states the fault itself, whatever their words. */
const EVENTS: Partial<Record<NodeEventKind, IncidentKind>> = {
  certificate_expired: 'certificate_expired',
  disk_full: 'disk_full',
  channel_stopped: 'channel_stopped',
  state_database_unreachable: 'state_database_unavailable',
  consenter_removed: 'orderer_removed',
};

const isLogged = ({ source }: Report): boolean => source !== 'probe';

/** Each blamed node logged its exit or its fault. A start proves that the process before it has ended. */
export const ownLog = prover('own_log', (claim, cited, timeline) => {
  const { kind, nodes, from } = claim;
  const isLastWord = (one: Report) =>
    (kind.startsWith('node_') && EXITS.has(one.kind)) ||
    (kind === 'network_stopped' && one.kind === 'stopped') ||
    EVENTS[one.kind] === kind ||
    causeOf(one.message)?.incident === kind;
  const own = cited.reports().filter((one) => isLogged(one) && isLastWord(one));
  const startOf = (id: string) =>
    kind === 'node_down' || kind === 'node_crashing'
      ? startBetween(timeline, id, from - IN_FLIGHT_MS, endOf(claim) + APART_MS)
      : undefined;
  return allOf(nodes.map((id) => (own.find(({ node }) => node === id) ?? startOf(id))?.record));
});

/** The events that prove a kind. A database or a chaincode is unavailable after an exit and during a pause. */
const PLATFORM_EVENTS: Partial<Record<IncidentKind, readonly string[]>> = {
  node_down: CONTAINER_EXITS,
  node_crashing: CONTAINER_EXITS,
  node_frozen: ['paused'],
  resource_pressure: PRESSURES,
};

/** The platform reported an event that is a fault of this kind. */
export const platformEvent = prover('platform_event', ({ kind }, cited) => {
  const events = PLATFORM_EVENTS[kind] ?? [...CONTAINER_EXITS, 'paused'];
  const stating = cited.facts('container.event').find(({ record }) => events.includes(record.ftl.container!.event));
  return allOf([stating?.id]);
});

/** Whether a report states this kind of fault, and the catalogue knows no other cause of it. */
function states({ kind: event, message, release }: Report, kind: IncidentKind): boolean {
  const cause = causeOf(message, release);
  if (cause === null || hasSeveralCauses(cause) || isHearsay(message, cause)) {
    return EVENTS[event] === kind;
  }
  // These two kinds stand for any reason that has no kind of its own.
  const isOfKind = cause.incident === kind || kind === 'repeated_error' || kind === 'misconfiguration';
  return EVENTS[event] === kind || (isOfKind && isSpecific(cause));
}

export const statingError = prover('error', ({ kind }, cited) =>
  allOf([cited.reports().find((one) => isLogged(one) && states(one, kind))?.record]),
);

/** A node responded to FTL with the fault. A timeout does not count. */
export const probeResponse = prover('probe', ({ kind }, cited) =>
  allOf([cited.reports().find((one) => !isLogged(one) && one.kind !== 'not_answering' && states(one, kind))?.record]),
);

const saying = (phrase: 'following' | 'evicted'): Prover =>
  prover('error', (_claim, cited) => allOf([cited.reports().find(({ says }) => says.has(phrase))?.record]));

/** An orderer logged that the channel does not list it. That a channel does not exist has several causes. */
export const unlistedConsenter = saying('following');

export const evictedConsenter = saying('evicted');

/** Two running nodes each reported the other as unreachable. */
export const mutualFailures = prover('both_ends', (_claim, cited) => {
  const failed = cited.reports().filter((one) => isLogged(one) && one.other !== null);
  const answerTo = (one: Report) => failed.find(({ node, other }) => node === one.other && other === one.node);
  const first = failed.find(answerTo);
  return allOf([first?.record, first && answerTo(first)?.record]);
});
