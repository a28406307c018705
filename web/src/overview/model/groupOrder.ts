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

const namedFailures = (group: Group): number => (isUnnamed(group) ? 0 : group.failed);

/**
 * Whether a group has a system chaincode or no chaincode. Without failures, such groups come last, because a deployment makes more of these
 * calls than a new application makes to its own chaincode.
 */
const isOfPlatform = ({ chaincode }: Group): boolean => chaincode === null || SYSTEM_CHAINCODES.has(chaincode);

/** Sorts by failures, those of named groups first. In a tie, the smaller group comes first, because its failure rate is higher. */
export const groupOrder = <One extends Group>(groups: readonly One[]): One[] =>
  groups.toSorted(
    (a, b) =>
      namedFailures(b) - namedFailures(a) ||
      b.failed - a.failed ||
      (a.failed > 0
        ? a.submitted - b.submitted
        : Number(isOfPlatform(a)) - Number(isOfPlatform(b)) || b.count - a.count),
  );
