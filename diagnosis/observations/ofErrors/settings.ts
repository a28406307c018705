import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { type Change, changesOf, isNamedIn } from '../../signals/changes.ts';
import { isUntraced } from '../../signals/reports.ts';
import { between, firstAfter, isWithin, lastUntil } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import type { End } from '../../signals/episodes.ts';
import type { Errors, ReportedCause } from './reportedCauses.ts';
import { APART_MS, NOTICE_MS, SETTLING_MS, STARTUP_MS } from '../../signals/durations.ts';
import type { Observation } from '../observation.ts';
import type { Signals } from '../signals.ts';
import { chaincodeOf, errorObserver, type Particulars, refusalEnd, successEnd } from './errorEpisodes.ts';

/** Finds failures that are caused by a setting of a channel, a node or a chaincode, or by a caller's clock, and failures that may be. */
export const setting = errorObserver({
  kinds: ['misconfiguration', 'clock_skew', 'transactions_failing'],
  subjectOf: (error, signals) => (isOfAbsentPeer(signals, error) ? null : subjectOf(error)),
  endOf: (timeline, errors, overdueMs) => (isOfChaincode(errors) ? nextCall : refusalEnd)(timeline, errors, overdueMs),
  locate({ timeline }, { errors }) {
    if (wasTransient(timeline, errors)) {
      return null;
    }
    const known = isOfChaincode(errors) ? aboutChaincode(timeline, errors) : {};
    const organization = missingOrganization(timeline, errors);
    return organization === null ? known : { ...known, element: { ...known.element, organization } };
  },
});

/** Gateways only report that they lack an organisation's endorsers. A client can ask for any name, so it must be that of a member. */
function missingOrganization({ evidence: { network }, channels }: Timeline, errors: Errors): string | null {
  const named = theOnly(errors.flatMap(({ report }) => (isUntraced(report) ? [] : [report.missingOrganization])));
  const members = channels.flatMap((channel) => network.config(channel, Infinity)?.organizations ?? []);
  return members.some(({ msp }) => msp === named) ? named : null;
}

/** Without anchor peers, a gateway also finds no combination of peers. Any other error is an observation of its own. */
const subjectOf = ({ kind, cause }: ReportedCause): string =>
  kind === 'clock_skew'
    ? kind
    : `misconfiguration ${cause?.id === 'no_peer_combination' || cause?.id === 'no_anchor_peers' ? 'peers' : cause?.id}`;

/** The latest change that the errors name, or that concerns their chaincode. */
function changeBefore(timeline: Timeline, errors: Errors): Change | undefined {
  const { at, report } = errors[0]!;
  return between(changesOf(timeline), at - MINUTE_MS, report.at).findLast(
    (one) =>
      (isNamedIn(one, report.message) || one.chaincode === chaincodeOf(errors)) &&
      errors.every((error) => error.report.channel === one.channel),
  );
}

/** The change that an incident of these errors names as their likely reason. */
export function changeBehind(
  timeline: Timeline,
  { kind, fact, area, element }: Observation<'errors'>,
): Change | undefined {
  const isOfSetting = kind === 'misconfiguration' || kind === 'transactions_failing';
  const isOfOne = isOfChaincode(fact.errors) && (area === 'ordering' || element?.chaincode != null);
  return isOfSetting && isOfOne ? changeBefore(timeline, fact.errors) : undefined;
}

function aboutChaincode(timeline: Timeline, errors: Errors): Particulars {
  const { report, kind, transaction } = errors[0]!;
  if (errors.some((one) => one.transaction?.submission != null)) {
    return { area: 'ordering' };
  }
  const [chaincode, ...others] = uniqueIds(errors.map((one) => one.chaincode));
  if (chaincode === undefined || others.length > 0) {
    return { area: 'chaincode' };
  }
  const isSingle = errors.length === 1 && transaction !== null;
  // An unreachable peer can cause a single failure, or leave a collection with too few peers.
  const mayBeOfPeer = isSingle || report.says.has('too_few_collection_peers');
  const isAmbiguous = kind === 'misconfiguration' && mayBeOfPeer && changeBefore(timeline, errors) === undefined;
  return {
    area: 'chaincode',
    element: { chaincode },
    isAmbiguous,
    ...(isAmbiguous && isSingle && { severity: 'warning' }),
  };
}

