import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';

interface Group {
  readonly count: number;
  readonly submitted: number;
  readonly failed: number;
  /** Absent in a group of an organisation. */
  readonly chaincode?: string | null;
  readonly function?: string | null;
  readonly msp?: string | null;
}

/**
 * Whether the group's name is unknown. Its failure rate means nothing, because failing is often why the name is unknown: Go Fabric does not
 * log the function or the creator of a rejected call.
 */
export const isUnnamed = (group: Group): boolean => group.function === null || group.msp === null;

/**
 * Whether a group has a system chaincode or no chaincode. Without failures, such groups come last, because a deployment makes more of these
 * calls than a new application makes to its own chaincode.
 */
const isOfPlatform = ({ chaincode }: Group): boolean => chaincode === null || SYSTEM_CHAINCODES.has(chaincode);

const rankOf = (group: Group): number => (isOfPlatform(group) && group.failed === 0 ? 2 : Number(isUnnamed(group)));

/**
 * Sorts the named groups before the unnamed groups, and each of them by failures. In a tie, the smaller group comes first, because its
 * failure rate is higher.
 */
export const groupOrder = <One extends Group>(groups: readonly One[]): One[] =>
  groups.toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) || b.failed - a.failed || (a.failed > 0 ? a.submitted - b.submitted : b.count - a.count),
  );

/** The first groups in this order. Up to half of them are unnamed groups with failures, which may be most of all failures. */
export function firstGroups<One extends Group>(groups: readonly One[], count: number): One[] {
  const ordered = groupOrder(groups);
  const failing = ordered.filter((one) => isUnnamed(one) && one.failed > 0).slice(0, count / 2);
  const chosen = new Set([...new Set([...failing, ...ordered])].slice(0, count));
  return ordered.filter((one) => chosen.has(one));
}
