import { once } from 'node:events';
import { type Command, Option } from 'commander';
import { z } from 'zod';
import { cellTexts } from '#ledger/tables/columnCells.ts';
import { SUMMARY_FIELDS } from '#ledger/tables/transactionFields.ts';
import { parseInput } from '#server/http/parseInput.ts';
import { GROUPING } from '#server/sums/schemas.ts';
import { csvRowWithColumns, fieldNotices, withColumns } from '#server/traces/columns.ts';
import { COLUMNS, type ListedTrace } from '#server/traces/schemas.ts';
import { allListed, isInBlockOrder } from '#server/traces/listOrder.ts';
import { searchNotices } from '#server/traces/searchNotices.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { readHash } from '#trace/search/writtenHash.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { positionOf } from '#trace/positionOf.ts';
import { csvHeading } from '#trace/traceCsv.ts';
import { type CommandContext, withApi } from '../api/withApi.ts';
import { issueText } from '../arguments/issueText.ts';
import type { ListFormat } from '../traces/sumsDrawing.ts';
import { textTable } from '../terminal/textTable.ts';
import { noteMoreMatches } from '../terminal/noteMoreMatches.ts';
import { addOptions, optionsOf, OTLP_EXPORT_OPTIONS, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { filterExamples, repeated, SearchCommand } from '../arguments/searchArguments.ts';
import { stateText } from '../traces/stateText.ts';
import { shortened, terminalJson, terminalTexts } from '#base/terminalText.ts';
import { calledOf } from '../traces/traceDrawing.ts';
import { secondOf } from '../terminal/secondOf.ts';

const OPTIONS = [...STORE_OPTIONS, ...OTLP_EXPORT_OPTIONS];
const USUAL_LIMIT = 50;
const LONGEST_CALL = 72;
const LONGEST_CELL = 100;
const HEADINGS = ['STARTED (UTC)', 'ID', 'STATE', 'BLOCK', 'FUNCTION', 'FINDINGS'];
const FieldOptions = z.object({ ...COLUMNS, ...GROUPING });

export function tracesCommand(): Command {
  const command = new SearchCommand('traces')
    .description('List traces, newest first, one per line')
    .option('--json', 'print one JSON summary per line')
    .addOption(new Option('--csv', 'print a table for spreadsheets, with times in UTC').conflicts('json'))
    .option(
      '--limit <n>',
      `maximum number of traces or groups (default: ${USUAL_LIMIT}, or all with --json, --csv and --send)`,
      wholeNumber(1, 10_000_000),
    )
    .addOption(
      new Option(
        '--latency',
        'print the mean and 99th percentile of each stage by function, instead of the list',
      ).conflicts(['csv', 'send', 'limit']),
    )
    .addOption(
      new Option('--column <field>', 'add a field as a column, such as event.to; may be repeated')
        .argParser(repeated)
        .conflicts(['groupBy', 'sum', 'latency', 'send']),
    )
    .addOption(
      new Option('--group-by <field>', 'count the valid transactions by a field, instead of the list; may be repeated')
        .argParser(repeated)
        .conflicts(['latency', 'send']),
    )
    .addOption(
      new Option('--sum <field>', 'add up a field of the contents, such as event.value').conflicts(['latency', 'send']),
    )
    .addSearch()
    .option('--strict', 'exit with 1 and list nothing if a filter has an unknown name, such as a misspelt channel')
    .addOption(
      new Option('--send', 'send the traces as spans to --otlp-export, instead of listing them').conflicts([
        'json',
        'csv',
      ]),
    );
  return addOptions(command, OPTIONS)
    .addHelpText(
      'after',
      `
Filters of a search, which must all match:
${filterExamples()}
Other words must appear in the ID, chaincode, function, participants, code or findings, or be a key that the transaction used.
If contents are collected, a word may also match the contents, or test one of their fields: Owner:Zoe, 'Value>1000', 'due<2027-01-31'.
A SHA-256 that is not a transaction's ID is looked up in the contents, as hex, Base64 and bytes.
Separate several values with commas; any of them may match. A minus excludes values: -code:VALID.
Combine conditions with AND, OR, NOT and brackets.
Put the whole search in single quotes if it contains >, <, brackets or double quotes.

A field of --column and --group-by is one of ${[...SUMMARY_FIELDS.keys()].join(', ')},
or a part of the contents: event (its name), event.to, arg1, write.Owner, response.
Groups count other than valid transactions only if you search for them, or group by code or state.

Examples:
  ftl traces state:failed
  ftl traces org:Org2 since:1h
  ftl traces is:wrong -code:MVCC_READ_CONFLICT,PHANTOM_READ_CONFLICT
  ftl traces 'chaincode:basic.CreateAsset duration:>2s'
  ftl traces '(state:failed OR duration:>2s) AND NOT org:Org1'
  ftl traces is:wrong --csv > problems.csv
  ftl traces --json | jq .txId
  ftl traces --column event.to --column event.value
  ftl traces --group-by event.to --sum event.value
  ftl traces org:Org1 --group-by function,code
  ftl traces --latency since:10m
  ftl traces --from 7d --send --otlp-export http://127.0.0.1:4318

A search for one block, such as block:10, lists its transactions by position, the last first.
Dates and times without an offset are in the time zone of this machine. The list shows times in UTC.
Options also take several values with commas. Repeat --function, --participant and --not instead.

A name that appears in no record matches nothing. A note on standard error lists the known names.

Exit status: 0, even if no trace matches; 1 for an invalid filter or an unknown incident, with --strict for an unknown name or filter,
and with --send if the destination does not accept all traces; 2 if groups or sums may be incomplete.`,
    )
    .action(async () => {
      const { json, csv, send, latency, strict, limit } = command.opts() as {
        json?: true;
        csv?: true;
        send?: true;
        latency?: true;
        strict?: true;
        limit?: number;
      };
      const format = json ? 'json' : csv ? 'csv' : 'line';
      // The search is parsed before the store is opened, so that a mistake is reported at once.
      command.readSearch();
      const { column = [], groupBy = [], sum = null } = readFieldOptions(command);
      const { options } = optionsOf(command, OPTIONS);
      await withApi(options, async (_, context) => {
        const { store } = context;
        const written = await command.readQuery(context);
        const hash = written.among === undefined ? readHash(command.searchText) : null;
        const asked =
          hash === null
            ? written
            : await (await import('../traces/hashLookup.ts')).searchOfHash(context, hash, written);
        const isEmpty = (await store.traces({ ...asked, limit: 1 })).items.length === 0;
        const unknown = await searchNotices(context, asked, isEmpty);
        const label = strict ? 'error' : 'Note';
        const misspelling = isEmpty ? command.misspelling() : null;
        const notes = [
          command.issueText(unknown, label),
          issueText(await fieldNotices(context, { column, groupBy, sum }, asked), label),
          misspelling && `${label}: ${misspelling}`,
        ].filter(Boolean);
        if (notes.length > 0) {
          process.stderr.write(`${notes.join('\n')}\n`);
          if (strict) {
            process.exitCode = 1;
            return;
          }
        }
        if (latency) {
          const { printLatencyTable } = await import('../traces/latencyTableText.ts');
          await printLatencyTable(store, asked, json === true);
          return;
        }
        const isForPeople = format === 'line' && !send;
        const most = limit ?? (isForPeople ? USUAL_LIMIT : Infinity);
        if (groupBy.length > 0 || sum !== null) {
          const [{ readSums }, { printSums }, { commandSource }] = await Promise.all([
            import('#server/sums/readSums.ts'),
            import('../traces/sumsDrawing.ts'),
            import('../traces/commandSource.ts'),
          ]);
          const grouping = { groupBy, sum, limit: most };
          printSums(await readSums(commandSource(options, context), asked, grouping), format);
          return;
        }
        const pages = limitedTraces(store, asked, most);
        if (send) {
          // Loaded on demand to keep the list fast.
          const { sendTraces } = await import('../traces/sendTraces.ts');
          await sendTraces(store, options, pages);
        } else {
          await listTraces(context, pages, format, column, isInBlockOrder(asked));
        }
        if (isForPeople && isEmpty && notes.length === 0) {
          process.stderr.write(`${await explainEmptyList(store)}\n`);
        }
      });
    });
}

/** Exits if they are invalid. */
function readFieldOptions(command: Command): z.output<typeof FieldOptions> {
  const { column, groupBy, sum } = command.opts<Record<string, unknown>>();
  const read = parseInput(FieldOptions, { column, groupBy, sum });
  return 'issues' in read ? command.error(issueText(read.issues)) : read.data;
}

const WRITERS: Readonly<Record<'json' | 'csv', (trace: ListedTrace, added: readonly string[]) => string>> = {
  json: (trace) => `${terminalJson(trace)}\n`,
  csv: (trace, added) => csvRowWithColumns(terminalTexts(trace), added),
};

/** The newest matching traces. Afterwards, says on standard error if more match. */
async function* limitedTraces(
  store: TraceStore,
  query: TraceQuery,
  limit: number,
): AsyncGenerator<readonly TraceSummary[]> {
  let count = 0;
  for await (const traces of allListed(store, query, limit + 1)) {
    yield traces.slice(0, limit - count);
    count += traces.length;
  }
  if (count > limit) {
    noteMoreMatches('traces', limit);
  }
}

async function listTraces(
  context: CommandContext,
  pages: AsyncIterable<readonly TraceSummary[]>,
  format: ListFormat,
  added: readonly string[],
  withPositions: boolean,
): Promise<void> {
  if (format === 'csv') {
    process.stdout.write(csvHeading(added));
  }
  for await (const page of pages) {
    const traces = await withColumns(context, page, added);
    const text =
      format === 'line'
        ? traceTable(traces, added, withPositions)
        : traces.map((trace) => WRITERS[format](trace, added)).join('');
    if (!process.stdout.write(text)) {
      await once(process.stdout, 'drain');
    }
  }
}

/** Only a terminal gets headings, because scripts read each line of a pipe as a trace. A long list repeats them on each page. */
function traceTable(traces: readonly ListedTrace[], added: readonly string[], withPositions: boolean): string {
  const { isTTY } = process.stdout;
  const withPosition = (cells: string[], position: string) =>
    withPositions ? cells.toSpliced(HEADINGS.indexOf('BLOCK') + 1, 0, position) : cells;
  const rows = traces.map((trace) =>
    (isTTY ? withPosition(traceCells(trace), String(positionOf(trace.block) ?? '')) : [traceLine(trace)]).concat(
      terminalTexts(cellTexts(trace.columns, added)).map((text) => shortened(text, LONGEST_CELL) || '-'),
    ),
  );
  return textTable(
    isTTY && rows.length > 0 ? [[...withPosition(HEADINGS, 'POSITION'), ...terminalTexts(added)], ...rows] : rows,
  );
}

/** A dated ID, such as `abcdef01-20251203`, is shown in full, because its date identifies the transaction. */
const shownId = ({ txId, txIdPrefix }: TraceSummary) => (txIdPrefix === undefined ? txId.slice(0, 12) : txId);

function traceCells(summary: TraceSummary) {
  const trace = terminalTexts(summary);
  return [
    secondOf(trace.startedAt ?? ''),
    shownId(trace),
    stateText(trace),
    String(trace.block?.number ?? ''),
    shortened(calledOf(trace), LONGEST_CALL),
    trace.findings.map(({ code }) => code).join(' '),
  ];
}

/** A line for a pipe has fixed widths and the exact time, because scripts read it. */
export function traceLine(summary: TraceSummary): string {
  const [, id, state = '', block = '', ...rest] = traceCells(summary);
  return [(summary.startedAt ?? '').padEnd(27), id, state.padEnd(28), block.padStart(7), ...rest].join('  ').trimEnd();
}

/** Explains an empty list. At level info, orderer logs contain no transaction IDs. */
async function explainEmptyList(store: TraceStore): Promise<string> {
  const { records, traces } = await store.info();
  if (traces > 0 || records === 0) {
    return 'No matching transactions.';
  }
  return 'The collected logs contain no transaction IDs. Add peer logs or blocks.';
}
