import { terminalJson, terminalTexts } from '#base/terminalText.ts';
import type { ListedTable, SelectedTable, SuggestedJoin, TableColumn } from '#ledger/questions/answers.ts';
import { columnText } from '#ledger/questions/questionText.ts';
import { selectorText } from '#ledger/questions/selectorText.ts';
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

interface DescribedTable extends SelectedTable {
  readonly columns: readonly TableColumn[];
  readonly joins: readonly SuggestedJoin[];
}

/** The table and its joins are printed as JSON, so that they can be copied into a question. */
export function drawColumns({ table, select, columns, joins }: DescribedTable): string {
  const rows = columns.map(({ name, label, type }) => {
    const meaning = english(columnText(name));
    return [label ?? name, type, meaning === (label ?? name) ? '' : meaning];
  });
  const definition = selectorText({ ...table, select });
  return [
    `${terminalJson({ from: definition === null ? table : { ...table, select } })}\n`,
    definition === null ? '' : linesOf([english(definition)]),
    textTable(terminalTexts([['column', 'type', 'meaning'], ...rows])),
    joins.length === 0 ? '' : '\nSuggested joins, guessed from matching values:\n',
    ...joins.map(
      ({ table: other, on, matched, count }) =>
        `${matched} of ${count} rows match ${terminalJson({ as: other.name, table: other, on })}\n`,
    ),
  ].join('');
}
