import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { hex } from '#base/bytes.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import type { LedgerVerification } from '#node/commit/verifyLedger.ts';
import type { PluginLibraries } from '#node/endorser/pluginLibraries.ts';
import { archiveCommand } from '../ledger/archiveCommand.ts';
import { olderVerdictLine } from '../ledger/olderVerdictLine.ts';
import { progressBar } from '../terminal/progressBar.ts';
import { jsonText } from '../terminal/jsonText.ts';
import type { VerifyFolderOptions } from '../ledger/verifyFolder.ts';

const hexOrNull = (bytes: Uint8Array | null): string | null => bytes && hex(bytes);
const printLine = (value: unknown): void => void process.stdout.write(`${JSON.stringify(value)}\n`);
const print = (value: unknown): void => void process.stdout.write(jsonText(value));

/** Text of the progress bar. */
const BLOCKS = 'block {value} of {total}';

const ledgerOption = (): Option => new Option('--ledger <dir>', 'ledger folder').makeOptionMandatory();
const channelOption = (): Option => new Option('--channel <name>', 'channel, required if the folder contains several');

const pluginOption = (): Option =>
  new Option(
    '--validation-plugin <name=module>',
    'validation plugin that a chaincode needs; may be repeated',
  ).argParser((text, before: PluginLibraries | undefined) => {
    const [, name, module] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    if (name === undefined || module === undefined) {
      throw new InvalidArgumentError('Must be a name and a file, such as four-eyes=plugins/fourEyes.ts.');
    }
    return { ...before, [name]: module };
  });

export function ledgerCommand(): Command {
  return new Command('ledger')
    .description('Import, verify and inspect ledgers')
    .addCommand(importCommand())
    .addCommand(verifyCommand())
    .addCommand(showCommand())
    .addCommand(snapshotCommand())
    .addCommand(archiveCommand());
}

function importCommand(): Command {
  const command = new Command('import')
    .description('Validate blocks like a peer and commit them to a ledger')
    .argument('<blocks...>', 'block files or folders, one block per file; .gz and configtxlator JSON are supported')
    .addOption(ledgerOption())
    .addOption(
      new Option('--state <kind>', 'state database; memory is saved in checkpoints')
        .choices(['leveldb', 'memory'])
        .default('leveldb'),
    )
    .addOption(pluginOption())
    .option('--no-pipeline', 'validate a block only after the previous one is committed')
    .option('--json', 'print one JSON line per block: {number, hash, commitHash, codes}')
    .option('--quiet', 'no progress bar')
    .addHelpText(
      'after',
      `
Examples:
  ftl ledger import --ledger audit/ blocks/
  ftl ledger import --ledger audit/ --json genesis.block more/*.pb.gz | jq .codes

A new ledger starts with block 0. This genesis block defines the channel and its organisations, so make sure that you trust it.
Files are read in the order of the numbers in their names. Blocks that are already in the ledger are skipped, so an interrupted
import can be resumed with the same command. If a peer's blocks hold a verdict that only older releases give, it is kept and printed.

Exit status: 0 if all blocks were committed, whatever the validation codes of their transactions; 1 if a block was rejected. The
message gives the reason; this block and all later ones are not committed.`,
    )
    .action(async (paths: string[]) => {
      const options = command.opts<{
        ledger: string;
        state: 'leveldb' | 'memory';
        pipeline: boolean;
        validationPlugin?: PluginLibraries;
        json?: boolean;
        quiet?: boolean;
      }>();
      const { importBlocks } = await import('../ledger/importBlocks.ts');
      const { startVerificationThreads } = await import('#fabric/crypto/verify.ts');
      const isQuiet = options.quiet === true || (options.json === true && process.stdout.isTTY);
      const bar = await progressBar(isQuiet, BLOCKS);
      let total = 0;
      const older: string[] = [];
      const abort = new AbortController();
      process.once('SIGINT', () => abort.abort());
      process.once('SIGTERM', () => abort.abort());
      try {
        startVerificationThreads(availableParallelism());
        const result = await importBlocks({
          ledger: options.ledger,
          paths,
          state: options.state,
          overlap: options.pipeline,
          validationPlugin: options.validationPlugin,
          signal: abort.signal,
          onStart({ height, files }) {
            total = Math.max(files, height);
            bar.update(height, total, {});
          },
          onBlock: (block) => {
            // The total starts as the number of files. A ledger file holds many blocks, so the total is raised as they are read.
            bar.update(block.number + 1, Math.max(total, block.number + 1), {});
            if (options.json === true) {
              printLine(blockLine(block));
            } else {
              older.push(...block.olderVerdicts.map(olderVerdictLine));
            }
          },
        });
        bar.stop();
        if (options.json !== true) {
          process.stdout.write(older.splice(0).join(''));
          const codes = [...result.codes].map(([name, count]) => `${count} ${name}`).join(', ') || 'none';
          process.stdout.write(
            `${result.channelId}: ${result.added} blocks added, ${result.known} already known, height ${result.height}; transactions: ${codes}\n`,
          );
        }
        if (abort.signal.aborted) {
          process.exitCode = 130;
        }
      } finally {
        bar.stop();
        // A rejected block ends the import, but the blocks before it stay committed.
        process.stdout.write(older.join(''));
      }
    });
  return command;
}

