import { existsSync } from 'node:fs';
import { Command } from 'commander';
import { ConfigError } from '#app/config/loadOptions.ts';
import { addOptions } from '../arguments/commandOptions.ts';
import { accountsCommand } from '../access/accountsCommand.ts';
import { ACCOUNTS_OPTIONS } from '../access/accountsOptions.ts';
import { exportVerdict, trailVerdict } from '../access/trailVerdicts.ts';

export function auditTrailCommand(): Command {
  return new Command('audit-trail')
    .description('Export and verify the audit trail of sign-ins, refused requests, exports and changes')
    .addCommand(exportCommand())
    .addCommand(verifyCommand());
}

function exportCommand(): Command {
  const description = 'Print the audit trail, oldest entry first, as one JSON object per line';
  return accountsCommand('export', description, async (open) => {
    const { exportTrail } = await import('../access/exportTrail.ts');
    await exportTrail(open);
  }).addHelpText(
    'after',
    '\nThe audit trail records the export, so that `verify` can detect a file that was cut.\n\nExample:\n  ftl audit-trail export > audit-trail.ndjson',
  );
}

const print = (command: Command, checked: object | null, verdict: string) =>
  process.stdout.write(`${command.opts<{ json?: boolean }>().json === true ? JSON.stringify(checked) : verdict}\n`);

function verifyCommand(): Command {
  const command = new Command('verify')
    .description('Verify the hash chain of the audit trail, or of an exported file, to detect changes')
    .argument('[file]', 'an export in NDJSON without gaps; it is also compared with the trail')
    .option('--json', 'print the result as JSON');
  return addOptions(command, ACCOUNTS_OPTIONS)
    .addHelpText(
      'after',
      `
Anyone who can write to the accounts file or index can also recompute the hashes. To detect this, keep an export elsewhere, and verify it later.

The exit status is 1 if the trail or the file was changed or cut, and 2 if FTL cannot tell whether the file is complete.`,
    )
    .action(async (file: string | undefined) => {
      if (file !== undefined && !existsSync(file)) {
        throw new ConfigError(`${file} does not exist.`);
      }
      const [{ withAccounts }, { checkTrailFile }] = await Promise.all([
        import('../access/openAccounts.ts'),
        import('#server/access/checkTrailFile.ts'),
      ]);
      await withAccounts(command, async ({ store, trail }) => {
        if (file === undefined) {
          const checked = await trail.check();
          process.exitCode = (checked?.brokenAt ?? null) === null ? 0 : 1;
          print(command, checked, trailVerdict(checked));
        } else {
          const checked = await checkTrailFile(file, trail);
          process.exitCode = { unchanged: 0, changed: 1, cut: 1, unknown: 2 }[checked.result];
          print(command, checked, exportVerdict(checked, store.location));
        }
      });
    });
}
