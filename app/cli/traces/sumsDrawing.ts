import { shortened, terminalJson, terminalText, terminalTexts } from '#base/terminalText.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { clientColumns, valueLabel } from '#ledger/tables/fieldValue.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { Sums, SumTable } from '#ledger/tables/sumAnswers.ts';
import { sumsCsv } from '#ledger/tables/sumsCsv.ts';
import { countedText, hasRepeats, periodTexts, scopeText } from '#ledger/tables/sumsText.ts';
import { utcSecondOf } from '../terminal/secondOf.ts';
import { textTable } from '../terminal/textTable.ts';
import { cannotTell } from '#ledger/wording/certainty.ts';
import { markIncomplete, markOmissions } from '../incompleteAnswer.ts';

export type ListFormat = 'line' | 'json' | 'csv';

const LONGEST_VALUE = 80;

/** With JSON and CSV, the notes go to standard error, so that scripts read only groups. */
export function printSums(sums: Sums, format: ListFormat, isOfEvents = false): void {
  const notes = sumNotes(sums, isOfEvents);
  if (format === 'line') {
    process.stdout.write([...sums.tables.map((table) => drawTable(table, sums)), notes].join('\n'));
  } else {
    process.stdout.write([...(format === 'csv' ? sumsCsv(terminalTexts(sums)) : jsonLines(sums))].join(''));
    process.stderr.write(notes);
  }
  markSums(sums);
}

/** Sets the exit status if something is missing, or if the period begins after the collected ledger. */
export function markSums({ omissions, periods = [] }: Sums): void {
  markOmissions(omissions);
  markIncomplete(periods.some((period) => cannotTell({ ...period, omissions: [] }) !== null));
}

export function sumNotes(sums: Sums, isOfEvents: boolean): string {
  const more = sums.tables.reduce((count, { moreGroups }) => count + moreGroups, 0);
  return [
    countedText(sums, isOfEvents).en,
    ...periodTexts(sums, utcSecondOf).map(({ en }) => terminalText(en)),
    ...(more > 0 ? [`Smaller groups that are not listed: ${more}. Raise --limit to see them.`] : []),
    ...sums.omissions.map(
      (one) => `${one.kind === 'repeated' ? 'Note' : 'May be incomplete'}: ${omissionText(one).en}`,
    ),
    '',
  ].join('\n');
}

function* jsonLines({ groupBy, tables, isValidOnly, omissions, periods }: Sums): Generator<string> {
  for (const { groups, moreGroups: _moreGroups, ...scope } of tables) {
    for (const { values, ...figures } of groups) {
      const group = Object.fromEntries(groupBy.map((name, n) => [name, values[n]]));
      yield `${terminalJson({ ...scope, group, ...figures, isValidOnly, omissions, ...(periods && { periods }) })}\n`;
    }
  }
}

function drawTable(table: SumTable, { groupBy }: Sums): string {
  const { groups, field } = table;
  const hasClients = clientColumns(table);
  const labels = groups.map(({ values }) =>
    values.map((value, n) => (value === null ? '-' : shortened(valueLabel(value, hasClients[n]), LONGEST_VALUE))),
  );
  const counts = alignedRight(['TRANSACTIONS', ...groups.map(({ count }) => formatDecimal(String(count)))]);
  const column = (heading: string, figure: 'sum' | 'sumOnce') =>
    alignedRight([heading, ...groups.map((group) => formatDecimal(group[figure] ?? ''))]);
  const amounts = hasRepeats(table)
    ? [column(`SUM OF ${field}, EACH RECORD ONCE`, 'sumOnce'), column('ALL WRITES', 'sum')]
    : field === null
      ? []
      : [column(`SUM OF ${field}`, 'sum')];
  const rows = [groupBy, ...labels].map((cells, n) => cells.concat([counts, ...amounts].map((one) => one[n]!)));
  const title = terminalText(scopeText(table).en);
  return (title && `${title}\n`) + textTable(terminalTexts(rows));
}

function alignedRight(cells: readonly string[]): string[] {
  const width = cells.reduce((widest, { length }) => Math.max(widest, length), 0);
  return cells.map((cell) => cell.padStart(width));
}
