import { join } from 'node:path';
import type { CollectorSettings, StorePlace } from '#app/config/options.ts';
import { linesFileOf } from '#store/lines/linesFile.ts';
import { sqliteFileOf, storeFolder } from './configuredStore.ts';

/** The path of a store's log lines, even if keeping lines is now switched off. */
export const linesPath = (options: StorePlace): string =>
  linesFileOf(sqliteFileOf(options) ?? join(storeFolder(options), 'elasticsearch'));

/** `auto` keeps no lines with masks, which do not cover them, or with Elasticsearch, whose server usually runs on another machine. */
export function keepsLines(options: Pick<CollectorSettings, 'rawLogs' | 'contentsMask'> & StorePlace): boolean {
  const file = sqliteFileOf(options);
  const isUsual = file !== null && options.contentsMask.length === 0;
  return file !== ':memory:' && (options.rawLogs === 'auto' ? isUsual : options.rawLogs === 'on');
}
