import { Command } from 'commander';
import type { OptionKey } from '#app/config/options.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { addPeriodFlags } from '../arguments/periodFlags.ts';

const OPTIONS: readonly OptionKey[] = [...STORE_OPTIONS, 'rules', 'assets'];

export function dashboardCommand(): Command {
  const command: Command = new Command('dashboard').description(
    'Show whether a period’s record can be relied on, what is worth a look, and who did what',
  );
  addPeriodFlags(command, 'the month of the newest transaction').option(
    '--json',
    'print {from, to, reliance, worthALook, whoDidWhat, tiles}, each part as in the API',
  );
  return addOptions(command, OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl dashboard --month 2026-11
  ftl dashboard --from 2026-11-21 --json | jq -r '.worthALook.items[].reports[0].message'

The command reads the store, and does not need a running server. It has no account, so it answers only the questions that were saved without sign-in. \`ftl report\` writes the same parts as a file to print.

Exit status: 0, whatever it finds; 1 for an invalid period or an unknown name.`,
    )
    .action(async () => {
      const { printDashboard } = await import('../dashboard/printDashboard.ts');
      await printDashboard(command, optionsOf(command, OPTIONS).options);
    });
}
