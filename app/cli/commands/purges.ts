import { type Command, Option } from 'commander';
import { terminalJson, terminalTexts } from '#base/terminalText.ts';
import { allPurges, type Purge, PURGE_CSV_HEADING, purgeCsvRow, UNLISTED_PURGES } from '#server/keys/purges.ts';
import { unknownNamesOfSearch } from '#server/names/knownNames.ts';
import { purgeNotices } from '#server/traces/purgeNotices.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { SearchCommand } from '../arguments/searchArguments.ts';
import { textTable } from '../terminal/textTable.ts';
import { secondOf } from '../terminal/secondOf.ts';

const HEADINGS = ['BLOCK', 'STARTED (UTC)', 'TRANSACTION', 'CREATOR', 'CHANNEL', 'CHAINCODE', 'COLLECTION', 'KEY HASH'];

export function purgesCommand(): Command {
  const command = new SearchCommand('purges')
    .description('List the private keys that transactions purged, newest first')
    .option('--json', 'print one JSON object per line')
    .addOption(new Option('--csv', 'print a table for spreadsheets, with times in UTC').conflicts('json'))
    .addSearch();
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl purges
  ftl purges org:Org2 since:30d --csv > purges.csv

The search is that of \`ftl traces\`. An invalid transaction purges nothing, and is not listed.
A block proves the order to purge, not that a peer obeyed.

Exit status: 0, even if nothing was purged; 1 for an invalid filter; 2 if purges may be missing because the store is still being indexed.`,
    )
    .action(async () => {
      const { json, csv } = command.opts<{ json?: true; csv?: true }>();
      // The search is parsed before the store is opened, so that a mistake is reported at once.
      command.readSearch();
      await withApi(optionsOf(command, STORE_OPTIONS).options, async (_, context) => {
        const { store } = context;
        const asked = await command.readQuery(context, { isPurge: true });
        const missing = await purgeNotices(store, asked);
        const purges = (await Array.fromAsync(allPurges(store, asked))).flat();
        const unknown = await unknownNamesOfSearch(store, asked, purges.length === 0);
        const notes = [
          ...missing.map(({ message }) => `Note: ${message}.`),
          command.issueText(unknown, 'Note'),
          purges.length === 0 ? command.misspelling() : null,
        ].filter(Boolean);
        process.stderr.write(notes.map((note) => `${note}\n`).join(''));
        process.exitCode = missing.length === 0 ? 0 : 2;
        if (json) {
          process.stdout.write(purges.map((purge) => `${terminalJson(purge)}\n`).join(''));
        } else {
          const shown = terminalTexts(purges);
          process.stdout.write(csv ? PURGE_CSV_HEADING + shown.map(purgeCsvRow).join('') : drawPurges(shown));
        }
      });
    });
}

function drawPurges(purges: readonly Purge[]): string {
  return purges.length === 0
    ? 'No purges were found in the collected blocks.\n'
    : `${textTable([HEADINGS, ...purges.map(cellsOf)])}These are the purges in the collected blocks. A block proves the order to purge, not that a peer obeyed.\n`;
}

const cellsOf = ({ block, time, txId, code, creator, channel, chaincode, collection, keyHash }: Purge): string[] => [
  `${block ?? '-'}`,
  time ? secondOf(time) : '-',
  `${txId.slice(0, 8)}${code === null ? ' (validity unknown)' : ''}`,
  creator ?? '-',
  channel,
  chaincode ?? '-',
  collection ?? '-',
  keyHash ?? UNLISTED_PURGES,
];
