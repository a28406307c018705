import type { Command } from 'commander';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { Options } from '#app/config/options.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { LineageHead } from '#ledger/lineage/answers.ts';
import type { ListQuestion } from '#ledger/lineage/lineageOf.ts';
import { type AccountNames, accountNamesOf } from '#ledger/names/accountNames.ts';
import { connectedList } from '#server/lineage/connectedLists.ts';
import { choiceLine, lineageCsv, lineageWarnings } from '#server/lineage/lineageCsv.ts';
import type { OpenLineage } from '#server/lineage/openLineage.ts';
import { getRecallList, requestedLineage } from '#server/lineage/routes.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { parseFlags } from '../api/checkFlags.ts';
import { channelWithContents } from '../api/storedContents.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { markIncomplete, markOmissions } from '../incompleteAnswer.ts';
import { printParts } from '../terminal/printParts.ts';
import { keyOfNames } from './keyOfNames.ts';
import { drawFields, drawLineage, drawRecallList } from './lineageDrawing.ts';
import type { LineageFlags } from './lineageFlags.ts';

const DRAWN_RECORDS = 200;

type Flags = LineageFlags & {
  readonly channel?: string;
  readonly limit: number;
  readonly json?: true;
  readonly csv?: true;
};

const warn = (lines: readonly string[]): void =>
  lines.forEach((line) => process.stderr.write(`${terminalText(line)}\n`));

/** Answers `--made-from`, `--went-into`, `--recall` and `--fields`. Only the last needs no key. */
export async function printLineage(command: Command, options: Options, chaincode: string, key: string | undefined) {
  const flags = command.opts<Flags>();
  if (key === undefined && !flags.fields) {
    command.error('error: --made-from, --went-into and --recall need a key');
  }
  if (flags.fields && flags.csv) {
    command.error('error: --fields has no CSV. Use --json');
  }
  if (flags.steps !== undefined && !flags.recall) {
    command.error('error: --steps needs --recall');
  }
  const query = parseFlags(command, getRecallList, {
    chaincode,
    channel: flags.channel,
    key: key ?? chaincode,
    life: flags.life,
    madeFrom: flags.inputField,
    wentInto: flags.outputField,
    references: flags.referenceField,
    holder: flags.holderField,
    quantity: flags.quantityField,
    recalled: flags.includeGroup,
    notRecalled: flags.excludeGroup,
  });
  const limit = command.getOptionValueSource('limit') === 'default' ? undefined : flags.limit;
  await withLedgerApi(options, async (_ask, context) => {
    const { store } = context;
    const asked = { ...query, channel: await channelWithContents(context, query) };
    // The lists have no limit, and several questions must see the same blocks.
    using ending = new DisposableStack();
    const open = await requestedLineage(context, { ...asked, key: await keyOfNames(store, asked) }, ending);
    const known = await open.lineage.graph([], { limit: 1 });
    if (flags.fields) {
      const fields = known.linkingFields;
      await printParts(flags.json ? fields.map((one) => `${terminalJson(one)}\n`) : [drawFields(fields)]);
      return warn(lineageWarnings(open.place, known).slice(known.record === null ? 1 : 0));
    }
    if (known.record === null) {
      warn(lineageWarnings(open.place, known).slice(1));
      const label = terminalText(keyLabel(query.key));
      if (flags.life !== undefined) {
        throw new ConfigError(
          `FTL knows no record ${flags.life} with the key ${label}. Leave out --life for the last.`,
        );
      }
      throw new ConfigError(`FTL knows no value of the key ${label}. \`ftl key ${chaincode}\` lists the keys.`);
    }
    const direction = flags.madeFrom ? 'madeFrom' : 'wentInto';
    const { head, notes = [] } = await printList(
      open,
      { direction, isRecall: flags.recall === true, depth: flags.depth, steps: flags.steps, limit },
      flags,
      await accountNamesOf(store),
    );
    const isCut = !flags.json && !flags.csv && head.omissions.some(({ kind }) => kind === 'limit');
    warn([
      ...[choiceLine(open.place, head) ?? []].flat(),
      ...lineageWarnings(open.place, head),
      ...head.undecided.map(
        ({ field, follow }) => `To follow it, add --${follow === 'madeFrom' ? 'input' : 'output'}-field '${field}'`,
      ),
      ...(head.record?.life ? ['Use --life to ask about another record with this key.'] : []),
      ...notes,
      ...(isCut ? ['Use --csv or --json for all records.'] : []),
    ]);
    markOmissions(head.omissions, limit ?? (isCut ? DRAWN_RECORDS : undefined));
    markIncomplete(head.undecided.length > 0);
  });
}

/** `notes` names the connected records that were not printed. */
interface Printed {
  readonly head: LineageHead;
  readonly notes?: readonly string[];
}

async function printList(
  open: OpenLineage,
  question: ListQuestion,
  flags: Flags,
  names: AccountNames,
): Promise<Printed> {
  const { direction, depth, steps, limit = DRAWN_RECORDS } = question;
  if (flags.csv) {
    const ends: Printed[] = [];
    await printParts(lineageCsv(open, [question], (head, notes) => ends.push({ head, notes })));
    return ends[0]!;
  }
  if (flags.json) {
    const list = open.lineage.list(question);
    for await (const item of list.items) {
      await printParts([`${terminalJson(item)}\n`]);
    }
    const connected = question.isRecall ? await connectedList(open.lineage, question) : null;
    for await (const row of connected?.rows ?? []) {
      await printParts([`${terminalJson(row)}\n`]);
    }
    return { head: await list.head(), notes: connected?.notes ?? [] };
  }
  if (question.isRecall) {
    const list = await open.lineage.recallList(limit, depth, steps);
    await printParts([drawRecallList(list, names, steps !== undefined)]);
    return { head: list };
  }
  const graph = await open.lineage.graph([direction], { depth, limit });
  await printParts([drawLineage(graph, direction, names)]);
  return { head: graph };
}
