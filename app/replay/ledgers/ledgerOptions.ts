import type { OptionKey } from '#app/config/options.ts';

/** The options that say where a replay takes its blocks from. */
export const LEDGER_OPTIONS: readonly OptionKey[] = ['blocks', 'deliver', 'profile', 'wallet', 'identity', 'docker'];