function blockLine(block: CommittedBlock): object {
  return {
    number: block.number,
    hash: hexOrNull(block.hash),
    commitHash: hexOrNull(block.commitHash),
    codes: block.transactions.map(({ codeName }) => codeName),
    ...(block.olderVerdicts.length === 0 ? {} : { olderVerdicts: block.olderVerdicts }),
  };
}

function verifyCommand(): Command {
  const command = new Command('verify')
    .description('Verify the ledger of an FTL peer or a Go peer from its first block')
    .addOption(ledgerOption())
    .addOption(channelOption())
    .addOption(
      new Option('--state <kind>', 'state database for the verification')
        .choices(['leveldb', 'memory'])
        .default('memory'),
    )
    .addOption(pluginOption())
    .option('--blocks-only', 'do not verify the state database, which a running FTL peer has locked')
    .option('--json', 'print the result as JSON')
    .option('--quiet', 'no progress bar')
    .addHelpText(
      'after',
      `
Examples:
  ftl ledger verify --ledger audit/
  ftl ledger verify --ledger /var/hyperledger/production/ledgersData --channel mychannel

A Go peer may be running, because its ledger is only read. Stop an FTL peer first, or use --blocks-only. The command verifies the
hash chain, the orderers' signatures, each validation code and the commit hashes, which it computes again. For an FTL ledger, it
also compares each key of the state. Blocks in object storage are read with the core.yaml in FABRIC_CFG_PATH.

A verdict that only older releases give is printed with these releases and the reason, and is not a discrepancy.

Exit status: 0 if the ledger is valid, also with such verdicts, 1 if there are discrepancies, 2 if it is hashed with SM3 and its
hash chain, the only part that FTL checks then, is intact.`,
    )
    .action(async () => {
      const options = command.opts<VerifyFolderOptions & { json?: boolean; quiet?: boolean }>();
      const { verifyFolder, discrepancyText } = await import('../ledger/verifyFolder.ts');
      const bar = await progressBar(options.quiet === true, BLOCKS);
      let total = 0;
      const { startVerificationThreads } = await import('#fabric/crypto/verify.ts');
      try {
        startVerificationThreads(availableParallelism());
        const result = await verifyFolder(options, {
          onStart(height) {
            total = height;
            bar.update(0, total, {});
          },
          onBlock: (number) => bar.update(number + 1, total, {}),
        });
        bar.stop();
        if (options.json === true) {
          print(result);
        } else if ('hashAlgorithm' in result) {
          process.stdout.write(
            `${result.channelId}: the SM3 hash chain of ${result.blocks} blocks is intact. Signatures, validation codes and commit hashes were not checked. Compare the last block hash with that of a peer that you trust: ${result.lastHash}\n`,
          );
        } else {
          process.stdout.write(result.olderVerdicts.map(olderVerdictLine).join(''));
          if (result.moreOlderVerdicts > 0) {
            process.stdout.write(`… and ${result.moreOlderVerdicts} more verdicts of older releases\n`);
          }
          for (const one of result.discrepancies) {
            process.stdout.write(`${discrepancyText(one)}\n`);
          }
          if (result.more > 0) {
            process.stdout.write(`… and ${result.more} more\n`);
          }
          const state = result.keys === null ? 'state not compared' : `${result.keys} state keys match`;
          process.stdout.write(
            `${result.channelId}: ${result.blocks} blocks, ${result.transactions} transactions verified; ${state}; ${conclusionOf(result)}\n`,
          );
        }
        if ('hashAlgorithm' in result) {
          process.exitCode = 2;
        } else if (result.discrepancies.length > 0) {
          process.exitCode = 1;
        }
      } finally {
        bar.stop();
      }
    });
  return command;
}

