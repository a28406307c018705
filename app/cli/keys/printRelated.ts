import type { Command } from 'commander';
import type { Options } from '#app/config/options.ts';
import { shortened, terminalJson, terminalTexts } from '#base/terminalText.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { namedKeyLabel, namesFor, withNames } from '#ledger/names/withNames.ts';
import type { RelatedGroup, RelatedRecords } from '#ledger/related/answers.ts';
import { connectionText, relationText, rowConnectionText, unsearchedText } from '#ledger/related/relatedText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { getRelatedRecords } from '#server/related/routes.ts';
import { english } from '#trace/texts/render.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { channelWithContents } from '../api/storedContents.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { markIncomplete } from '../incompleteAnswer.ts';
import { linesOf } from '../questions/answerDrawing.ts';
import { textTable } from '../terminal/textTable.ts';
import { keyOfNames } from './keyOfNames.ts';

const MAX_CELL = 48;

interface Flags {
  readonly channel?: string;
  readonly block?: string;
  readonly limit: number;
  readonly json?: true;
}

/** Answers `--related`. A command can wait, so it searches all records. */
export async function printRelated(command: Command, options: Options, chaincode: string, key: string | undefined) {
  if (key === undefined) {
    command.error('error: --related needs a key');
  }
  const { channel, block, json, ...flags } = command.opts<Flags>();
  const limit = command.getOptionValueSource('limit') === 'default' ? undefined : flags.limit;
  const query = parseFlags(command, getRelatedRecords, { chaincode, channel, key, block, limit, search: 'all' });
  await withLedgerApi(options, async (ask, context) => {
    const asked = { ...query, channel: await channelWithContents(context, query) };
    const related = await ask(getRelatedRecords, { ...asked, key: await keyOfNames(context.store, asked) });
    process.stdout.write(
      json ? `${terminalJson(related, 2)}\n` : drawRelated(related, await namesFor(context.store, related)),
    );
    process.stderr.write(
      linesOf([
        ...related.unsearched.map((one) => english(unsearchedText(one))),
        ...related.omissions.map((one) => omissionText(one).en),
      ]),
    );
    markIncomplete(!related.isComplete);
  });
}

function drawRelated({ groups, isComplete }: RelatedRecords, names: AccountNames): string {
  if (groups.length === 0) {
    return `FTL found no related record${isComplete ? '' : ' where it could look'}.\n`;
  }
  return groups.map((group) => drawGroup(group, names)).join('\n');
}

function drawGroup(group: RelatedGroup, names: AccountNames): string {
  const { channel, chaincode, kind, count, columns, rows, mayBeChance } = group;
  const table = rows.map(({ key, isDeleted, cells, connections }) => [
    namedKeyLabel(key, names) + (isDeleted ? ' (deleted)' : ''),
    ...cells.map(({ text, isUnknown }) => (isUnknown ? '(unknown)' : shortened(withNames(text, names), MAX_CELL))),
    ...(connections ? [connections.map((one) => english(rowConnectionText(one))).join('; ')] : []),
  ]);
  const heading = [
    `${english(relationText(group))}: ${count} × ${kind} in ${chaincode} on ${channel}`,
    `(${english(connectionText(group))}${mayBeChance ? ', perhaps by chance' : ''})`,
  ];
  const rest = count > rows.length ? [`… and ${count - rows.length} more. Use --limit.`] : [];
  return (
    linesOf(heading) +
    textTable(terminalTexts([['key', ...columns, ...(rows[0]?.connections ? ['connection'] : [])], ...table])) +
    linesOf(rest)
  );
}
