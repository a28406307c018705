import { once } from 'node:events';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import type { Coverage } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { csvParts, type Listed, type Row, type Table } from '#server/assets/assetCsv.ts';
import { textTable } from '../textTable.ts';
import { secondOf } from '../secondOf.ts';

export interface Format {
  readonly json?: true;
  readonly csv?: true;
}

const AMOUNTS = new Set(['Amount', 'Paid', 'Received', 'Supply', 'Minted', 'Burnt', 'Claimed', 'Written']);

export const note = (text: string): void => void process.stderr.write(`${terminalText(text)}\n`);

/** Says on standard error what an answer rests on, so that standard output has only its rows. */
export function noteCoverage({ channel, chaincode, mapping, firstBlock, lastBlock, omissions }: Coverage): void {
  const origin = mapping.isConfigured ? 'as configured' : 'recognised by the shape of the contents';
  const blocks = firstBlock > lastBlock ? 'no blocks' : `blocks ${firstBlock} to ${lastBlock}`;
  note(`${chaincode} on ${channel}, ${blocks}. Mapping: ${mapping.name}, ${origin}.`);
  omissions.forEach((one) => note(`Incomplete: ${omissionText(one).en}`));
}

/** Waits for a slow reader, so that a long list does not pile up in memory. */
export async function print(parts: Iterable<string> | AsyncIterable<string>): Promise<void> {
  for await (const part of parts) {
    if (!process.stdout.write(part)) {
      await once(process.stdout, 'drain');
    }
  }
}

export const jsonLines = (items: readonly object[]): string => items.map((one) => `${terminalJson(one)}\n`).join('');

/** Prints a list as a table, as JSON or as CSV. A long table repeats its headings on each page. */
export async function printList<Item extends object>(
  { json, csv }: Format,
  list: Listed<Item>,
  table: Table<Item> & { readonly ifEmpty: string; readonly jsonOf?: (item: Item) => object },
): Promise<void> {
  noteCoverage(list.coverage);
  if (csv) {
    return print(csvParts(table, list));
  }
  for await (const page of list.pages) {
    if (json) {
      await print([jsonLines(page.map((item) => table.jsonOf?.(item) ?? item))]);
    } else {
      const rows = page.flatMap((item) => table.rowsOf(item));
      await print([rows.length === 0 ? `${table.ifEmpty}\n` : drawRows(table.headings, rows)]);
    }
  }
}

export function drawRows(headings: readonly string[], rows: readonly Row[]): string {
  const columns = headings.map((heading) => {
    const cells = [heading.toUpperCase()].concat(rows.map((row) => cellText(heading, row[heading])));
    const width = AMOUNTS.has(heading) ? Math.max(...cells.map(({ length }) => length)) : 0;
    return cells.map((cell) => cell.padStart(width));
  });
  return textTable(columns[0]!.map((_, line) => columns.map((cells) => cells[line]!)));
}

function cellText(heading: string, value: Row[string]): string {
  const text = terminalText(String(value ?? '-'));
  if (heading === 'Time (UTC)') {
    return secondOf(text);
  }
  return heading === 'Transaction ID' ? text.slice(0, 8) : AMOUNTS.has(heading) ? formatDecimal(text) : text;
}
