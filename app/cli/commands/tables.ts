import { Command, Option } from 'commander';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { TABLE_TYPES, type TableName } from '#ledger/questions/question.ts';
import { noTablesText } from '#server/contents/whyNoTables.ts';
import { listColumns, listTables, suggestJoins } from '#server/questions/routes.ts';
import { checkFlags } from '../api/checkFlags.ts';
import { channelWithContents, contentsAdvice } from '../api/storedContents.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { saveTables } from '../questions/saveTables.ts';
import { drawColumns, drawTables, tableWarnings } from '../questions/tablesDrawing.ts';
import { printParts } from '../terminal/printParts.ts';

interface Flags {
  readonly channel?: string;
  readonly of?: TableName['of'];
  readonly list?: string;
  readonly json?: true;
  readonly sqlite?: string;
}

const HELP = `
Examples:
  ftl tables
  ftl tables basic TransferAsset --of calls
  ftl tables basic --sqlite basic.sqlite

The contents of a chaincode must be collected. \`ftl query\` answers questions about these tables.`;

export function tablesCommand(): Command {
  const command: Command = new Command('tables')
    .description('List the tables of the chaincodes, or the columns and suggested joins of one table')
    .argument('[chaincode]', 'list only the tables of this chaincode')
    .argument('[name]', 'describe this kind of record, event or function')
    .option('--channel <name>', 'channel; required only if several channels have the chaincode')
    .addOption(
      new OptionWithValues('--of <type>', 'type of table; by default the first with that name', [...TABLE_TYPES]),
    )
    .option('--list <field>', 'describe the elements of this list')
    .option('--json', 'print a line of JSON for each table')
    .addOption(
      new Option('--sqlite <file>', 'save the tables with all their rows as a new SQLite file').conflicts([
        'of',
        'list',
        'json',
      ]),
    );
  return addOptions(command, STORE_OPTIONS)
    .addHelpText('after', HELP)
    .action(async (chaincode: string | undefined, name: string | undefined) => {
      const { channel, of, list, json, sqlite } = command.opts<Flags>();
      if (list !== undefined && name === undefined) {
        command.error('error: --list needs a chaincode and the name of a table');
      }
      if (sqlite !== undefined && name !== undefined) {
        command.error('error: --sqlite saves all tables of a chaincode, so it takes no name of a table');
      }
      const only = checkFlags(command, listTables, { channel, chaincode });
      checkFlags(command, listColumns, { chaincode: chaincode ?? '*', name: name ?? '*', of: of ?? 'records', list });
      await withLedgerApi(optionsOf(command, STORE_OPTIONS).options, async (ask, context) => {
        if (chaincode !== undefined) {
          await channelWithContents(context, { channel, chaincode });
        }
        const { items: all, whyEmpty } = await ask(listTables, only);
        const items = all.filter(({ table }) => table.of === (of ?? table.of));
        if (chaincode === undefined || name === undefined) {
          if (sqlite !== undefined) {
            await saveTables(context, { channel, chaincode }, sqlite);
            await printParts([`Saved ${terminalText(sqlite)}. Its table ftl_notes explains it.\n`]);
          } else {
            await printParts(json ? items.map((one) => `${terminalJson(one)}\n`) : [drawTables(items)]);
          }
          process.stderr.write(
            items.length === 0 ? `${noTablesText(whyEmpty, contentsAdvice())}\n` : tableWarnings(items),
          );
          return;
        }
        const named = items.filter(({ table }) => table.name === name).slice(0, 1);
        const { table, select, columns } = await ask(listColumns, {
          channel,
          chaincode,
          name,
          list,
          of: of ?? named[0]?.table.of ?? 'records',
        });
        const described = {
          table,
          select,
          columns,
          joins: (await ask(suggestJoins, { ...table, select: JSON.stringify(select) })).items,
        };
        await printParts([json ? `${terminalJson(described)}\n` : drawColumns(described)]);
        process.stderr.write(tableWarnings(named));
      });
    });
}
