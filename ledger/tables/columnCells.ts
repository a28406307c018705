import { fieldValue, type Names, valueLabel } from './fieldValue.ts';
import type { ColumnCell } from './sumAnswers.ts';
import { omittedMark } from './sumsText.ts';
import { type Transaction, transactionField } from './transactionFields.ts';

/** Clients choose how many values a field has. */
const MAX_VALUES = 100;

export function columnCell(transaction: Transaction, name: string, names: Names): ColumnCell {
  const { found, omitted = found.length > MAX_VALUES ? 'limit' : undefined } = transactionField(transaction, name);
  const listed = found.slice(0, MAX_VALUES);
  // A chaincode often repeats a written value in its event and return value. Equal values with the same path are separate facts.
  const own = listed.filter(({ text, path }) => listed.find((first) => first.text === text)?.path === path);
  return { values: own.map(({ text }) => fieldValue(text, names)), ...(omitted && { omitted }) };
}

/** The cells of these columns, for the terminal and for CSV. */
export const cellTexts = (
  cells: Readonly<Record<string, ColumnCell>> | undefined,
  columns: readonly string[],
): string[] =>
  columns.map((name) => {
    const { values = [], omitted } = cells?.[name] ?? {};
    return [...values.map((value) => valueLabel(value)), ...(omitted ? [omittedMark(omitted).en] : [])].join('; ');
  });