const isOfChaincode = (errors: Errors): boolean => errors[0]!.kind !== 'clock_skew' && chaincodeOf(errors) !== null;

function nextCall(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const { report, transaction } = errors.at(-1)!;
  const chaincode = chaincodeOf(errors.toReversed())!;
  // After a failed transaction, require a commit. A query needs no other organisation and none of their private data.
  const like = transaction?.summary.state === 'query' ? { chaincode } : { chaincode, isCommitted: true };
  const successAfter = (after: number) => timeline.evidence.firstSuccess({ ...like, after });
  // A success proves nothing if other calls also succeeded between the errors.
  const isPartial = overdueMs > 0 && (successAfter(report.at - overdueMs / 2) ?? Infinity) < report.at;
  return successEnd(timeline, errors, successAfter(report.at), isPartial ? overdueMs : 0);
}

const lacksEndorsers = ({ cause }: ReportedCause): boolean =>
  cause?.id === 'no_peer_combination' || cause?.id === 'endorsers_unavailable';
const isOfMissingPeers = (error: ReportedCause): boolean =>
  lacksEndorsers(error) || error.cause?.id === 'no_anchor_peers';

/**
 * Whether too few peers were known only briefly, under one configuration. The log may not show the start or the outage that preceded it.
 */
function wasTransient(timeline: Timeline, errors: Errors): boolean {
  const [from, { at, report }] = [errors[0]!.at, errors.at(-1)!];
  const to = from + NOTICE_MS;
  const { life, starts, work } = timeline.node(report.node);
  const mayHaveStarted = lastUntil(starts, from) === undefined && lastUntil(life, from - NOTICE_MS) === undefined;
  const peers = timeline.nodes.filter(({ id }) => timeline.isPeer(id));
  // A new process finds all peers again, which says nothing about the errors of the old one.
  const until = Math.min(to, firstAfter(starts, at)?.at ?? Infinity);
  const hasFoundPeer = peers.some(({ contacts }) => between(contacts, at, until).some(({ by }) => by === report.node));
  const configs = timeline.evidence.network.configs(report.channel ?? '');
  return (
    errors.every(lacksEndorsers) &&
    !configs.some((one) => isWithin(Date.parse(one.at), { from, to }, SECOND_MS)) &&
    (hasFoundPeer || (mayHaveStarted && between(work, at, to).length > 0))
  );
}

/** After a start, gossip needs up to a minute. It needs less if the gateway soon finds a peer of each other organisation. */
function isGossipStarting(timeline: Timeline, gateway: string, at: number): boolean {
  const start = timeline.lastStart(gateway, at);
  if (at - start >= STARTUP_MS) {
    return false;
  }
  const others = timeline.nodes.filter(
    ({ id }) => timeline.isPeer(id) && ![null, mspIdOf(gateway)].includes(mspIdOf(id)),
  );
  const found = others.filter(({ contacts }) =>
    between(contacts, start, at - SETTLING_MS).some(({ by }) => by === gateway),
  );
  const organizations = new Set(found.map(({ id }) => mspIdOf(id)));
  return found.length === 0 || others.some(({ id }) => !organizations.has(mspIdOf(id)));
}

/** Whether too few peers were known only because a peer was unavailable or gossip had just started. */
function isOfAbsentPeer({ timeline, outages }: Signals, error: ReportedCause): boolean {
  const { at, report } = error;
  if (!lacksEndorsers(error) && !report.says.has('too_few_collection_peers')) {
    return false;
  }
  const hasNoAnchors = timeline.evidence.network
    .config(report.channel ?? '', Infinity)
    ?.organizations.every(({ anchor_peers: anchors = [] }) => anchors.length === 0);
  const peer = report.other ?? report.node;
  const recent = lacksEndorsers(error) ? [] : between(timeline.reports, at - MINUTE_MS, report.at);
  return (
    (isGossipStarting(timeline, report.node, at) && isOfMissingPeers(error) && hasNoAnchors !== true) ||
    recent.some(({ node, says }) => node === peer && says.has('member_expired')) ||
    outages.some((one) => timeline.isPeer(one.node) && isWithin(at, one, APART_MS, NOTICE_MS))
  );
}
