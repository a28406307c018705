import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';

interface Group {
  readonly count: number;
  readonly submitted: number;
  readonly failed: number;
  /** Absent in a group of an organisation. */
  readonly chaincode?: string | null;
}

/**
 * Whether a group has a system chaincode or no chaincode. Without failures, such groups come last, because a deployment makes more of these
 * calls than a new application makes to its own chaincode.
 */
const isOfPlatform = ({ chaincode }: Group): boolean => chaincode === null || SYSTEM_CHAINCODES.has(chaincode);

/** Sorts by failures, descending. In a tie, the group with fewer transactions comes first, because its failure rate is higher. */
export const groupOrder = <One extends Group>(groups: readonly One[]): One[] =>
  groups.toSorted(
    (a, b) =>
      b.failed - a.failed ||
      (a.failed > 0
        ? a.submitted - b.submitted
        : Number(isOfPlatform(a)) - Number(isOfPlatform(b)) || b.count - a.count),
  );
