import { withToken } from './search/tokens.ts';
import { FAILED_STATES, TX_STATES, type TxState } from './states.ts';
import type { StateCounts } from './statistics.ts';

/** The counts that combine several states. Each state is a count too, such as `lost`. docs/reference/figures.md comes from here. */
export const COUNTS = {
  total: {
    states: TX_STATES,
    filter: '',
    meaning:
      'All transactions, including queries. Canaries and calls that only applications reported are listed, but not counted.',
  },
  decided: {
    states: ['valid', ...FAILED_STATES],
    filter: 'state:valid,failed',
    meaning: 'Valid or failed. The API calls it `submitted`.',
  },
  failed: { states: FAILED_STATES, filter: 'state:failed', meaning: 'Invalid, rejected or lost.' },
  open: {
    states: ['in_progress', 'unknown'],
    filter: 'state:in_progress,unknown',
    meaning: 'Without a known outcome. They may have failed, or been queries that nobody submitted.',
  },
} as const satisfies Record<string, { states: readonly TxState[]; filter: string; meaning: string }>;

export type CountName = keyof typeof COUNTS | TxState;

const isJoined = (name: CountName): name is keyof typeof COUNTS => name in COUNTS;
const definitionOf = (name: CountName): { readonly states: readonly TxState[]; readonly filter: string } =>
  isJoined(name) ? COUNTS[name] : { states: [name], filter: `state:${name}` };

export const countOf = (name: CountName, states: StateCounts): number =>
  definitionOf(name).states.reduce((sum, state) => sum + (states[state] ?? 0), 0);

/** Filters of the search language, such as `{ org, channel, since, until }`. `-org` excludes. Filters without a value are left out. */
export type Scope = Readonly<Record<string, string | readonly string[] | null | undefined>>;

/** Returns the search that lists exactly the transactions of a count. */
export const searchOf = (name: CountName, scope: Scope = {}): string =>
  Object.entries(scope).reduce((text, [key, value]) => withToken(text, key, value), definitionOf(name).filter);

/** A count with its search. `scope` must select the transactions that `states` counts. */
export const figureOf = (name: CountName, states: StateCounts, scope: Scope) => ({
  count: countOf(name, states),
  search: searchOf(name, scope),
});

/** What FTL has of a period. */
export interface CountEvidence {
  /** False if history of the period is unread or deleted. */
  readonly isComplete: boolean;
  readonly hasLogs: boolean;
  /** The transactions of unknown creators, if the count is that of one organisation. */
  readonly withoutCreator: StateCounts;
}

/**
 * Whether a count may be too low. Blocks do not show rejected or lost transactions. Transactions without a creator may belong to the
 * organisation, except valid ones, which are channel configurations.
 */
export const mayBeTooLow = (name: CountName, { isComplete, hasLogs, withoutCreator }: CountEvidence): boolean =>
  !isComplete || !hasLogs || countOf(name, { ...withoutCreator, valid: 0 }) > 0;

/** A whole percentage that is 0 only if the part is zero, and 100 only if the part equals the total. */
export function wholePercent(part: number, all = 1): number {
  return part <= 0 || all === 0 ? 0 : part >= all ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / all)));
}

/** One decimal place below 10 %, because small shares matter most. */
export function formatShare(part: number, all = 1): string {
  const percent = all === 0 ? 0 : (100 * part) / all;
  if (percent === 0 || percent >= 9.95) {
    return `${percent >= 99.5 && part < all ? '>' : ''}${wholePercent(part, all)} %`;
  }
  return `${percent < 0.05 ? '<0.1' : percent.toFixed(1)} %`;
}

/** Failures as a share of known outcomes, so that unknown ones do not count as successes. Shows a dash if 0 % would be unreliable. */
export function failedShare(states: StateCounts): string {
  const [failed, decided] = [countOf('failed', states), countOf('decided', states)];
  // Zero failures is doubtful with many unknown outcomes: a Go peer does not log a chaincode's error, so failures often look unknown.
  const isDoubtful = failed === 0 && (states.unknown ?? 0) >= decided / 10;
  return isDoubtful ? '–' : formatShare(failed, decided);
}

export const STAGES = ['endorse', 'order', 'deliver', 'commit'] as const;
export type StageName = (typeof STAGES)[number];

/** A stage that takes longer is slow. */
export const SLOW_STAGE_US: Readonly<Record<StageName, number>> = {
  endorse: 1_000_000,
  order: 5_000_000,
  deliver: 1_000_000,
  commit: 2_000_000,
};

/** The microseconds of a duration that no known stage covers: pauses of the client, and stages whose records are missing. */
export const unassignedUs = (totalUs: number | null, usOf: (stage: StageName) => number | null): number | null =>
  totalUs === null
    ? null
    : Math.max(
        0,
        STAGES.reduce((rest, stage) => rest - (usOf(stage) ?? 0), totalUs),
      );

/** @param channelHeight the greatest height that is known now, even if the node was judged to be behind against an older height */
export const blocksBehind = (height: number, channelHeight: number): number => Math.max(0, channelHeight - height);
