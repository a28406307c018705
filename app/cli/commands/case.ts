import { Command } from 'commander';
import { terminalJson, terminalText, terminalTexts } from '#base/terminalText.ts';
import type { CaseFile, CaseStep } from '#ledger/cases/answers.ts';
import { caseDoubts, caseSummary, occurrenceText } from '#ledger/cases/caseText.ts';
import { getCase } from '#server/cases/routes.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { secondOf } from '../terminal/secondOf.ts';
import { textTable } from '../terminal/textTable.ts';

const HEADINGS = ['TIME (UTC)', 'TRANSACTION', 'CHANNEL', 'SIGNER', 'CALL', 'RESULT', 'WHERE'];
const PAGE = 1000;

export function caseCommand(): Command {
  const command = new Command('case')
    .description('List every step of a case or party, in all chaincodes and channels')
    .argument('<value>', 'an ID, a key or any other exact value, or a signer or its MSP ID')
    .option('--json', 'print the file as JSON: {value, total, items, omissions}');
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl case item22
  ftl case Org1MSP/User1@org1.example.com --json

The value must occur exactly, so item22 does not find item221. \`ftl traces\` also finds parts of values.
\`ftl evidence export --case\` exports the steps with their proofs.

Exit status: 0, even if no step was found; 2 if steps may be missing.`,
    )
    .action((value: string) =>
      withApi(optionsOf(command, STORE_OPTIONS).options, async (ask) => {
        const items: CaseStep[] = [];
        let page: CaseFile | undefined;
        do {
          page = await ask(getCase, { value, limit: PAGE, cursor: page?.next ?? undefined });
          items.push(...page.items);
        } while (page.next !== null);
        const file = { value, total: items.length, items, omissions: page.omissions };
        const table = items.length === 0 ? '' : textTable([HEADINGS, ...terminalTexts(items.map(cellsOf))]);
        process.stdout.write(
          command.opts<{ json?: true }>().json
            ? `${terminalJson(file)}\n`
            : `${terminalText(value)}: ${caseSummary(file).en}\n${table}`,
        );
        caseDoubts(file).forEach(({ en }) => process.stderr.write(`Note: ${terminalText(en)}\n`));
        process.exitCode = file.omissions.length === 0 ? 0 : 2;
      }),
    );
}

function cellsOf({ time, txId, channel, signer, code, occurrences, moreOccurrences = 0, ...call }: CaseStep): string[] {
  const more = occurrences.length - 1 + moreOccurrences;
  return [
    time ? secondOf(time) : '-',
    txId.slice(0, 8),
    channel,
    signer ?? '-',
    [call.chaincode, call.function].filter(Boolean).join('.') || '-',
    code === null ? 'unknown' : code === 'VALID' ? 'valid' : `invalid (${code})`,
    `${occurrenceText(occurrences[0]!, code).en}${more > 0 ? ` (+${more})` : ''}${call.isUnchanged ? ', unchanged' : ''}`,
  ];
}
