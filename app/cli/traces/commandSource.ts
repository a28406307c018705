import type { Options } from '#app/config/options.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import { requestSource, type SumSource } from '#server/sums/sumSource.ts';
import type { CommandContext } from '../api/withApi.ts';

/**
 * Lets a command read sums and events itself, because their operations limit the transactions that they read.
 * @throws ConfigError for a wrong mapping, even if no ledger is needed
 */
export function commandSource(options: Options, context: CommandContext): SumSource {
  ledgerOptions(options);
  return requestSource(context);
}
