import { once } from 'node:events';
import { type Command, Option } from 'commander';
import { shortened, terminalJson, terminalTexts } from '#base/terminalText.ts';
import { payloadText } from '#ledger/tables/emittedEvent.ts';
import type { EmittedEvent } from '#ledger/tables/sumAnswers.ts';
import { eventCsvRow, eventCsvStart } from '#ledger/tables/sumsCsv.ts';
import { allEvents, countEvents } from '#server/sums/readEvents.ts';
import { sumsNotices } from '#server/traces/searchNotices.ts';
import { withOptionNames } from '#trace/texts/optionNames.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { SearchCommand } from '../arguments/searchArguments.ts';
import { markSums, printSums, sumNotes } from '../traces/sumsDrawing.ts';
import { textTable } from '../terminal/textTable.ts';
import { noteMoreMatches } from '../terminal/noteMoreMatches.ts';
import { secondOf } from '../terminal/secondOf.ts';
import { commandSource } from '../traces/commandSource.ts';
import { markIncomplete } from '../incompleteAnswer.ts';

const HEADINGS = ['BLOCK', 'STARTED (UTC)', 'TRANSACTION', 'CHAINCODE', 'EVENT', 'PAYLOAD'];
const USUAL_LIMIT = 50;
const LONGEST_PAYLOAD = 120;
const NO_CONTENTS =
  'Note: events are part of the contents of transactions, and none are stored. Collect them with --contents CHAINCODE.';

export function eventsCommand(): Command {
  const command = new SearchCommand('events')
    .description('List and count the events that chaincodes emitted, the last in the ledger first')
    .option('--json', 'print one JSON object per line')
    .addOption(new Option('--csv', 'print a table for spreadsheets, with times in UTC').conflicts('json'))
    .option('--counts', 'print only the counts by chaincode and name')
    .option(
      '--limit <n>',
      `maximum number of events (default: ${USUAL_LIMIT}, or all with --json and --csv)`,
      wholeNumber(1, 100_000),
    )
    .addSearch();
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl events
  ftl events --counts
  ftl events event:Transfer since:30d --csv > events.csv

The search is that of \`ftl traces\`. An invalid transaction emits no event, and is not listed.

Exit status: 0, even if there are no events; 1 for an invalid filter; 2 if events may be missing.`,
    )
    .action(async () => {
      const {
        json,
        csv,
        counts: isOnlyCounts,
        limit = json || csv ? Infinity : USUAL_LIMIT,
      } = command.opts<{ json?: true; csv?: true; counts?: true; limit?: number }>();
      // The search is parsed before the store is opened, so that a mistake is reported at once.
      command.readSearch();
      const { options } = optionsOf(command, STORE_OPTIONS);
      await withApi(options, async (_, context) => {
        const source = commandSource(options, context);
        const asked = await command.readQuery(context);
        const counts = await countEvents(source, asked);
        const hasContents = await context.store.hasContents();
        const notes = [
          command.issueText(await sumsNotices(source, asked, counts), 'Note'),
          hasContents ? '' : withOptionNames(NO_CONTENTS),
        ];
        process.stderr.write(notes.map((note) => note && `${note}\n`).join(''));
        markIncomplete(!hasContents);
        const events = newest(allEvents(source, asked), limit);
        if (isOnlyCounts) {
          printSums(counts, json ? 'json' : csv ? 'csv' : 'line', true);
        } else if (json || csv) {
          process.stdout.write(csv ? eventCsvStart(counts) : '');
          for await (const event of events) {
            const line = csv ? eventCsvRow(terminalTexts(event), counts) : `${terminalJson(event)}\n`;
            if (!process.stdout.write(line)) {
              await once(process.stdout, 'drain');
            }
          }
          process.stderr.write(sumNotes(counts, true));
          markSums(counts);
        } else {
          const rows = await Array.fromAsync(events, (event) => withPosition(cellsOf(event), String(event.index + 1)));
          const headings = withPosition(HEADINGS, 'POSITION');
          process.stdout.write(rows.length === 0 ? '' : `${textTable([headings, ...terminalTexts(rows)])}\n`);
          printSums(counts, 'line', true);
        }
      });
    });
}

async function* newest(events: AsyncIterable<EmittedEvent>, limit: number): AsyncGenerator<EmittedEvent> {
  let count = 0;
  for await (const event of events) {
    if (++count > limit) {
      noteMoreMatches('events', limit);
      return;
    }
    yield event;
  }
}

/** Only a terminal gets the position, because scripts read the columns of a pipe by their places. */
const withPosition = (cells: string[], position: string): string[] =>
  process.stdout.isTTY ? cells.toSpliced(1, 0, position) : cells;

const cellsOf = (event: EmittedEvent): string[] => [
  String(event.block),
  secondOf(event.time),
  event.txId.slice(0, 8),
  event.chaincode,
  event.name,
  shortened(payloadText(event), LONGEST_PAYLOAD),
];
