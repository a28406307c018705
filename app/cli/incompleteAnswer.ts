import type { Omission } from '#ledger/tables/omission.ts';

/** The exit status of a command that has printed an answer which may be incomplete. A script must not take it for the whole truth. */
const INCOMPLETE = 2;

/** Sets the exit status if the answer may be incomplete. */
export function markIncomplete(isIncomplete: boolean): void {
  if (isIncomplete) {
    process.exitCode = INCOMPLETE;
  }
}

/**
 * Returns the omissions that make an answer incomplete. `repeated` only says how a sum counts.
 * @param limit the number of rows that the user has asked for
 */
export const realOmissions = (omissions: readonly Omission[], limit?: number): Omission[] =>
  omissions.filter(
    ({ kind, count }) => kind !== 'repeated' && !(kind === 'limit' && limit !== undefined && count === limit),
  );

export const markOmissions = (omissions: readonly Omission[], limit?: number): void =>
  markIncomplete(realOmissions(omissions, limit).length > 0);
