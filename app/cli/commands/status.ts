import { existsSync } from 'node:fs';
import { Command } from 'commander';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { Options } from '#app/config/options.ts';
import { hasSources } from '#app/config/options/collectorOptions.ts';
import { readStatus, type StatusJson } from '#server/incidents/describeVerdict.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../commandOptions.ts';
import { CommandFailure } from '../commandFailure.ts';
import { sqliteFileOf } from '#app/store/configuredStore.ts';
import { drawStatus, outputDrawing } from '../incidentDrawing.ts';
import { askStore } from '../refreshedStore.ts';
import { terminalJson } from '#base/terminalText.ts';
import { DISCOVERING_SOURCES, PROBE_OPTIONS, SOURCE_OPTIONS } from '../sources/sourceOptions.ts';

const OPEN_INCIDENT = 1;
/** Other commands fail with exit status 1. Here 1 means an incident, which a script must distinguish from a mistyped path. */
const FAILED = 2;

export function statusCommand(): Command {
  const command: Command = new Command('status')
    .description('Show whether the network is in order and, if not, the cause and the remedy')
    .argument('[files...]', 'logs and blocks to read instead of the store, as for import; nothing is written')
    .option('--json', 'print the verdict as JSON, like /api/v1/status')
    .option('--quiet', 'no progress bar');
  return addOptions(command, [...STORE_OPTIONS, ...SOURCE_OPTIONS, ...PROBE_OPTIONS, 'logLevel'])
    .addHelpText(
      'after',
      `
Examples:
  ftl status
  ftl status --docker
  ftl status peer0.log orderer.log.gz blocks/
  ftl status --json --store sqlite:/var/lib/ftl/ftl.db | jq -r .state

With --docker, --kubernetes, --profile or --deliver, the command reads the running network directly, and writes nothing.
The verdict describes the present in that case, or while a collector writes to the store. Otherwise it describes the time of the last record.

Exit status: 0 if no incident is open (the state is ok or unknown), 1 if one is, 2 if the store, a file or a source cannot be read.`,
    )
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : FAILED))
    .action(async (files: string[]) => {
      const isTyped = (name: string) => command.getOptionValueSource(name) === 'cli';
      const typedFiles = (['logs', 'blocks'] as const).filter(isTyped);
      const typedSource = [...DISCOVERING_SOURCES, 'deliver', ...PROBE_OPTIONS].find(isTyped);
      if (typedSource !== undefined && isTyped('store')) {
        command.error(`error: give either --${typedSource} or --store. To fill a store, use ftl start`);
      }
      if (files.length + typedFiles.length > 0 && isTyped('store')) {
        command.error('error: give either files or --store. To add files to a store, use ftl import');
      }
      const { json = false, quiet = false } = command.opts<{ json?: boolean; quiet?: boolean }>();
      try {
        const { options } = optionsOf(command);
        const file = sqliteFileOf(options);
        const paths = [...files, ...typedFiles.flatMap((key) => options[key])];
        const lacksStore = paths.length === 0 && file !== null && !existsSync(file);
        // The store is preferred to the sources in a configuration file, because it holds their data and answers faster.
        const isLive =
          typedSource !== undefined || (lacksStore && !isTyped('store') && hasSources(options, DISCOVERING_SOURCES));
        if (lacksStore && !isLive) {
          throw new ConfigError(`There is no store at ${file}. Name one with --store, or give logs: ftl status FILES`);
        }
        const status = isLive
          ? await statusOfSources(options, files, quiet)
          : paths.length > 0
            ? await statusOfFiles(options, paths, { quiet, json })
            : await askStore(options, (store) => readStatus({ store }));
        if (status === null) {
          return;
        }
        const list = isLive
          ? 'ftl start with the same options, then ftl incidents'
          : paths.length > 0
            ? 'ftl import FILES, then ftl incidents'
            : undefined;
        process.stdout.write(json ? `${terminalJson(status)}\n` : drawStatus(status, outputDrawing(), list));
        if (status.state === 'incident') {
          process.exitCode = OPEN_INCIDENT;
        }
      } catch (error) {
        throw new CommandFailure(FAILED, error);
      }
    });
}

async function statusOfSources(options: Options, paths: readonly string[], quiet: boolean): Promise<StatusJson | null> {
  const { statusOfNetwork } = await import('../sources/statusOfNetwork.ts');
  const { status, hasFailed } = await statusOfNetwork(options, paths, quiet);
  if (hasFailed) {
    process.exitCode = FAILED;
  }
  return status;
}

/** Returns null if no file yields a record. The errors in the files are then explained. */
async function statusOfFiles(
  options: Options,
  paths: readonly string[],
  { quiet, json }: Readonly<Record<'quiet' | 'json', boolean>>,
): Promise<StatusJson | null> {
  // Loaded on demand, because a store needs no collector.
  const [{ withFiles }, { hasReadAny, reportUnchecked, reportUnread }, { explainFiles }] = await Promise.all([
    import('../withFiles.ts'),
    import('../importFiles.ts'),
    import('../explainFiles.ts'),
  ]);
  return withFiles(options, { paths, quiet }, async (store, result) => {
    reportUnchecked(result);
    const explained = json || hasReadAny(result) ? '' : await explainFiles(paths, process.stdout.columns ?? 120);
    reportUnread(result, explained !== '');
    process.stdout.write(explained);
    if (!hasReadAny(result) || result.errors.length > 0) {
      process.exitCode = FAILED;
    }
    return hasReadAny(result) ? readStatus({ store }) : null;
  });
}
