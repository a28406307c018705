import type { Place } from '../basics/incident.ts';
import { CANNOT_TELL, type Responsibility } from '../basics/responsibility.ts';
import { asGuess } from './parties.ts';
import { type Fault, SIDE_RULES } from './sideRules.ts';

/** Decides whose problem a fault is. Without a proof of the cause, the answer is only the most likely one. */
export function responsibilityOf(fault: Fault, isEstablished: boolean): Responsibility {
  const found = Iterator.from(Object.values(SIDE_RULES))
    .map((rule) => rule(fault))
    .find((side) => side !== null);
  return isEstablished ? (found ?? CANNOT_TELL) : asGuess(found ?? CANNOT_TELL);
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
