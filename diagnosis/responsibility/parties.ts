import { memoised } from '#base/memoised.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { Responsibility, Side } from '../basics/responsibility.ts';
import type { Timeline } from '../signals/timeline.ts';

type OwnSide = Extract<Side, `own_${string}`>;

export const ORDERING_SERVICE: Responsibility = { side: 'ordering_service', organizations: [], isCertain: true };

export const asGuess = <Found extends Responsibility | null>(found: Found): Found =>
  found && { ...found, isCertain: false };

export const organizationOf = ({ evidence }: Timeline, node: string): string | null =>
  mspIdOf(node) ?? evidence.network.resolve({ id: node }).msp;

/** The nodes that the reader operates, as far as FTL can know: those whose logs it reads. */
const ownNodes = memoised((timeline: Timeline) =>
  timeline.nodes.map(({ id }) => id).filter((id) => timeline.hasLog(id)),
);

export const ownOrganizations = memoised((timeline: Timeline): readonly string[] =>
  uniqueIds(ownNodes(timeline).map((id) => organizationOf(timeline, id))),
);

export const readsLogs = (timeline: Timeline): boolean => ownNodes(timeline).length > 0;

export const readsOrderers = (timeline: Timeline): boolean => ownNodes(timeline).some((id) => timeline.isOrderer(id));

/** A member may give FTL the logs of only some of its nodes. */
export const isOwnNode = (timeline: Timeline, node: string): boolean =>
  timeline.hasLog(node) || ownOrganizations(timeline).includes(organizationOf(timeline, node) ?? '');

/**
 * Our side if one of the organisations is ours, because the reader can then act without calling anybody.
 * @param side which part of an own organisation is meant
 */
export function sideOfOrganizations(
  timeline: Timeline,
  named: readonly string[],
  side: OwnSide,
): Responsibility | null {
  const own = named.filter((one) => ownOrganizations(timeline).includes(one));
  if (own.length > 0) {
    return { side, organizations: own, isCertain: true };
  }
  // Without any log, FTL does not know who its reader is.
  const isKnown = named.length > 0 && ownOrganizations(timeline).length > 0;
  return isKnown ? { side: 'other_member', organizations: named, isCertain: true } : null;
}

/** Null if it is unknown whose nodes these are, as with bare addresses. */
export function sideOfNodes(timeline: Timeline, nodes: readonly string[], side: OwnSide): Responsibility | null {
  const { orderers = [], others = [] } = Object.groupBy(nodes, (id) =>
    timeline.isOrderer(id) ? 'orderers' : 'others',
  );
  const own = others.filter((id) => isOwnNode(timeline, id));
  const organizationsOf = (ids: readonly string[]) => uniqueIds(ids.map((id) => organizationOf(timeline, id)));
  if (own.length > 0) {
    return { side, organizations: organizationsOf(own), isCertain: true };
  }
  return orderers.length > 0 ? ORDERING_SERVICE : sideOfOrganizations(timeline, organizationsOf(others), side);
}
