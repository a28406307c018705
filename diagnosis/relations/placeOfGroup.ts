import { starterOf } from '#trace/organizationOf.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { Place } from '../basics/incident.ts';
import { NEARLY_ALL, shareOf } from '../basics/statistics.ts';
import { refusalOf } from '../harm/errorGroups.ts';
import { failureOfCall, isStated } from '../harm/failureModes.ts';
import { placeAt } from '../harm/place.ts';
import type { Scene } from '../harm/scene.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Report } from '../signals/reports.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Ties } from './tieTransactions.ts';

/** Locates a group. The nodes of its main observation take precedence over the place of its harm. */
export function placeOfGroup(timeline: Timeline, { harm, nodes, area, kind, element }: Observation): Place {
  if (element?.organization !== undefined) {
    const stage = kind === 'organization_absent' || kind === 'policy_changed' ? 'endorse' : (harm?.place.stage ?? null);
    return { ...placeAt(timeline, null, [], element.organization), stage };
  }
  // The holder of a certificate may be a client, whose name other organisations must not see.
  const named = (kind === 'quorum_lost' ? nodes.filter((id) => !timeline.isPeer(id)) : nodes).filter(
    (id) => timeline.names.kindOf(id) !== 'client' && timeline.nodes.some((node) => node.id === id),
  );
  const isOrdering = area === 'ordering' && named.every((id) => timeline.isOrderer(id));
  // Results differ at the endorsers, so the gateway and the caller are not part of the place.
  if (kind === 'endorsements_differ') {
    return { ...placeAt(timeline, 'endorse', named), chaincode: element?.chaincode ?? null };
  }
  const { stage = isOrdering ? 'order' : null } = harm?.place ?? {};
  // If a whole node fails, every chaincode is affected, so the incident names none.
  const isOfNode = kind.startsWith('node_') || kind.startsWith('state_database_');
  const chaincode = isOfNode ? null : (element?.chaincode ?? harm?.place.chaincode ?? null);
  // A peer that waited for the ordering service is not the place of that service's fault.
  const waited = isOrdering && harm?.place.nodes.some((id) => timeline.names.kindOf(id) === 'peer');
  // Who loses the race for a key depends on timing, so the losers are the place only if no other organisation lost as well.
  const losers = harm?.key == null ? [] : uniqueIds(harm.transactions.map(({ summary }) => starterOf(summary)));
  if (losers.length > 1) {
    return { ...placeAt(timeline, stage, named), chaincode };
  }
  if (named.length === 0 && harm !== undefined) {
    return waited ? placeAt(timeline, 'order', []) : harm.place;
  }
  return { ...placeAt(timeline, stage, named), chaincode };
}

/** A chaincode's own error may still come from a node or a service that the chaincode needs. */
const isOfRequest = (call: ReadTransaction): boolean =>
  isStated(failureOfCall(call)) && failureOfCall(call) !== 'chaincode_error';

const isRefusal = ({ kind, failure, says }: Report): boolean =>
  (kind === 'request_refused' || kind === 'call_failed') && failure === null && !says.has('timed_out');

/** Gateways also log refusals that name no transaction. */
function wereRefused(group: Observation, harmed: Ties['harmed']): boolean {
  const untraced = factOf(group, 'untraced');
  const logged =
    factOf(group, 'errors')?.errors.map(({ report }) => report) ??
    (untraced?.isCounted === false ? [untraced.example] : []);
  return shareOf(logged, isRefusal) > 0.5 || shareOf(harmed, (call) => refusalOf(call) !== undefined) > 0.5;
}

export function sceneOf(timeline: Timeline, group: Observation, { harmed }: Ties): Scene {
  const { from, to, channel, nodes, affectedNodes = [], evidence, element } = group;
  const place = placeOfGroup(timeline, group);
  const failing = harmed.flatMap(({ errors }) => errors.flatMap(({ by, called }) => [by, called]));
  const involved = [nodes, place.nodes, affectedNodes, element?.nodes ?? [], evidence.map(({ node }) => node), failing];
  const scene = { from, to, channel, place, involved: new Set(uniqueIds(involved.flat())), transactions: harmed };
  const isOfRequests = shareOf(harmed, isOfRequest) >= NEARLY_ALL && nodes.length === 0;
  const sides = factOf(group, 'results')?.errors.flatMap((one) => one.sides.flat());
  return {
    ...scene,
    ...(sides && { disagreeing: uniqueIds(sides) }),
    records: new Set(evidence.flatMap(({ records }) => records)),
    isRefused: isOfRequests || wereRefused(group, harmed),
    isOfRequests,
  };
}
