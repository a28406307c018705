import { Command, InvalidArgumentError } from 'commander';
import { LABEL } from '#localnet/fabcoin/chaincode/rules.ts';
import { folderOption, jsonOption } from '../localnet/networkOptions.ts';

const EXIT_STATUS = 'Exit status: 0 if the transaction is valid, 1 otherwise.';

const runs = () => import('../localnet/fabcoin.ts');

export function fabcoinCommand(): Command {
  return new Command('fabcoin')
    .description('Mint, spend and count the coins of a local network with the sample Fabcoin')
    .addCommand(mintCommand())
    .addCommand(spendCommand())
    .addCommand(balanceCommand())
    .addHelpText('after', '\nTo get started, run `ftl network up --sample fabcoin`.');
}

function mintCommand(): Command {
  const command = paymentCommand('mint', 'Mint a coin, signed by the central banks').option(
    '--bank <organisation>',
    'organisation whose administrator signs; may be repeated (default: all banks)',
    (name, before: readonly string[] | undefined) => [...(before ?? []), name],
  );
  return withNetworkOptions(command)
    .addHelpText(
      'after',
      `
Examples:
  ftl fabcoin mint 100 USD --to alice
  ftl fabcoin mint 5 EUR --to bob --bank Org1 --bank Org2

${EXIT_STATUS}`,
    )
    .action(async (amount: number, label: string) => (await runs()).mintRun({ amount, label }, command.opts()));
}

function spendCommand(): Command {
  const command = paymentCommand(
    'spend',
    'Pay with the coins of a wallet; the change returns to the wallet',
  ).requiredOption('--from <wallet>', 'wallet that pays');
  return withNetworkOptions(command)
    .addHelpText('after', `\nExample:\n  ftl fabcoin spend 30 USD --from alice --to bob\n\n${EXIT_STATUS}`)
    .action(async (amount: number, label: string) => (await runs()).spendRun({ amount, label }, command.opts()));
}

function balanceCommand(): Command {
  const command = new Command('balance')
    .description('Show the sum of the unspent coins by wallet and label')
    .argument('[wallet]', 'name of a wallet (default: all owners)');
  return withNetworkOptions(command)
    .addHelpText('after', '\nExamples:\n  ftl fabcoin balance\n  ftl fabcoin balance alice --json')
    .action(async (wallet: string | undefined) => (await runs()).balanceRun(wallet ?? null, command.opts()));
}

function paymentCommand(name: string, description: string): Command {
  return new Command(name)
    .description(description)
    .argument('<amount>', 'positive whole number', amountOf)
    .argument('<label>', 'currency, such as USD', labelOf)
    .requiredOption('--to <wallet>', 'wallet that receives the coin; it is created if it does not exist');
}

function withNetworkOptions(command: Command): Command {
  return command
    .addOption(folderOption())
    .option('--channel <name>', 'channel (default: the first with Fabcoin)')
    .option('--chaincode <name>', 'chaincode (default: the first Fabcoin of the channel)')
    .addOption(jsonOption());
}

function amountOf(text: string): number {
  if (!/^[1-9]\d*$/.test(text) || !Number.isSafeInteger(Number(text))) {
    throw new InvalidArgumentError(`Must be a whole number from 1 to ${Number.MAX_SAFE_INTEGER}.`);
  }
  return Number(text);
}

function labelOf(text: string): string {
  if (!LABEL.test(text)) {
    throw new InvalidArgumentError('Must have 1 to 16 letters or digits.');
  }
  return text;
}
