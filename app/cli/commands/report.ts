import { writeFile } from 'node:fs/promises';
import { Command } from 'commander';
import type { OptionKey } from '#app/config/options.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { REPORT_LANGUAGES } from '#diagnosis/report/periodReport.ts';
import { DEFAULT_TARGET } from '#diagnosis/report/target.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { addPeriodFlags } from '../arguments/periodFlags.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';

const OPTIONS: readonly OptionKey[] = [...STORE_OPTIONS, 'rules', 'assets'];

export function reportCommand(): Command {
  const command: Command = new Command('report').description(
    'Write an HTML report for a month, a quarter or any other period',
  );
  addPeriodFlags(command, 'the last complete month')
    .option('--organization <msp-id>', 'only the transactions and incidents of this organisation')
    .option('--target <percent>', `availability target (default: ${DEFAULT_TARGET})`)
    .addOption(new OptionWithValues('--language <language>', 'en or zh (default: en)', REPORT_LANGUAGES))
    .option('--appendix', 'add complete lists, findings, hashes, certificates and failed transactions')
    .option('--quotes', 'quote contents (such as assets and their payers), notes and saved questions')
    .option('--out <file>', 'file to write or replace, or - for standard output (default: ftl-report_….html)')
    .option('--json', 'JSON instead of HTML, by default on standard output');
  return addOptions(command, OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl report --month 2026-11
  ftl report --quarter 2026-Q4 --language zh --time-zone Asia/Shanghai --appendix
  ftl report --from 2026-11-02 --to 2026-11-08 --json | jq .period.commitAvailability

The command reads the store, and does not need a running server. For a PDF, print the file in a browser.

Exit status: 0, even if the target was missed; 1 for an invalid period or an unknown name.`,
    )
    .action(async (flags: { readonly out?: string; readonly json?: true }) => {
      if (/\.pdf$/i.test(flags.out ?? '')) {
        command.error('error: --out: the report is HTML. Write a .html file, and print it as PDF in a browser');
      }
      const [{ reportOfStore }, { reportHtml }, { fileNameOf }] = await Promise.all([
        import('../status/reportOfStore.ts'),
        import('#server/report/reportHtml.ts'),
        import('#diagnosis/report/wording.ts'),
      ]);
      const report = await reportOfStore(command, optionsOf(command, OPTIONS).options);
      const text = flags.json ? `${terminalJson(report)}\n` : reportHtml(report);
      const file = flags.out ?? (flags.json ? '-' : `${fileNameOf(report)}.html`);
      if (file !== '-') {
        await writeFile(file, text);
      }
      process.stdout.write(file === '-' ? text : `Wrote ${terminalText(file)}\n`);
    });
}
