import { ConfigError } from '../config/loadOptions.ts';
import type { Options } from '../config/options.ts';
import { durationMs } from '#base/settings/durations.ts';
import { sqliteFileOf } from './configuredStore.ts';
import type { RetentionOptions } from './retention.ts';

const msOf = (duration: string) => (duration === '' ? null : durationMs(duration));

/** @throws ConfigError */
export function retentionOptions(options: Options): RetentionOptions {
  const [keepMs, keepSumsMs] = [msOf(options.retention), msOf(options.sumsRetention)];
  if (keepSumsMs !== null && sqliteFileOf(options) === null) {
    throw new ConfigError(
      '--sums-retention needs a store in SQLite. With Elasticsearch, remove it and choose a longer --retention.',
    );
  }
  if (keepSumsMs !== null && keepMs !== null && keepSumsMs < keepMs) {
    throw new ConfigError(
      `--sums-retention ${options.sumsRetention} is shorter than --retention ${options.retention}. Raise it, or remove it.`,
    );
  }
  // Counts cannot be derived again and name no client, so they stay unless the operator limits them.
  const usualSumsMs = keepMs === null || sqliteFileOf(options) === null ? null : Infinity;
  return { keepMs, keepSumsMs: keepSumsMs ?? usualSumsMs, keepContentsMs: msOf(options.contentsRetention) };
}
