import { statSync } from 'node:fs';
import { Command, Option } from 'commander';
import { terminalText } from '#base/terminalText.ts';
import type { CopyProgress } from '#store/sqlite/database/copyFile.ts';
import { ACCOUNTS_OPTIONS } from '../access/accountsOptions.ts';
import type { OpenAccounts } from '../access/openAccounts.ts';
import { addOptions } from '../arguments/commandOptions.ts';
import { progressBar } from '../terminal/progressBar.ts';

interface Flags {
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly replace?: boolean;
  readonly missing?: boolean;
}

interface Result {
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
  readonly files: readonly string[];
  readonly notes: readonly string[];
}

export function backupCommand(): Command {
  const command = new Command('backup')
    .description('Back up the stores, accounts, evidence key and raw logs to one file; FTL can keep running')
    .argument('<file>', 'backup file; must not exist yet');
  withFlags(command).addHelpText(
    'after',
    `
Example:
  ftl store backup /backup/ftl-$(date +%F).db

Run it as FTL's user, with FTL's configuration. The file holds password hashes and a private key, so only its owner can read it. If a
file cannot be read, the backup has all others, and the exit status is 1.

The backup is itself a store. \`ftl traces --store sqlite:FILE\` reads it, and \`ftl store restore FILE\` restores it. Do not copy the
store's file with other tools, because the copy lacks the latest writes. Records in Elasticsearch need its snapshots (see
docs/operate/upgrade-and-backup.md).`,
  );
  return command.action((to: string) =>
    run(command, 'backing up', async (open, onProgress) => {
      const { makeBackup } = await import('../store/backup/makeBackup.ts');
      const { files, notes, failures } = await makeBackup(open, to, onProgress);
      const result = { from: files[0]!, to, bytes: statSync(to).size, files, notes };
      return { result, failures };
    }),
  );
}

export function restoreCommand(): Command {
  const command = new Command('restore')
    .description('Restore the stores, accounts, evidence key and raw logs from a backup')
    .argument('<file>', 'backup file from `ftl store backup`')
    .addOption(new Option('--replace', 'move existing stores into a folder beside them').conflicts('missing'))
    .option('--missing', 'keep existing stores, and restore only the files that are missing');
  withFlags(command).addHelpText(
    'after',
    `
Example, while FTL is stopped:
  ftl store restore --replace /backup/ftl-2027-01-31.db

An existing store is never overwritten. Existing accounts are kept, so nobody gets back access that was withdrawn after the backup.
Collectors resume from the checkpoints of the backup and read the logs again from there.`,
  );
  return command.action((from: string, { replace, missing }: Flags) =>
    run(command, 'restoring', async (open, onProgress) => {
      const { restoreBackup } = await import('../store/backup/restoreBackup.ts');
      const existing = replace === true ? 'replace' : missing === true ? 'keep' : 'refuse';
      const { files, notes } = await restoreBackup(open, from, existing, onProgress);
      const [to = ''] = files;
      return { result: { from, to, bytes: to === '' ? 0 : statSync(to).size, files, notes }, failures: [] };
    }),
  );
}

const withFlags = (command: Command): Command =>
  addOptions(
    command
      .option('--json', 'print the result as JSON: {from, to, bytes, files, notes}')
      .option('--quiet', 'no progress bar'),
    ACCOUNTS_OPTIONS,
  );

async function run(
  command: Command,
  phase: string,
  work: (open: OpenAccounts, onProgress: CopyProgress) => Promise<{ result: Result; failures: readonly string[] }>,
): Promise<void> {
  const { json = false, quiet = false } = command.opts<Flags>();
  const { withAccounts } = await import('../access/openAccounts.ts');
  await withAccounts(command, async (open) => {
    const bar = await progressBar(quiet, '{phase} {value} of {total}');
    const progress: CopyProgress = (done, total) => bar.update(done, total, { phase });
    const { result, failures } = await work(open, progress).finally(() => bar.stop());
    process.stdout.write(json ? `${JSON.stringify(result)}\n` : textOf(linesOf(result)));
    process.stderr.write(textOf(result.notes.map((note) => `Note: ${note}`)));
    if (failures.length > 0) {
      command.error(textOf(failures.map((failure) => `error: ${failure}`)).trimEnd());
    }
  });
}

const linesOf = ({ from, to, bytes, files }: Result): string[] =>
  files.length === 0
    ? ['Nothing was restored, because no file is missing.']
    : [`${to}: ${(bytes / 1e6).toFixed(1)} MB, from ${from}`, ...files.slice(1).map((file) => `  and ${file}`)];

const textOf = (lines: readonly string[]): string => lines.map((line) => `${terminalText(line)}\n`).join('');
