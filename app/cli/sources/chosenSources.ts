import { existsSync } from 'node:fs';
import { ConfigError } from '#app/config/loadOptions.ts';
import { hasSources } from '#app/config/options/collectorOptions.ts';
import { sqliteFileOf } from '#app/store/configuredStore.ts';
import type { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import { DISCOVERING_SOURCES } from './sourceOptions.ts';

/**
 * Whether a command reads files or the running network instead of the store.
 * @param liveFlags further flags that need the running network
 */
export function chosenSources(
  command: Command,
  options: Options,
  files: readonly string[],
  liveFlags: readonly string[] = [],
) {
  const isTyped = (name: string) => command.getOptionValueSource(name) === 'cli';
  const typedFiles = (['logs', 'blocks'] as const).filter(isTyped);
  const typedSource = [...DISCOVERING_SOURCES, 'deliver', ...liveFlags].find(isTyped);
  if (typedSource !== undefined && isTyped('store')) {
    command.error(`error: give either --${typedSource} or --store. To fill a store, use ftl start`);
  }
  if (files.length + typedFiles.length > 0 && isTyped('store')) {
    command.error('error: give either files or --store. To add files to a store, use ftl import');
  }
  const file = sqliteFileOf(options);
  const paths = [...files, ...typedFiles.flatMap((key) => options[key])];
  const lacksStore = paths.length === 0 && file !== null && !existsSync(file);
  // The store is preferred to the sources in a configuration file, because it holds their data and answers faster.
  const isLive =
    typedSource !== undefined || (lacksStore && !isTyped('store') && hasSources(options, DISCOVERING_SOURCES));
  if (lacksStore && !isLive) {
    throw new ConfigError(
      `There is no store at ${file}. Name one with --store, or give ${command.name() === 'status' ? 'logs: ftl status FILES' : '--blocks'}`,
    );
  }
  return { paths, isLive };
}
