import type { TableName } from '#ledger/questions/question.ts';
import { definitionOf, savedTypeOf } from '#ledger/questions/savedTable.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { type Selector, selectorId } from '#ledger/tables/selector.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import type { FactDatabase } from './factDatabase.ts';
import { numbersOf, selectionOf } from './selection.ts';
import type { SourceView } from './sourceTables.ts';

/**
 * The rows that a table leaves out although its reader may mean them, each sort with its SQL condition on `fact`. A selector that users
 * wrote or saved means what it says. One that FTL suggested is a guess.
 * @param matchedOn the columns of a join that keeps rows without a match
 */
export function leftOutRows(
  db: FactDatabase,
  { source, block, saved }: SourceView,
  table: TableName & { readonly select: Selector },
  matchedOn?: readonly string[],
): (readonly [OmissionKind, string])[] {
  const own = selectionOf(db, source, table.of, table.select);
  const found = Array.from(own.doubts, (reason): readonly [OmissionKind, string] => [reason, own.sql(db, reason)]);
  const isOpen = savedTypeOf(table.of) === 'records' && definitionOf(saved, table) === undefined;
  const successor = isOpen ? source.suggestions.successorOf(table.select, block) : undefined;
  if (successor === undefined) {
    return found;
  }
  const isLeftOut = own.sql(db, false);
  const isAlike = selectionOf(db, source, table.of, successor.select).sql(db);
  if (selectorId(successor.select) !== selectorId(table.select)) {
    found.push(['unselected', `${isAlike} AND ${isLeftOut}`]);
  }
  if (matchedOn !== undefined) {
    // Only their fields or the words in their keys have told apart the kinds with one prefix, so a match may be in another one.
    const end = startOf(block + 1);
    const prefixes = new Set(
      own.parts.flatMap(({ variant, columns }) => (columns.since < end && variant.ofRecords!.prefix) || []),
    );
    const siblings = source.variants.filter(
      ({ ofRecords, columns }) =>
        prefixes.has(ofRecords!.prefix) && matchedOn.every((name) => (columns.byColumn.get(name)?.since ?? end) < end),
    );
    found.push(['other_kind', `fact.variant IN (${numbersOf(siblings)}) AND ${isLeftOut} AND NOT ${isAlike}`]);
  }
  return found;
}
