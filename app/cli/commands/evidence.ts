import { Command } from 'commander';
import { flagsOf, type OptionKey } from '#app/config/options.ts';
import { EVIDENCE_OPTIONS } from '#app/config/options/evidenceOptions.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import type { ExportFlags } from '../evidence/exportToFile.ts';
import { requireLongPrefix } from '../traces/lookUpTrace.ts';
import { moment } from '../arguments/moment.ts';
import { progressBar } from '../terminal/progressBar.ts';
import { terminalJson } from '#base/terminalText.ts';
import { fitLines } from '../terminal/wrapText.ts';

const EXPORT: readonly OptionKey[] = [
  ...STORE_OPTIONS,
  'assets',
  'blocks',
  'deliver',
  'profile',
  'wallet',
  'identity',
  ...flagsOf(EVIDENCE_OPTIONS),
];

export function evidenceCommand(): Command {
  return new Command('evidence')
    .description('Export transactions with their proofs to a file, and verify such a file')
    .addCommand(exportCommand())
    .addCommand(verifyCommand());
}

function exportCommand(): Command {
  const command = new Command('export')
    .description(
      'Export evidence about a transaction, an organisation, a period, a key, an account or a case to a signed file',
    )
    .argument('[txid]', 'transaction ID, or at least its first 8 characters')
    .option('--organization <msp-id>', 'transactions that this organisation started or endorsed')
    .option('--from <time>', 'transactions that started at this time or later, as for `ftl traces`', (text) =>
      moment(text, 'start'),
    )
    .option('--to <time>', 'transactions that started before this time', (text) => moment(text, 'end'))
    .option('--state-key <key>', 'the versions and failed attempts of this ledger key, as `ftl key` shows them')
    .option(
      '--statement <account>',
      'the statement of this account with its transactions, as for `ftl assets statement`',
    )
    .option('--case <value>', 'the steps of this case or party, as `ftl case` lists them')
    .option('--asset <name>', 'only this asset in the statement')
    .option('--mapping <name>', "mapping of the statement (default: the chaincode's default)")
    .option('--chaincode <name>', 'chaincode of --state-key or --statement')
    .option('--collection <name>', 'private data collection of --state-key, which is then the plain key or its hash')
    .option('--channel <name>', 'channel')
    .option('--out <file>', 'file to write, which must not exist yet (default: evidence-….zip)')
    .option('--records <glob...>', "record files of FTL's own nodes, if the store no longer has all records")
    .option(
      '--key <file>',
      'private key (PEM) that signs the file (default: the key in the HSM, or a key file next to the store)',
    )
    .option('--certificate <file>', 'certificate (PEM) of that key, for example of an identity of your organisation')
    .option('--no-others', 'omit unrelated transactions from the blocks; the hashes of these blocks then prove nothing')
    .option('--json', 'print the result as JSON: {file, transactions, parts, missing, key}')
    .option('--quiet', 'no progress bar');
  return addOptions(command, EXPORT)
    .addHelpText(
      'after',
      `
Examples:
  ftl evidence export be8ab01d --blocks blocks/
  ftl evidence export be8ab01d --blocks /var/hyperledger/production
  ftl evidence export --organization Org2MSP --from 2026-11-01 --to 2026-11-30 --deliver peers.yaml
  ftl evidence export --chaincode basic --state-key item22 --blocks blocks/

The store does not keep full blocks, so FTL reads them from --blocks (files, folders and peers' ledger folders) and --deliver.
The file contains the full blocks, including unrelated transactions with their arguments and values. Use --no-others to omit them.

Exit status: 0 if the file was written. The file lists any missing evidence, and so does \`ftl evidence verify\`.`,
    )
    .action(async (txId: string | undefined) => {
      const flags = command.opts<ExportFlags>();
      const hasOther = (txId ?? flags.organization ?? flags.from ?? flags.to) !== undefined;
      if (flags.case !== undefined) {
        const { statement, asset, mapping, stateKey, chaincode, collection, channel } = flags;
        if (
          hasOther ||
          (statement ?? asset ?? mapping ?? stateKey ?? chaincode ?? collection ?? channel) !== undefined
        ) {
          command.error('error: use --case without a transaction, organisation, key, account, channel or time');
        }
      } else if ((flags.statement ?? flags.asset ?? flags.mapping) !== undefined) {
        const isAlone = (txId ?? flags.organization ?? flags.stateKey ?? flags.collection) === undefined;
        if (!isAlone || flags.statement === undefined || flags.chaincode === undefined) {
          command.error('error: use --statement and --chaincode together, without a transaction, organisation or key');
        }
      } else if ((flags.stateKey ?? flags.chaincode ?? flags.collection) !== undefined) {
        if (hasOther || flags.stateKey === undefined || flags.chaincode === undefined) {
          command.error('error: use --state-key and --chaincode together, without a transaction, organisation or time');
        }
      } else if (!hasOther) {
        command.error('error: specify a transaction, --organization, --from or --to');
      }
      if (txId !== undefined) {
        requireLongPrefix(command, txId);
        if ((flags.organization ?? flags.from ?? flags.to) !== undefined) {
          command.error('error: a transaction cannot be combined with --organization, --from or --to');
        }
      }
      const { exportToFile } = await import('../evidence/exportToFile.ts');
      await exportToFile(txId, flags, optionsOf(command, EXPORT).options);
    });
}

function verifyCommand(): Command {
  const command = new Command('verify')
    .description('Verify an evidence file offline, and show what it proves')
    .argument('<file>', 'file created by `ftl evidence export`')
    .option(
      '--trust <path...>',
      'CA certificates (PEM), MSP folders, or the first block of the channel, as you got them from the organisations',
    )
    .option('--json', 'print the result as JSON')
    .option('--quiet', 'no progress bar');
  return command
    .addHelpText(
      'after',
      `
Examples:
  ftl evidence verify evidence-be8ab01d.zip
  ftl evidence verify evidence-be8ab01d.zip --trust genesis.block
  ftl evidence verify evidence-be8ab01d.zip --json | jq -r .result

Without --trust, only the file says which CA certificates belong to the organisations. Confirm the fingerprints with them.

Exit status: 0 if everything is correct, 1 if the file is wrong or cannot be read, 2 if nothing is wrong, but something is missing.`,
    )
    .action(async (file: string) => {
      const flags = command.opts<{ trust?: readonly string[]; json?: boolean; quiet?: boolean }>();
      const [{ verifyInThread }, { verificationText }] = await Promise.all([
        import('#evidence/verify/verifyInThread.ts'),
        import('../evidence/verificationText.ts'),
      ]);
      const bar = await progressBar(flags.quiet === true, 'file {value} of {total}');
      try {
        const verification = await verifyInThread({ path: file, trust: flags.trust ?? [] }, (done, total) =>
          bar.update(done, total, {}),
        );
        bar.stop();
        process.stdout.write(
          flags.json === true
            ? `${terminalJson(verification, 2)}\n`
            : fitLines(verificationText(verification, (flags.trust ?? []).length > 0)),
        );
        process.exitCode = { correct: 0, wrong: 1, incomplete: 2 }[verification.result];
      } finally {
        bar.stop();
      }
    });
}
