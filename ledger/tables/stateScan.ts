import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import type { AccountNames } from '../names/accountNames.ts';
import { withNames } from '../names/withNames.ts';
import { parseDecimal, sum } from './decimal.ts';
import { GroupedSums } from './groupedSums.ts';
import type { StateEntry } from './ledgerReader.ts';
import type { OmissionKind } from './omission.ts';
import { SortedEntries } from './sortedEntries.ts';
import { StateColumns } from './stateColumns.ts';
import { matchesState, type StateCondition } from './stateFilter.ts';
import { isKeyColumn, StateRow } from './stateRow.ts';

export interface StateSelection {
  readonly conditions: readonly StateCondition[];
  readonly sort?: string | undefined;
  readonly order?: 'asc' | 'desc' | undefined;
  readonly groupBy: readonly string[];
  readonly sum?: string | undefined;
  readonly offset: number;
  /** May be infinite. */
  readonly limit: number;
}

/** One pass over the keys of a chaincode, which counts, sorts and groups the matching keys in bounded memory. */
export class StateScan {
  readonly selection: StateSelection;
  /** The columns that the selection names. */
  readonly asked: readonly string[];
  readonly allColumns: StateColumns;
  readonly columns: StateColumns;
  readonly withClients: StateColumns;
  /** How many keys are affected. */
  readonly omitted = new Map<OmissionKind, number>();
  readonly sums: GroupedSums | null;
  /** Null if the keys are grouped, or stay in their own order. */
  readonly sorted: SortedEntries | null;
  count = 0;
  readonly #names: AccountNames;

  constructor(selection: StateSelection, names: AccountNames) {
    const { conditions, sort, order = 'asc', groupBy, sum: summed, offset, limit } = selection;
    const filtered = conditions.flatMap((one) => ('path' in one ? one.path : []));
    this.selection = selection;
    this.asked = [...new Set([...filtered, sort, ...groupBy, summed])].filter((name) => name !== undefined);
    this.allColumns = new StateColumns(this.asked);
    this.columns = new StateColumns(this.asked);
    this.withClients = new StateColumns(this.asked);
    this.sums = groupBy.length > 0 || summed !== undefined ? new GroupedSums() : null;
    const isSorted = this.sums === null && (sort !== undefined || order === 'desc');
    this.sorted = isSorted ? new SortedEntries(offset + limit, order) : null;
    this.#names = names;
  }

  add(entry: StateEntry): void {
    const row = new StateRow(entry);
    this.allColumns.add(row.fields.keys());
    const match = matchesState(row, this.selection.conditions, this.#names);
    const omitted = match === true ? this.#addMatch(row) : match;
    if (omitted) {
      this.omitted.set(omitted, (this.omitted.get(omitted) ?? 0) + 1);
    }
  }

  #addMatch(row: StateRow): OmissionKind | null {
    this.count++;
    this.columns.add(row.fields.keys());
    const hasClient = (column: string) =>
      row.cell(column).some((text) => clientIdsIn(text, isKeyColumn(column)).length > 0);
    this.withClients.add(
      ['key', ...row.fields.keys()].filter((column) => !this.withClients.has(column) && hasClient(column)),
    );
    if (this.sums !== null) {
      return this.#addToGroup(row, this.sums);
    }
    const { sort = 'key' } = this.selection;
    const [text] = row.unknown(sort) === null ? row.cell(sort) : [];
    this.sorted?.add(row.entry, text && withNames(text, this.#names, isKeyColumn(sort)));
    return (row.unknown(sort) === 'binary' ? 'binary' : null) ?? row.unknown();
  }

  #addToGroup(row: StateRow, sums: GroupedSums): OmissionKind | null {
    const { groupBy, sum: summed } = this.selection;
    for (const column of groupBy) {
      // A key with several values belongs to no single group, and counting it in each would inflate the sums.
      const reason = row.unknown(column) ?? (new Set(row.cell(column)).size > 1 ? 'unreadable' : null);
      if (reason !== null) {
        return reason;
      }
    }
    const unknown = summed === undefined ? null : row.unknown(summed);
    const texts = summed === undefined || unknown !== null ? [] : row.cell(summed);
    const numbers = texts.flatMap((text) => parseDecimal(text) ?? []);
    sums.add(
      groupBy.map((column) => row.cell(column)[0] ?? null),
      numbers.length === 0 ? null : sum(numbers),
    );
    return unknown ?? (numbers.length < texts.length ? 'unreadable' : null);
  }
}
