import { Command, InvalidArgumentError, Option } from 'commander';
import { networksOf } from '#app/config/networks.ts';
import type { OptionKey } from '#app/config/options.ts';
import { LEDGER_OPTIONS } from '#app/replay/ledgers/ledgerOptions.ts';
import { ReplayError } from '#app/replay/replayError.ts';
import { codeOf } from '#collector/errors.ts';
import { CommandFailure } from '../commandFailure.ts';
import { addOptions, optionsOf } from '../arguments/commandOptions.ts';
import { interruptible } from '../localnet/interruptible.ts';
import { requireLongPrefix } from '../traces/lookUpTrace.ts';
import { moment } from '../arguments/moment.ts';
import { secondsFrom } from '../arguments/numberArguments.ts';

const OPTIONS: readonly OptionKey[] = [...LEDGER_OPTIONS, 'contentsMask', 'contentsLimit'];
/** The longest delay that a timer supports, 24 days. */
const NO_LIMIT_MS = 2 ** 31 - 1;
/** The exit status for errors, because 1 means that a transaction differs. */
const FAILED = 2;
const INTERRUPTED = 130;

interface Flags {
  readonly path?: string;
  readonly address?: string;
  readonly with?: readonly (readonly [name: string, place: string])[];
  readonly channel?: string;
  readonly since?: number;
  readonly skip?: readonly string[];
  readonly tx?: string;
  readonly wait?: true;
  readonly twice?: true;
  readonly strict?: true;
  readonly timeout: number;
  readonly json?: true;
  readonly quiet?: true;
}

export function replayCommand(): Command {
  const command: Command = new Command('replay')
    .description('Run past transactions against a chaincode, and compare the results with their blocks')
    .argument('<chaincode>', 'name of the chaincode on the channel')
    .option('--path <folder>', 'build and start the chaincode in this folder or package: Node, Go or Java')
    .addOption(
      new Option(
        '--address <host:port>',
        'connect to a chaincode that runs as a service; for TLS, give its connection.json instead',
      ).conflicts('path'),
    )
    .option(
      '--with <name=place>',
      'another chaincode that this chaincode calls, with its folder, package or address; may be repeated',
      withPlace,
    )
    .option('--channel <name>', 'only this channel')
    .addOption(
      new Option('--since <time>', 'only transactions from this time on, such as 7d or 2026-11-01')
        .argParser(seconds)
        .conflicts('tx'),
    )
    .option(
      '--skip <function>',
      'do not run this function; may be repeated',
      (name: string, earlier: string[] | undefined) => [...(earlier ?? []), name],
    )
    .option('--tx <txid>', 'show all steps of one transaction; give at least the first 8 characters of its ID')
    .addOption(
      new Option('--wait', 'with --tx: no time limit, and a pause to attach a debugger').conflicts([
        'timeout',
        'twice',
      ]),
    )
    .option('--twice', 'run each transaction twice, to find functions that are not deterministic')
    .option('--strict', 'fail if a transaction is skipped other than by --skip, or if none is compared')
    .option('--timeout <seconds>', 'time limit of one transaction', secondsFrom(0.1, 86_400), 30)
    .option('--json', 'print one JSON object per line: {txId, function, result, …}')
    .option('--quiet', 'no progress');
  return addOptions(command, OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl replay basic --blocks ledger/ --path ./chaincode
  ftl replay basic --deliver peers.yaml --address 127.0.0.1:9999 --since 7d
  ftl replay basic --docker --path ./chaincode --tx be8ab01d --wait

Each transaction runs against the state that it read. Nothing is sent to the network. Transactions that need data from outside the blocks are skipped.

Exit status: 0 if no transaction differs, 1 if one does, 2 if the replay could not be completed, 3 if FTL cannot tell: all
transactions were skipped, or missing input may explain a different result. With --strict, every skip except by --skip gives 3.`,
    )
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : FAILED))
    .action(async (chaincode: string) => {
      const flags = command.opts<Flags>();
      const { path, address, tx } = flags;
      const place = path === undefined ? (address === undefined ? null : { address }) : { path };
      if (place === null) {
        command.error('error: name the code to run, with --path FOLDER or --address HOST:PORT');
      }
      if (tx !== undefined) {
        requireLongPrefix(command, tx);
      } else if (flags.wait) {
        command.error('error: --wait needs --tx');
      }
      if (flags.with?.some(([name]) => name === chaincode)) {
        command.error(`error: --with must name a chaincode other than ${chaincode}`);
      }
      const [{ runReplay }, { placeOf }] = await Promise.all([
        import('#app/replay/runReplay.ts'),
        import('#app/replay/givenChaincode.ts'),
      ]);
      try {
        const request = {
          chaincode,
          places: new Map([
            [chaincode, place],
            ...(flags.with ?? []).map(([name, text]) => [name, placeOf(text)] as const),
          ]),
          channel: flags.channel,
          since: flags.since ?? -Infinity,
          skip: flags.skip ?? [],
          txId: tx?.trim().toLowerCase(),
          timeoutMs: flags.wait ? NO_LIMIT_MS : flags.timeout * 1000,
          isDebugged: flags.wait === true,
          isStrict: flags.strict === true,
          isTwice: flags.twice === true,
          isJson: flags.json === true,
          isQuiet: flags.quiet === true,
        };
        const loaded = optionsOf(command, OPTIONS);
        // The masks of all networks apply, because the blocks may belong to any configured network.
        const masks = [loaded, ...networksOf(loaded).named].flatMap((one) => one.options.contentsMask);
        const options = { ...loaded.options, contentsMask: [...new Set(masks)] };
        process.exitCode = await interruptible((signal) =>
          runReplay(request, options, signal).catch((error: unknown) => {
            const isStopped = signal.aborted || codeOf(error) === 'EPIPE';
            throw isStopped ? new ReplayError('interrupted', 'interrupted, so the replay is incomplete') : error;
          }),
        );
      } catch (error) {
        throw new CommandFailure(
          error instanceof ReplayError && error.code === 'interrupted' ? INTERRUPTED : FAILED,
          error,
        );
      }
    });
}

function withPlace(text: string, earlier: Flags['with'] = []): Flags['with'] {
  const [, name, place] = /^([\w-]+)=(.+)$/s.exec(text) ?? [];
  if (name === undefined || place === undefined) {
    throw new InvalidArgumentError('Must be NAME=FOLDER or NAME=HOST:PORT.');
  }
  return [...earlier, [name, place]];
}

function seconds(text: string): number {
  const time = moment(text, 'start');
  if (!/^\d{4}-\d\d-\d\d/.test(time) || Number.isNaN(Date.parse(time))) {
    throw new InvalidArgumentError('Must be a time such as 30min, 12h, 7d, 2026-11-01 or 2026-11-01T08:00.');
  }
  return Math.floor(Date.parse(time) / 1000);
}
