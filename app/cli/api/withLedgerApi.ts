import type { Options } from '#app/config/options.ts';
import { ledgerOptions } from '#app/store/ledgerOptions.ts';
import { type UseApi, withApi } from './withApi.ts';

/**
 * Like `withApi`, for a command that reads ledgers.
 * @throws ConfigError for a wrong mapping, even if the store has no ledger to open
 */
export const withLedgerApi = <T>(options: Options, use: UseApi<T>): Promise<T> =>
  withApi(options, (ask, context) => {
    ledgerOptions(options);
    return use(ask, context);
  });
