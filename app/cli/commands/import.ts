import { resolve } from 'node:path';
import { Command } from 'commander';
import { importedPathMarks } from '#trace/checkpoints/importedPaths.ts';
import { codeOf } from '#collector/errors.ts';
import { addOptions, CONTENTS_OPTIONS, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { sourceDetails, sourceTable } from '../imports/importedSources.ts';
import { terminalWidth } from '../terminal/wrapText.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';

export function importCommand(): Command {
  const command = new Command('import')
    .description('Import log files and blocks into the store')
    .argument(
      '<files...>',
      'log files, block files, ledger folders, OpenMetrics dumps, or folders and archives of them (.gz, .zip, .tar.gz …)',
    )
    .option('--json', 'print the result as JSON, with a report for each file')
    .option('--verbose', 'describe the contents of each log, with the warnings that FTL has no rule for')
    .option('--quiet', 'no progress bar');
  return addOptions(command, [
    ...STORE_OPTIONS,
    ...CONTENTS_OPTIONS,
    'nodes',
    'format',
    'since',
    'deadLetters',
    'rawLogs',
    'rawLogsLimit',
    'checkRecords',
    'logLevel',
  ])
    .addHelpText(
      'after',
      `
Examples:
  ftl import --store sqlite:audit.db logs/ blocks/
  ftl import --store sqlite:audit.db --nodes nodes.yaml peer0.log.gz orderer.log.gz
  ftl import --store sqlite:audit.db --contents basic blocks/

Importing the same file again adds no records. The output ends with the verdict of ftl status, which does not change the exit status.

Exit status: 0 if all readable files were imported, 1 if no file was readable or a file could not be read completely.`,
    )
    .action(async (files: string[]) => {
      const { options } = optionsOf(command);
      const { hasReadAny, importFiles, reportUnread } = await import('../imports/importFiles.ts');
      const { storeFailure } = await import('#collector/pipeline/storeFailure.ts');
      const { openConfiguredStore } = await import('#app/store/configuredStore.ts');
      const { commonCollectorOptions, deadLetterPath, historyOptions } = await import(
        '#app/collecting/collectorOptions.ts'
      );
      const { readStatus } = await import('#server/incidents/describeVerdict.ts');
      const { withStoredReport } = await import('#app/store/storedReport.ts');
      const { drawStatus, outputDrawing } = await import('../status/incidentDrawing.ts');
      const { findRecreation } = await import('#app/recreation/findRecreation.ts');
      const { cleanLedgerIndexes, ledgerPlace } = await import('#app/store/ledgerOptions.ts');
      const { verifierPath } = await import('#app/store/verifierPath.ts');
      const store = await openConfiguredStore(options).catch((error: unknown) => {
        const cannotWrite = ['disk_full', 'io'].includes(codeOf(error) ?? '');
        throw cannotWrite ? storeFailure('Nothing was imported', error) : error;
      });
      const abort = new AbortController();
      const onSignal = (): void => abort.abort();
      process.once('SIGINT', onSignal);
      process.once('SIGTERM', onSignal);
      try {
        const result = await importFiles(store, {
          paths: files,
          ...commonCollectorOptions(options),
          history: historyOptions(options.since),
          verification: { path: verifierPath(options, true) },
          signal: abort.signal,
          logLevel: options.logLevel,
          quiet: command.opts().quiet === true,
        });
        if (result.blocks > 0) {
          await store.append([], importedPathMarks(files.map((file) => resolve(file))));
          // A new mask has replaced contents, of which an index may have copies.
          await cleanLedgerIndexes(store, ledgerPlace(options), options.contentsMask.length > 0);
        }
        for (const mask of result.unmatchedMasks) {
          process.stderr.write(
            `Warning: the mask "${terminalText(mask)}" matched no field. If it is misspelt, the field is stored in clear text: correct the mask and repeat the import.\n`,
          );
        }
        const { traces } = await store.info();
        const hasRead = hasReadAny(result);
        if (!hasRead || result.errors.length > 0) {
          process.exitCode = 1;
        }
        // The records are stored, so the import has succeeded even if the status cannot be computed.
        const status =
          !hasRead || abort.signal.aborted
            ? null
            : await readStatus({ store: withStoredReport(store, options) }).catch((error: Error) => {
                process.stderr.write(`No verdict about the network: ${terminalText(error.message)}\n`);
                return null;
              });
        const recreation = status && (await findRecreation(store).catch(() => null));
        if (recreation !== null) {
          const { channel, at } = recreation.genesis;
          process.stderr.write(
            `Warning: the network was created again: channel ${terminalText(channel)} has a new genesis block dated ${new Date(at).toISOString()}. This store mixes both networks, so traces and incidents may be wrong. Import the files of each network into a separate store (--store).\n`,
          );
        }
        if (command.opts().json === true) {
          const reports = result.reports.map(({ outline: _forTables, ...report }) => report);
          process.stdout.write(`${terminalJson({ ...result, reports, traces, store: options.store, status })}\n`);
          return;
        }
        process.stdout.write(
          `${result.logs} logs, ${result.lines} lines, ${result.blocks} blocks: ${result.added} new records, ${result.known} already known; ${traces} traces in ${options.store}\n`,
        );
        if (result.deadLetters > 0) {
          process.stdout.write(`${result.deadLetters} lines could not be decoded: see ${deadLetterPath(options)}\n`);
        }
        const sources = command.opts().verbose === true ? sourceDetails(result) : sourceTable(result, terminalWidth());
        process.stdout.write(sources);
        reportUnread(result);
        const { failedChecks } = await import('../imports/failedChecks.ts');
        process.stdout.write(await failedChecks(store));
        if (status !== null) {
          process.stdout.write(`\n${drawStatus(status, outputDrawing())}`);
        }
      } finally {
        await store.close();
      }
    });
}
