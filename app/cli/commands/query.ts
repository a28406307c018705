import { Command, Option } from 'commander';
import { terminalJson } from '#base/terminalText.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { answerCsv, answerWarnings } from '#server/questions/answerCsv.ts';
import { answerQuestion } from '#server/questions/askTables.ts';
import { queryTables } from '#server/questions/routes.ts';
import { MAX_EXPORTED_ROWS } from '#store/questions/limits.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { channelWithContents } from '../api/storedContents.ts';
import { COMMAND_LINE } from '../api/withApi.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS, wholeNumber } from '../arguments/commandOptions.ts';
import { issueText } from '../arguments/issueText.ts';
import { markIncomplete } from '../incompleteAnswer.ts';
import { drawAnswer, drawOther, linesOf } from '../questions/answerDrawing.ts';
import { readQuestion } from '../questions/readQuestion.ts';
import { printParts } from '../terminal/printParts.ts';

const TABLE_ROWS = 50;

const HELP = `
Examples:
  ftl query '{"from": {"chaincode": "basic", "of": "calls", "name": "TransferAsset"}}'
  ftl query question.json --csv > answer.csv

\`ftl tables\` lists the tables and their columns. If the answer may be incomplete, standard error says why.

Exit status: 0, even if the answer is empty; 1 for a question that is invalid or exceeds a limit; 2 if the answer may be incomplete.`;

export function queryCommand(): Command {
  const command: Command = new Command('query')
    .description('Answer a question about the tables of chaincodes, with conditions, joins and totals')
    .argument('<question>', 'the question as JSON, the address of its page, a file, or - for standard input')
    .option(
      '--limit <number>',
      `number of rows; by default ${TABLE_ROWS}, and ${MAX_EXPORTED_ROWS} with --json or --csv`,
      wholeNumber(1, MAX_EXPORTED_ROWS),
    )
    .option('--json', 'print the answer as JSON')
    .addOption(new Option('--csv', 'print the answer as CSV').conflicts('json'));
  return addOptions(command, STORE_OPTIONS)
    .addHelpText('after', HELP)
    .action(async (given: string) => {
      const { json, csv, limit: asked } = command.opts<{ json?: true; csv?: true; limit?: number }>();
      const limit = asked ?? (json || csv ? MAX_EXPORTED_ROWS : TABLE_ROWS);
      const wantsAll = (json ?? csv) === true && asked === undefined;
      const { question } = parseFlags(
        (issues) => command.error(issueText(issues, 'error', (path) => `${path}:`)),
        queryTables,
        { question: await readQuestion(given) },
      );
      await withLedgerApi(optionsOf(command, STORE_OPTIONS).options, async (_ask, context) => {
        await channelWithContents(context, question.from);
        const answer = await answerQuestion(context, COMMAND_LINE, question, { limit, offset: 0 });
        const names = await accountNamesOf(context.store);
        await printParts(
          csv ? answerCsv(answer, names) : [json ? `${terminalJson(answer)}\n` : drawAnswer(answer, names)],
        );
        process.stderr.write(linesOf(answerWarnings(answer)));
        await printParts(json || csv ? [] : [drawOther(answer, names)]);
        for (const { rows, count, cannotTell, undecidedGroups, omissions } of [answer, answer.other ?? []].flat()) {
          // A question for the undecided rows lists them, so it lacks none of them.
          const undecided = question.undecided === true ? 0 : cannotTell + undecidedGroups;
          const hasPartial = rows.some(({ partial }) => partial !== undefined);
          markIncomplete(undecided + omissions.length > 0 || hasPartial || (wantsAll && rows.length < count));
        }
      });
    });
}
