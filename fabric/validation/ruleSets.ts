/**
 * A release of Fabric sometimes changes a verdict without a capability, so that the block does not say which rules apply to it. A rule set
 * is named after the newest release that judges by it. Nodes always use the current one. Only readers of recorded ledgers ask for the older
 * one, to explain a verdict that the current one does not give.
 */
export type RuleSet = '3.1.5' | '3.1.6';

const ORDER: readonly RuleSet[] = ['3.1.5', '3.1.6'];

export const CURRENT_RULES: RuleSet = '3.1.6';
export const OLDER_RULES: RuleSet = '3.1.5';

/** The programs that judge by the older rules. */
export const OLDER_RELEASES = 'Fabric up to 3.1.5 and 2.5, and FTL up to 0.5.0';

/** Whether a rule set has the checks that a release introduced. Every such check asks here, so that one search finds them all. */
export function hasChecksOf(rules: RuleSet, release: RuleSet): boolean {
  return ORDER.indexOf(rules) >= ORDER.indexOf(release);
}

/**
 * Names the releases that disagree about something in a ledger.
 * @param recorded what the older releases say, such as `VALID` or `accepted`
 * @param current what the current release does, such as `refuses it`
 */
export function olderVerdictText(recorded: string, current: string, reason: string | null): string {
  return `${recorded} under ${OLDER_RELEASES}; Fabric ${CURRENT_RULES} ${current}${reason === null ? '' : `: ${reason}`}`;
}

/** A node's warning about a configuration that it has started with, although it would not accept it now. */
export function refusedInForce({ message }: Error): string {
  const verdict = olderVerdictText('accepted', 'refuses it', message);
  return `the configuration in force was ${verdict}. Correct it with the next update, because no update that keeps this is accepted`;
}
