import { terminalJson, terminalTexts } from '#base/terminalText.ts';
import type { ListedTable, PlacedTable, SuggestedJoin, TableColumn } from '#ledger/questions/answers.ts';
import { columnText } from '#ledger/questions/questionText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { english } from '#trace/texts/render.ts';
import { textTable } from '../terminal/textTable.ts';
import { linesOf } from './answerDrawing.ts';

export function drawTables(tables: readonly ListedTable[]): string {
  const rows = tables.map(({ table: { channel, chaincode, of, name }, count, lists }) => [
    channel,
    chaincode,
    of,
    name,
    String(count),
    lists.join(', '),
  ]);
  return rows.length === 0
    ? ''
    : textTable(terminalTexts([['channel', 'chaincode', 'of', 'name', 'rows', 'lists'], ...rows]));
}

/** The tables of a chaincode share most of their omissions, so each is named once. */
export function tableWarnings(tables: readonly ListedTable[]): string {
  const warnings = tables.flatMap(({ table: { chaincode, channel }, omissions }) =>
    omissions.map((one) => `Tables of ${chaincode} on ${channel} may be incomplete: ${omissionText(one).en}`),
  );
  return linesOf([...new Set(warnings)]);
}

interface DescribedTable {
  readonly table: PlacedTable;
  readonly columns: readonly TableColumn[];
  readonly joins: readonly SuggestedJoin[];
}

/** The table and its joins are printed as JSON, so that they can be copied into a question. */
export function drawColumns({ table, columns, joins }: DescribedTable): string {
  const rows = columns.map(({ name, type }) => {
    const label = english(columnText(name));
    return [name, type, label === name ? '' : label];
  });
  return [
    `${terminalJson({ from: table })}\n`,
    textTable(terminalTexts([['column', 'type', 'meaning'], ...rows])),
    joins.length === 0 ? '' : '\nSuggested joins, guessed from matching values:\n',
    ...joins.map(
      ({ table: other, on, matched, count }) =>
        `${matched} of ${count} rows match ${terminalJson({ as: other.name, table: other, on })}\n`,
    ),
  ].join('');
}
