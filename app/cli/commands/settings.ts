import { Command, Option } from 'commander';
import { terminalJson, terminalTexts } from '#base/terminalText.ts';
import { getSettings, listSettingChanges } from '#server/settings/routes.ts';
import type { SettingChangeList } from '#server/settings/schemas.ts';
import { checkFlags } from '../api/checkFlags.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { moment } from '../arguments/moment.ts';
import { drawHistory, drawSettings } from '../settings/settingsDrawing.ts';

interface Flags {
  readonly node?: string;
  readonly at?: string;
  readonly from?: string;
  readonly to?: string;
  readonly all?: true;
  readonly history?: true;
  readonly json?: true;
}

const ofHistory = (flags: string, description: string, edge: 'start' | 'end'): Option =>
  new Option(flags, description).argParser((text) => moment(text, edge)).implies({ history: true });

export function settingsCommand(): Command {
  const command: Command = new Command('settings')
    .description('Compare the releases and settings of the nodes, or list their changes')
    .argument('[name]', 'only settings whose names contain this, or an environment variable')
    .option('--node <name>', 'this node beside its twins, or only its changes')
    .addOption(
      new Option('--at <time>', 'the settings at a time, such as 2h or a date (default: now)')
        .argParser((text) => moment(text, 'end'))
        .conflicts(['history', 'from', 'to']),
    )
    .option('--all', 'also the equal settings and the fixes that a release lacks, or every value in the history')
    .option('--history', 'list the upgrades and edits, newest first')
    .addOption(ofHistory('--from <time>', 'the history since then', 'start'))
    .addOption(ofHistory('--to <time>', 'the history before then', 'end'))
    .option('--json', 'print JSON, like /api/v1/settings; with --history, one change per line');
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl settings
  ftl settings limit --node orderer1
  ftl settings --history --from 30d

FTL takes the settings from what each node logs at its start, and from the variables of its container. Secrets are never collected.

Exit status: 0, even if nodes differ; 1 if no peer or orderer matches --node.`,
    )
    .action(async (name: string | undefined) => {
      const { node, at, from, to, all, history, json } = command.opts<Flags>();
      const query = checkFlags(command, getSettings, { node, name, at, all: all && 'true' });
      const range = checkFlags(command, listSettingChanges, { node, name, from, to, limit: 200 });
      await withApi(optionsOf(command, STORE_OPTIONS).options, async (ask) => {
        const table = await ask(getSettings, query);
        if (node !== undefined && table.groups.length + table.unknownNodes.length === 0) {
          command.error(`error: no peer or orderer matches ${terminalJson(node)}`);
        }
        if (!history) {
          process.stdout.write(
            json ? `${terminalJson(table)}\n` : drawSettings(terminalTexts(table), name, all === true),
          );
          return;
        }
        let page = await ask(listSettingChanges, range);
        const items: SettingChangeList['items'] = [...page.items];
        while (page.next !== null) {
          page = await ask(listSettingChanges, { ...range, cursor: page.next });
          items.push(...page.items);
        }
        process.stdout.write(
          json
            ? items.map((item) => `${terminalJson(item)}\n`).join('')
            : drawHistory(terminalTexts(items), all === true),
        );
      });
    });
}
