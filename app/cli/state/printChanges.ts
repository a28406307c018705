import type { Options } from '#app/config/options.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { OpenChanges } from '#ledger/changes/changeTable.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { QueryOf } from '#server/http/signature.ts';
import { changeQuestion } from '#server/recordChanges/changeQuestions.ts';
import { changesCsv, changeWarnings } from '#server/recordChanges/changesCsv.ts';
import { getLifeCycle, type listRecordChanges, requestedChanges } from '#server/recordChanges/routes.ts';
import { channelWithContents, requireStored } from '../api/storedContents.ts';
import { withLedgerApi } from '../api/withLedgerApi.ts';
import { markOmissions } from '../incompleteAnswer.ts';
import { printFilterDoubts } from './printFilterDoubts.ts';
import { printParts } from '../terminal/printParts.ts';
import { drawChanges } from './changesDrawing.ts';
import { drawLifeCycle } from './lifeCycleDrawing.ts';

type Format = 'table' | 'json' | 'csv';

function warn(head: Parameters<typeof changeWarnings>[0]): void {
  changeWarnings(head).forEach((warning) => process.stderr.write(`${terminalText(warning)}\n`));
  markOmissions(head.omissions);
}

export async function printChanges(
  options: Options,
  query: QueryOf<typeof listRecordChanges>,
  format: Format,
): Promise<void> {
  // A wrong filter is refused before the store is opened.
  changeQuestion(query, Infinity);
  await withLedgerApi(options, async (_ask, context) => {
    using ending = new DisposableStack();
    const { table, place, columns } = await requestedChanges(context, query, ending);
    requireStored(place);
    const title = `${place.chaincode} · ${place.channel}`;
    await printParts(
      format === 'table' ? [await drawChanges(title, table)] : (format === 'csv' ? changesCsv : jsonLines)(table),
    );
    if (query.q !== undefined) {
      printFilterDoubts(query.q, { columns: await columns(), hasMatches: table.hasMatches() });
    }
    warn(table.head());
  });
}

async function* jsonLines(table: OpenChanges): AsyncGenerator<string> {
  for await (const row of table.head().groups ?? table.items()) {
    yield `${terminalJson(row)}\n`;
  }
}

export async function printLifeCycle(
  options: Options,
  query: QueryOf<typeof getLifeCycle>,
  format: Format,
): Promise<void> {
  await withLedgerApi(options, async (ask, context) => {
    await channelWithContents(context, query);
    const { channel, chaincode, hasContents: _hasContents, ...cycle } = await ask(getLifeCycle, query);
    const title = `${chaincode} · ${channel}`;
    await printParts([
      format === 'json' ? `${terminalJson(cycle)}\n` : drawLifeCycle(title, cycle, await accountNamesOf(context.store)),
    ]);
    printFilterDoubts(query.q, { columns: [], hasMatches: cycle.stages.length > 0 });
    warn(cycle);
  });
}
