import { isSought, soughtClients } from '#trace/clientIds/soughtClients.ts';
import { splitAtClientIds, type TextPiece } from '#trace/clientIds/splitAtClientIds.ts';
import { isInDates, periodsIn, withJoinedBounds } from '#trace/search/comparedDates.ts';
import {
  clientNamesIn,
  type FieldCondition,
  fieldNameOf,
  folded,
  isInequality,
  readFieldCondition,
  WITH_QUOTED_VALUE,
} from '#trace/search/contentsMatch.ts';
import { isUncompared } from '#trace/search/uncompared.ts';
import type { AccountNames } from '../names/accountNames.ts';
import { mayHideFields } from './binaryValues.ts';
import { compareDecimals, parseDecimal } from './decimal.ts';
import { isKeyColumn, type StateRow, type Unknown } from './stateRow.ts';

interface Tested {
  readonly isNegated: boolean;
  /** The values that may be names of clients, in their own case. */
  readonly clients: readonly string[];
}

export type ColumnCondition = Tested & FieldCondition;

/** A condition on a column, or else a text that any cell must contain. */
export type StateCondition = ColumnCondition | (Tested & { readonly text: string });

const WORD = new RegExp(String.raw`(NOT\s+|-(?=[^\d\s]))?(${WITH_QUOTED_VALUE}|"(?:[^"]|"")+"(?!\S)|\S+)`, 'gu');
/** Read as text, operators, brackets and stray signs would silently select the wrong keys. */
const UNSUPPORTED = /^(?:OR$|NOT$|[()|&<>=!:≤≥≠＜＞＝：])|^[^"]*"[^"]*$/;

/** Reads conditions that must all hold, such as `Owner:Zoe Value>100`. */
export function readStateFilter(filter: string): StateCondition[] | { readonly invalid: string } {
  const conditions: StateCondition[] = [];
  const joined = filter.replaceAll(/"[^"]*"?|[^"]+/g, (part) => (part.startsWith('"') ? part : withJoinedBounds(part)));
  for (const [whole, negation, word = ''] of joined.matchAll(WORD)) {
    const text = folded(/^"(.*)"$/s.exec(word)?.[1]?.replaceAll('""', '"') ?? word);
    const condition = fieldNameOf(word) === null ? { text } : withDecimals(readFieldCondition(word));
    if (condition === null || UNSUPPORTED.test(word)) {
      return { invalid: word };
    }
    if (whole !== 'AND') {
      const clients = 'text' in condition ? [word] : clientNamesIn(word);
      conditions.push({ ...condition, clients, isNegated: (negation !== undefined) !== isInequality(word) });
    }
  }
  return conditions;
}

function withDecimals(condition: FieldCondition | null): FieldCondition | null {
  if (condition === null || !('isStrict' in condition)) {
    return condition;
  }
  const [min, max] = [condition.min, condition.max].map((bound) => bound && parseDecimal(bound));
  return min === null || max === null ? null : { ...condition, min, max };
}

/** Whether a row meets all conditions, or why that cannot be decided. */
export function matchesState(
  row: StateRow,
  conditions: readonly StateCondition[],
  names: AccountNames,
): boolean | Unknown {
  const results = conditions.map((condition) => {
    const result = meets(row, condition, names);
    return typeof result === 'boolean' ? result !== condition.isNegated : result;
  });
  return !results.includes(false) && (results.find((result) => result !== true) ?? true);
}

function meets(row: StateRow, condition: StateCondition, names: AccountNames): boolean | Unknown {
  const piecesOf = (column: string) => row.cell(column).map((text) => splitAtClientIds(text, isKeyColumn(column)));
  if ('text' in condition) {
    // A part of a client ID does not match, because Base64 contains short words by chance.
    const contains = ({ text, client }: TextPiece) =>
      client ? folded(text) === condition.text : folded(text).includes(condition.text);
    const pieces = ['key', ...row.fields.keys()].flatMap(piecesOf).flat();
    return (
      pieces.some((piece) => contains(piece) || isNamed(piece, condition, names)) ||
      (row.unknown() ?? (mayHideFields(row.entry.value) && 'binary'))
    );
  }
  const { path: column } = condition;
  const unknown = row.unknown(column);
  if (unknown !== null) {
    return unknown;
  }
  if (!('values' in condition) && column === 'value' && mayHideFields(row.entry.value)) {
    return 'binary';
  }
  const texts = row.cell(column);
  return (
    texts.some((text) => meetsText(column, text, condition, names)) ||
    (texts.some((text) => isInDoubt(text, condition)) && 'uncompared')
  );
}

function isInDoubt(text: string, condition: FieldCondition): boolean {
  if ('values' in condition) {
    return periodsIn(condition.values).length > 0 && isUncompared(text, { path: condition.path, dates: {} });
  }
  return isUncompared(text, condition) && ('dates' in condition || !parseDecimal(text));
}

const isNamed = ({ client }: TextPiece, { clients }: Tested, names: AccountNames): boolean =>
  client !== null && clients.some((name) => isSought(client, soughtClients(name, names.clientsNamed(name))));

/** Whether one text of a column meets a condition, apart from its negation. */
export function meetsText(column: string, text: string, condition: ColumnCondition, names: AccountNames): boolean {
  if (!('values' in condition)) {
    return 'dates' in condition ? isInDates(text, condition.dates) : isWithin(parseDecimal(text), condition);
  }
  const [own, isKey] = [folded(text), isKeyColumn(column)];
  const isEqual = (value: string) =>
    isKey && value.endsWith('*') ? own.startsWith(value.slice(0, -1)) : own === value;
  if (condition.values.some(isEqual) || periodsIn(condition.values).some((dates) => isInDates(text, dates))) {
    return true;
  }
  const pieces = splitAtClientIds(text, isKey);
  // As in searches, a key may contain the client's ID, but a field must be the ID.
  return (column === 'key' || pieces.length === 1) && pieces.some((piece) => isNamed(piece, condition, names));
}

function isWithin(
  number: string | null,
  { min, max, isStrict }: Extract<FieldCondition, { isStrict: boolean }>,
): boolean {
  const isOrdered = (low?: string, high?: string) =>
    low === undefined || high === undefined || compareDecimals(high, low) >= Number(isStrict);
  return number !== null && isOrdered(min, number) && isOrdered(number, max);
}
