import { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import type { StatusJson } from '#server/incidents/describeVerdict.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { CommandFailure } from '../commandFailure.ts';
import { askStatus } from '../status/askStatus.ts';
import { drawStatus, outputDrawing } from '../status/incidentDrawing.ts';
import { askStore } from '../store/refreshedStore.ts';
import { terminalJson } from '#base/terminalText.ts';
import { PROBE_OPTIONS, SOURCE_OPTIONS } from '../sources/sourceOptions.ts';
import { chosenSources } from '../sources/chosenSources.ts';
import { proseWidth } from '../terminal/wrapText.ts';

const OPEN_INCIDENT = 1;
/** Other commands fail with exit status 1. Here 1 means an incident, which a script must distinguish from a mistyped path. */
const FAILED = 2;
/** As in the plugins of Nagios. */
const UNKNOWN = 3;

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

Exit status: 0 if the state is ok, 1 if an incident is open, 2 if the store, a file or a source cannot be read, 3 if the state is unknown.`,
    )
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : FAILED))
    .action(async (files: string[]) => {
      const { json = false, quiet = false } = command.opts<{ json?: boolean; quiet?: boolean }>();
      try {
        const { options } = optionsOf(command);
        const { paths, isLive } = chosenSources(command, options, files, PROBE_OPTIONS);
        const status = isLive
          ? await statusOfSources(options, files, quiet)
          : paths.length > 0
            ? await statusOfFiles(options, paths, { quiet, json })
            : await askStore(options, (store) => askStatus(options, store));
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
        } else if (status.state === 'unknown') {
          process.exitCode ??= UNKNOWN;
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
  const [{ withFiles }, { hasReadAny, reportCautions, reportUnread }, { explainFiles }] = await Promise.all([
    import('../imports/withFiles.ts'),
    import('../imports/importFiles.ts'),
    import('../explain/explainFiles.ts'),
  ]);
  return withFiles(options, { paths, quiet }, async (store, result) => {
    reportCautions(result);
    const explained = json || hasReadAny(result) ? '' : await explainFiles(paths, proseWidth());
    reportUnread(result, explained !== '');
    process.stdout.write(explained);
    if (!hasReadAny(result) || result.errors.length > 0) {
      process.exitCode = FAILED;
    }
    return hasReadAny(result) ? askStatus(options, store) : null;
  });
}
