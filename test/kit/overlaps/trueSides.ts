// Whose problem a generated fault is.
import type { Responsibility } from '#diagnosis/basics/responsibility.ts';
import type { Fault } from './faultKinds.ts';

/** The sides that an organisation which has to act would accept. It may count its chaincode service to its nodes or to its application. */
function ownSidesOf({ cutOff, place: { nodes, chaincode } }: Fault): string[] {
  if (cutOff !== undefined) {
    return ['own_connection'];
  }
  return nodes === undefined ? ['own_application'] : ['own_node', ...(chaincode ? ['own_application'] : [])];
}

/**
 * @param view `all`, or the MSP ID of the member whose logs FTL reads
 * @param victims the organisations whose calls the incident counts
 */
export function isTrueSide(
  { side, organizations }: Responsibility,
  fault: Fault,
  view: string,
  victims: readonly string[],
): boolean {
  const { nodes = [], organizations: named = nodes.map(({ msp }) => msp) } = fault.place;
  if (named.includes('OrdererMSP')) {
    return side === 'ordering_service';
  }
  // A fault without an owner is one of the chaincode or its policy. It concerns every application, and above all those that it has hit.
  if (named.length === 0 && side === 'own_application') {
    return true;
  }
  const owners = named.length === 0 ? victims : named;
  const isOurs = view === 'all' || owners.includes(view);
  return (
    organizations.every((one) => owners.includes(one)) &&
    (isOurs ? ownSidesOf(fault).includes(side) : side === 'other_member')
  );
}
