import { Command, Option } from 'commander';
import type { OptionKey } from '#app/config/options.ts';
import { TRANSFER_TYPES } from '#ledger/assets/assetReader.ts';
import type { AssetFlags } from '../assets/assetFlags.ts';
import type { RUNS } from '../assets/assetRuns.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { moment } from '../arguments/moment.ts';

const OPTIONS: readonly OptionKey[] = [...STORE_OPTIONS, 'assets'];
const ACCOUNT = 'a name such as oscar, an identity such as Org3MSP/oscar, or id: and the text that the chaincode uses';

const EXAMPLES: Readonly<Record<keyof typeof RUNS, readonly string[]>> = {
  list: ['list', 'list token --block 100'],
  transfers: ['transfers token --type payment --min 10000', 'transfers token --account oscar --csv'],
  holders: [
    'holders token --block 100',
    'holders token --sort paid --json',
    'holders goods --mapping packets --per-owner',
  ],
  statement: ['statement token oscar --from 2026-11-01 --to 2026-11-30'],
  follow: ['follow token oscar --back'],
  patterns: ['patterns token'],
  reconcile: ['reconcile token'],
};

const helpOf = (examples: readonly string[], status = '2 if the answer may be incomplete') => `
Examples:
${examples.map((example) => `  ftl assets ${example}`).join('\n')}

FTL reads assets from the contents that --contents collects. Standard error names the blocks and the mapping, and says if anything may
be missing. A table then marks uncertain figures with ?. It also shortens long names, which --json and --csv keep whole.

Exit status: 0, even if the answer is empty; 1 if the chaincode, its assets or the account are unknown or ambiguous;
${status}.`;

export function assetsCommand(): Command {
  const list = new Command('list')
    .description('List the chaincodes with assets, or the supply, mints and burns of one chaincode')
    .argument('[chaincode]', 'chaincode whose assets to list');
  const transfers = ofChaincode('transfers', 'List who paid whom, in the order of the ledger')
    .option('--account <account>', `only this payer or payee: ${ACCOUNT}`)
    .addOption(
      new OptionWithValues(
        '--type <type>',
        'payment, mint, burn, self (the payer is the payee), delegated (the payer did not sign) or unidentified (the payee has no known certificate)',
        TRANSFER_TYPES,
      ),
    )
    .option('--min <amount>', 'smallest amount, inclusive')
    .option('--max <amount>', 'largest amount, inclusive')
    .addOption(new OptionWithValues('--order <order>', 'asc or desc (default: asc)', ['asc', 'desc']))
    .option('--limit <number>', 'number of transfers, up to 1000 (default: all)');
  const holders = ofChaincode('holders', 'List who holds what, largest first')
    .addOption(
      new OptionWithValues('--sort <figure>', 'amount, paid or received (default: amount)', [
        'amount',
        'paid',
        'received',
      ]),
    )
    .option('--per-owner', 'for items: list each owner once, with its number of items')
    .option('--limit <number>', 'number of holders, up to 1000 (default: all)');
  const statement = ofChaincode(
    'statement',
    "Show an account's opening balance, what came in and went out, and its closing balance",
  ).argument('<account>', ACCOUNT);
  const follow = ofChaincode('follow', 'Follow the money of an account. Each step continues with the largest flow')
    .argument('<account>', ACCOUNT)
    .option('--back', 'where it came from, instead of where it went')
    .option('--at <position>', 'continue from this transaction, as the column AT gives it')
    .option('--steps <number>', 'largest number of steps', wholeNumber(1, 100), 6)
    .option('--limit <number>', 'number of flows in each step', wholeNumber(1, 1000), 3);
  const patterns = ofChaincode('patterns', 'List chains, rings and repeated payments');
  const reconcile = ofChaincode('reconcile', 'Compare the transfers with the balances that the chaincode wrote');
  const command = new Command('assets')
    .description('Show who paid whom, who holds what, and where it went')
    .addHelpText('after', helpOf(Object.values(EXAMPLES).map((all) => all[0]!)));
  for (const one of [list, transfers, holders, statement, follow, patterns, reconcile]) {
    command.addCommand(completed(one), { isDefault: one === list });
  }
  return command;
}

const ofChaincode = (name: keyof typeof RUNS, description: string): Command =>
  new Command(name).description(description).argument('<chaincode>', 'chaincode that keeps the assets');

/** Adds the options, the help and the action that all subcommands share. */
function completed(command: Command): Command {
  const name = command.name() as keyof typeof RUNS;
  command
    .option('--channel <name>', 'channel; required only if several channels have the chaincode')
    .option(
      '--mapping <name>',
      "one of the chaincode's mappings, as `ftl assets list` names them (default: its default)",
    )
    .option('--asset <name>', "only this currency, token's ID or key");
  if (name !== 'holders') {
    command
      .option('--first-block <number>', 'first block')
      .option('--from <time>', 'start of the period, as for `ftl traces`', (text) => moment(text, 'start'));
  }
  command
    .option('--block <number>', 'last block (default: the latest)')
    .option('--to <time>', 'last day, or an exclusive end time', (text) => moment(text, 'end'))
    .option('--json', 'print one JSON object per line')
    .addOption(new Option('--csv', 'print a table for spreadsheets, with times in UTC').conflicts('json'));
  const status =
    name === 'reconcile'
      ? '2 if a transaction differs; 3 if FTL cannot tell, or the mapping has nothing to compare'
      : undefined;
  return addOptions(command, OPTIONS)
    .addHelpText('after', helpOf(EXAMPLES[name], status))
    .action(async () => {
      const [chaincode, account] = command.args;
      const runs = await import('../assets/assetRuns.ts');
      await runs.RUNS[name](optionsOf(command, OPTIONS).options, { chaincode, account, ...command.opts<AssetFlags>() });
    });
}
