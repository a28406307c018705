import { Command, Option } from 'commander';
import type { Options } from '#app/config/options.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { OpenState } from '#ledger/tables/stateTable.ts';
import { getState, listStateChaincodes, requestedState } from '#server/state/routes.ts';
import { stateCsv, stateWarnings } from '#server/state/stateCsv.ts';
import { stateQuestion } from '#server/state/stateQuestion.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { contentsAdvice, requireStored } from '../api/storedContents.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { moment } from '../arguments/moment.ts';
import { printFilterDoubts } from '../state/printFilterDoubts.ts';
import { markOmissions } from '../incompleteAnswer.ts';
import { printParts } from '../terminal/printParts.ts';
import { datingLine, drawState } from '../state/stateDrawing.ts';
import { textTable } from '../terminal/textTable.ts';

interface Flags
  extends Readonly<
    Partial<Record<'channel' | 'block' | 'time' | 'kind' | 'sort' | 'order' | 'groupBy' | 'sum', string>>
  > {
  readonly limit?: number;
  readonly changes?: true;
  readonly lifeCycle?: true;
  readonly field?: string;
  readonly system?: true;
  readonly json?: true;
  readonly csv?: true;
}

const TABLE_ROWS = 50;

const HELP = `
Examples:
  ftl state basic --block 80
  ftl state basic Owner:Zoe 'Value>100' --sort Value --order desc
  ftl state basic 'Owner:Zoe OR Value>100' --kind auto
  ftl state basic --group-by Owner --sum Value
  ftl state marbles key.type:color~name key.1:blue --csv
  ftl state lots --changes field:status before:REJECTED after:APPROVED
  ftl state lots --changes change:edited --group-by field
  ftl state lots --life-cycle --field status docType:lot

The contents of the chaincode must be collected. If the table may be incomplete, standard error says why.

Exit status: 0, even if the table is empty; 1 for an invalid filter; 2 if the table may be incomplete.`;

export function stateCommand(): Command {
  const command: Command = new Command('state')
    .description('Show the keys and values of a chaincode as a table, now or in the past')
    .argument('[chaincode]', 'chaincode that owns the keys; omit it to list the chaincodes')
    .argument('[filter...]', 'conditions on columns, such as Owner:Zoe')
    .option('--channel <name>', 'channel; required only if several channels have the chaincode')
    .option('--block <number>', 'show the state after this block')
    .option('--time <time>', 'show the state at a time, at the end of a day, or a duration ago, such as 2h')
    .option('--kind <name>', 'show one kind of record; auto chooses the main kind, and lists the others')
    .option('--sort <column>', 'sort the keys by this column')
    .addOption(new OptionWithValues('--order <order>', 'ascending or descending', ['asc', 'desc']))
    .option(
      '--group-by <columns>',
      'count the keys by these columns, separated by commas',
      (next: string, earlier?: string) => (earlier ? `${earlier},${next}` : next),
    )
    .option('--sum <column>', 'add the numbers of this column')
    .option(
      '--limit <number>',
      `number of rows; by default ${TABLE_ROWS}, and all with --json or --csv`,
      wholeNumber(1, 1000),
    )
    .addOption(
      new Option('--changes', 'list how the fields of the records changed, the earliest first').conflicts([
        'kind',
        'sort',
      ]),
    )
    .addOption(
      new Option('--life-cycle', 'count the transitions of a field with few values').conflicts([
        'changes',
        'kind',
        'sort',
        'order',
        'groupBy',
        'sum',
        'limit',
        'csv',
      ]),
    )
    .addOption(
      new Option('--field <name>', 'field of the life cycle; by default the most likely status')
        .implies({ lifeCycle: true })
        .conflicts('changes'),
    )
    .option('--system', 'also list system chaincodes')
    .option('--json', 'print a line of JSON for each row')
    .addOption(new Option('--csv', 'print the table as CSV').conflicts('json'));
  return addOptions(command, STORE_OPTIONS)
    .addHelpText('after', HELP)
    .action(async (chaincode: string | undefined, filter: readonly string[]) => {
      const flags = command.opts<Flags>();
      const { channel, block, time, kind, sort, order, groupBy, sum, limit, json, csv, changes, lifeCycle, field } =
        flags;
      const { options } = optionsOf(command, STORE_OPTIONS);
      if (chaincode === undefined) {
        if (
          (block ?? time ?? kind ?? sort ?? order ?? groupBy ?? sum ?? limit ?? csv ?? changes ?? lifeCycle) !==
          undefined
        ) {
          command.error('error: these options need a chaincode. `ftl state` lists the chaincodes');
        }
        await printChaincodes(options, flags);
        return;
      }
      const given = { chaincode, channel, block, time: time && moment(time, 'end'), q: filter.join(' ') || undefined };
      const format = json ? 'json' : csv ? 'csv' : 'table';
      const rows = limit ?? (format === 'table' ? TABLE_ROWS : undefined);
      if (lifeCycle || changes) {
        // The table of keys starts faster without these modules.
        const { printChanges, printLifeCycle } = await import('../state/printChanges.ts');
        const { getLifeCycle, listRecordChanges } = await import('#server/recordChanges/routes.ts');
        // A table gives a created or deleted record one row. Programs get a line for each of its fields.
        const fold = format === 'table';
        return lifeCycle
          ? printLifeCycle(options, parseFlags(command, getLifeCycle, { ...given, field }), format)
          : printChanges(
              options,
              parseFlags(command, listRecordChanges, { ...given, order, groupBy, sum, limit: rows, fold }),
              format,
            );
      }
      const query = parseFlags(command, getState, { ...given, kind, sort, order, groupBy, sum, limit: rows });
      // A wrong filter is refused before the store is opened.
      stateQuestion(query, Infinity);
      await withLedgerApi(options, async (_ask, context) => {
        using ending = new DisposableStack();
        const { state, place } = await requestedState(context, query, ending);
        requireStored(place);
        await printParts(
          csv ? stateCsv(state) : json ? jsonLines(state) : [await drawState(`${chaincode} · ${place.channel}`, state)],
        );
        process.stderr.write(csv || json ? datingLine(state) : '');
        printFilterDoubts(given.q, { columns: state.head.allColumns, hasMatches: state.head.count > 0 });
        stateWarnings(state.head).forEach((warning) => process.stderr.write(`${terminalText(warning)}\n`));
        markOmissions(state.head.omissions);
      });
    });
}

async function printChaincodes(options: Options, { channel, system, json }: Flags): Promise<void> {
  const { items } = await withLedgerApi(options, (ask) => ask(listStateChaincodes, { system }));
  const shown = items.filter((one) => one.channel === (channel ?? one.channel));
  if (shown.length === 0) {
    process.stderr.write(
      `No arguments and values are stored${channel ? ' for this channel' : ''}. ${contentsAdvice()}\n`,
    );
    return;
  }
  const rows = shown.map((one) => [one.chaincode, one.channel].map(terminalText));
  await printParts(
    json ? shown.map((one) => `${terminalJson(one)}\n`) : [textTable([['chaincode', 'channel'], ...rows])],
  );
}

async function* jsonLines(state: OpenState): AsyncGenerator<string> {
  for await (const row of state.head.groups ?? state.items()) {
    yield `${terminalJson(row)}\n`;
  }
}
