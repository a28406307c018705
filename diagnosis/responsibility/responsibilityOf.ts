import type { Place } from '../basics/incident.ts';
import { CANNOT_TELL, type Responsibility } from '../basics/responsibility.ts';
import type { Fault, SideRule } from './fault.ts';
import { asGuess } from './parties.ts';
import * as applications from './rules/applications.ts';
import * as connections from './rules/connections.ts';
import * as nodes from './rules/nodes.ts';

/** The first rule that applies decides. */
const SIDE_RULES: readonly SideRule[] = [
  // These explain why a node only seems to be at fault.
  connections.monitoring,
  nodes.accusedOrderer,
  connections.pathToMembers,
  connections.brokenConnection,
  connections.pathToOrderers,
  connections.lateBlocks,
  connections.unexplainedLag,
  connections.slowWithoutBlocks,
  applications.changedPolicy,
  applications.partlyWorkingChaincode,
  applications.slowFunction,
  nodes.untracedCalls,
  connections.unexplainedStandstill,

  // The observation or its cause names who is at fault.
  nodes.blamedNodes,
  nodes.blamedOrganization,
  nodes.channelSetting,

  // Nobody stands out, so the errors and the callers decide.
  applications.undefinedChaincode,
  connections.missingEndorsers,
  applications.invalidRequests,
  nodes.orderingService,
  nodes.failingPeers,
  applications.scatteredResults,
  nodes.disagreeingMember,
  applications.sufficientEndorsers,
  applications.callingApplication,
  applications.refusedClient,
  nodes.observedPlace,
  nodes.ownErrors,
];

/** Decides whose problem a fault is. Without a proof of the cause, the answer is only the most likely one. */
export function responsibilityOf(fault: Fault, isEstablished: boolean): Responsibility {
  const found = SIDE_RULES.values()
    .map((rule) => rule(fault))
    .find((side) => side !== null);
  return (isEstablished ? found : asGuess(found ?? null)) ?? CANNOT_TELL;
}

/**
 * Removes a party that the side contradicts. Calls that wait for ordering do not blame the ordering service if the path to it may be broken,
 * and a new member is not at fault for the applications that do not ask it.
 */
export function placeOnSide(place: Place, { side }: Responsibility): Place {
  const isOfPath = place.party === 'ordering' && (side === 'own_connection' || side === 'unknown');
  const isOfCallers = side === 'own_application' && place.party === 'other';
  return isOfPath || isOfCallers ? { ...place, party: null, organization: null, nodes: [] } : place;
}
