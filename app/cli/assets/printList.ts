import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { Coverage } from '#ledger/assets/answers.ts';
import { fitText } from '#ledger/assets/fitText.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { type Basis, cannotTell, caveatsOf, hasCertainFigures } from '#ledger/wording/certainty.ts';
import { computedText, selfPaymentTexts } from '#ledger/wording/computedText.ts';
import { periodText } from '#ledger/wording/periodText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { COUNTS_AT, csvParts, type Listed, type Row, type Table } from '#server/assets/assetCsv.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import { figureText } from '#trace/texts/figureText.ts';
import { english } from '#trace/texts/render.ts';
import { markIncomplete, realOmissions } from '../incompleteAnswer.ts';
import { printParts } from '../terminal/printParts.ts';
import { textTable } from '../terminal/textTable.ts';
import { secondOf } from '../terminal/secondOf.ts';

export interface Format {
  readonly json?: true;
  readonly csv?: true;
}

interface Drawn<Item> extends Table<Item> {
  /** What an empty list says if nothing is missing. */
  readonly ifEmpty: string;
  /** The headings of the columns with balances, sums and counts, which missing data would change. */
  readonly figures?: readonly string[];
  /** The heading of the column with balances, which says so if they are computed. */
  readonly balances?: 'Amount' | 'Supply';
  readonly jsonOf?: (item: Item) => object;
}

const AMOUNTS = new Set(['Amount', 'Paid', 'Received', 'Supply', 'Minted', 'Burnt', 'Claimed', 'Written']);

export const note = (text: string): void => void process.stderr.write(`${terminalText(text)}\n`);

/**
 * Says on standard error what an answer rests on, so that standard output has only its rows, and sets the exit status.
 * @param limit the number of rows that the user has asked for
 */
export function noteCoverage(coverage: Coverage, limit?: number): void {
  const { channel, chaincode, mapping, fit } = coverage;
  const { saved, isConfigured } = mapping;
  const unsaved = isConfigured ? 'as configured' : 'guessed from the shape of the contents';
  const origin = saved === undefined ? unsaved : `saved by ${saved.by} at ${secondOf(saved.at)} UTC`;
  const blocks = english(periodText(coverage, (time) => `${secondOf(time)} UTC`));
  const explained = fit === undefined ? '' : ` ${english(fitText(fit))}`;
  note(`${chaincode} on ${channel}, ${blocks}. Mapping: ${mapping.name}, ${origin}.${explained}`);
  caveatsOf(coverage).forEach(({ en }) => note(`Incomplete: ${en}`));
  markIncomplete(caveatsOf({ ...coverage, omissions: realOmissions(coverage.omissions, limit) }).length > 0);
}

/** Says what the balances of these rows are, unless they are the ones that the chaincode wrote. */
export function noteComputed(coverage: Coverage, rows: readonly Parameters<typeof selfPaymentTexts>[0][]): void {
  const isSaid = coverage.omissions.some(({ kind }) => kind === 'private_balances');
  const texts = [
    ...(coverage.hasComputedBalances && !isSaid ? [computedText()] : []),
    ...rows.flatMap(selfPaymentTexts),
  ];
  texts.forEach((text) => note(english(text)));
}

/** The line that stands for an empty answer. */
export function emptyText(answer: Basis, none: string): string {
  const doubt = cannotTell(answer);
  return doubt === null ? none : english(doubt);
}

/** Marks the cells with these headings if the answer's figures are uncertain. */
export function withDoubts(row: Row, headings: readonly string[], answer: Basis): Row {
  const marked = headings
    .filter((heading) => (row[heading] ?? '') !== '')
    .map((heading) => [heading, english(figureText(String(row[heading]), hasCertainFigures(answer)))] as const);
  return { ...row, ...Object.fromEntries(marked) };
}

export const jsonLines = (items: readonly object[]): string => items.map((one) => `${terminalJson(one)}\n`).join('');

/** Prints a list as a table, as JSON or as CSV. A long table repeats its headings on each page. */
export async function printList<Item extends object>(
  { json, csv, limit }: Format & { readonly limit?: string | number },
  list: Listed<Item>,
  table: Drawn<Item>,
): Promise<void> {
  noteCoverage(list.coverage, limit === undefined ? undefined : Number(limit));
  const pages = table.balances === undefined ? list.pages : withNotes(list);
  if (csv) {
    return printParts(csvParts(table, { ...list, pages }));
  }
  for await (const page of pages) {
    if (json) {
      await printParts([jsonLines(page.map((item) => table.jsonOf?.(item) ?? item))]);
    } else {
      await printParts([drawPage(table, page, list.coverage)]);
    }
  }
}

async function* withNotes<Item extends object>({ coverage, pages }: Listed<Item>): AsyncGenerator<readonly Item[]> {
  for await (const page of pages) {
    noteComputed(coverage, page);
    yield page;
  }
}

function drawPage<Item>(table: Drawn<Item>, page: readonly Item[], coverage: Coverage): string {
  const rows = withShortNames(page)
    .flatMap((item) => table.rowsOf(item))
    .map((row) => withDoubts(row, table.figures ?? [], coverage));
  if (rows.length === 0) {
    return `${emptyText(coverage, table.ifEmpty)}\n`;
  }
  if (rows.every((row) => row[COUNTS_AT] === undefined)) {
    return drawRows(table.headings, rows, coverage.hasComputedBalances && table.balances);
  }
  note(
    'A transfer with a time under COUNTS AT counts at that time of its block, although its client dated it otherwise.',
  );
  return drawRows(
    table.headings.flatMap((heading) => (heading === 'Transaction ID' ? [COUNTS_AT, heading] : heading)),
    rows,
  );
}

/** @param computed the heading of a column whose balances FTL has computed */
export function drawRows(headings: readonly string[], rows: readonly Row[], computed?: string): string {
  const columns = headings.map((heading) => {
    const cells = [`${heading === computed ? 'COMPUTED ' : ''}${heading.toUpperCase()}`].concat(
      rows.map((row) => cellText(heading, row[heading])),
    );
    const width = AMOUNTS.has(heading) ? Math.max(...cells.map(({ length }) => length)) : 0;
    return cells.map((cell) => cell.padStart(width));
  });
  return textTable(columns[0]!.map((_, line) => columns.map((cells) => cells[line]!)));
}

function cellText(heading: string, value: Row[string]): string {
  const text = terminalText(withKeyLabels(String(value ?? '-')));
  if (heading.endsWith('(UTC)')) {
    return secondOf(text);
  }
  return heading === 'Transaction ID' ? text.slice(0, 8) : AMOUNTS.has(heading) ? formatDecimal(text) : text;
}