function conclusionOf({ discrepancies, olderVerdicts, moreOlderVerdicts }: LedgerVerification): string {
  if (discrepancies.length > 0) {
    return 'the ledger is NOT valid';
  }
  const count = olderVerdicts.length + moreOlderVerdicts;
  return count === 0
    ? 'the ledger is valid'
    : `the ledger is valid, but ${count === 1 ? '1 verdict holds' : `${count} verdicts hold`} only under older releases`;
}

function snapshotCommand(): Command {
  const command = new Command('snapshot')
    .description('Generate a snapshot of a ledger, or create a ledger from one')
    .argument('<folder>', 'snapshot folder; must not exist yet, except with --join')
    .addOption(ledgerOption())
    .addOption(channelOption())
    .option('--join', 'create a ledger from the snapshot of an FTL peer or a Go peer')
    .addHelpText(
      'after',
      `
Examples:
  ftl ledger snapshot --ledger audit/ snapshot-82/
  ftl ledger snapshot --ledger new/ --join snapshot-82/

The format is Fabric's, so the snapshots of two peers at the same block are identical. Before you join from a snapshot, compare its
snapshot_hash with the one that other peers report.`,
    )
    .action(async (folder: string) => {
      const options = command.opts<{ ledger: string; channel?: string; join?: boolean }>();
      const { joinSnapshot, writeSnapshot } = await import('../ledger/snapshotLedger.ts');
      print(options.join === true ? await joinSnapshot(options.ledger, folder) : await writeSnapshot(options, folder));
    });
  return command;
}

function showCommand(): Command {
  // Defined on `show` itself, so that users can type them before or after the subcommand.
  const show = new Command('show')
    .description('Print the contents of a ledger as JSON')
    .addOption(new Option('--ledger <dir>', 'ledger folder'))
    .addOption(channelOption());
  show.addHelpText(
    'after',
    `
Examples:
  ftl ledger show --ledger audit/ info
  ftl ledger show --ledger audit/ block 67
  ftl ledger show --ledger audit/ tx 0c96506175d5a49156503097033b35ac33a5cd877264437dca27da041504ea9f
  ftl ledger show --ledger audit/ state basic | jq -r .key
  ftl ledger show --ledger audit/ history basic asset0
  ftl ledger show --ledger audit/ config

All subcommands except history also read the ledger of a Go peer.`,
  );
  const part = (name: string, description: string): Command => show.command(name).description(description);
  const given = (): ShowOptions => {
    const options = show.opts<Partial<ShowOptions>>();
    if (options.ledger === undefined) {
      show.error("error: required option '--ledger <dir>' not specified");
    }
    return options as ShowOptions;
  };
  part('info', 'show the height and hashes').action(async () =>
    print(await (await loadShowLedger()).showInfo(given())),
  );
  part('block', 'show a block')
    .argument('<block>', 'block number, block hash, or `last`')
    .action(async (block: string) => print(await (await loadShowLedger()).showBlock(given(), block)));
  part('tx', 'show a transaction with its read-write set')
    .argument('<txid>', 'transaction ID')
    .action(async (txId: string) => print(await (await loadShowLedger()).showTransaction(given(), txId)));
  part('state', 'list the keys of a namespace, one per line: {key, value, version}')
    .argument('<namespace>', 'chaincode name')
    .argument('[key]', 'only this key')
    .action(async (namespace: string, key: string | undefined) => {
      for await (const line of (await loadShowLedger()).showState(given(), namespace, key)) {
        printLine(line);
      }
    });
  part('history', 'list the writes of a key, newest first, one per line')
    .argument('<namespace>', 'chaincode name')
    .argument('<key>', 'the key')
    .action(async (namespace: string, key: string) => {
      for await (const line of (await loadShowLedger()).showHistory(given(), namespace, key)) {
        printLine(line);
      }
    });
  part('config', 'show the current channel configuration').action(async () =>
    print(await (await loadShowLedger()).showConfig(given())),
  );
  return show;
}

/** Loaded on demand, because most commands do not need the node's modules. */
const loadShowLedger = () => import('../ledger/showLedger.ts');

interface ShowOptions {
  readonly ledger: string;
  readonly channel?: string;
}
