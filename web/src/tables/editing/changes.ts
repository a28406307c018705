import type { SavedTable, TableDefinition } from '#ledger/questions/savedTable.ts';
import { mergedSelector, type Split, splitSelector } from '#ledger/tables/selector.ts';

// What each action of the dialog saves.

/** A saved table, or one that FTL suggests. */
export type EditedTable = TableDefinition & Partial<Pick<SavedTable, 'saved'>>;

export interface Change {
  readonly tables: TableDefinition[];
  readonly removes: (Pick<TableDefinition, 'of' | 'name'> & { readonly seen: string })[];
}

const changeOf = (replaced: readonly EditedTable[], tables: TableDefinition[]): Change => ({
  tables,
  removes: replaced.flatMap(({ of, name, saved }) => (saved === undefined ? [] : { of, name, seen: saved.at })),
});

export const removal = (table: EditedTable): Change => changeOf([table], []);

/** @param typed the names that the person has changed, by column. An empty text removes a name */
export function naming(table: EditedTable, name: string, typed: ReadonlyMap<string, string>): Change {
  const names = new Map([...(table.columns ?? []).map((one) => [one.column, one.name] as const), ...typed]);
  const columns = Array.from(names, ([column, given]) => ({ column, name: given.trim() })).filter(
    (one) => one.name !== '' && one.name !== one.column,
  );
  return changeOf([table], [{ of: table.of, name, select: table.select, columns }]);
}

/** The rest comes first, so that the server blames a name that both parts have on the new table. Null if no row can move. */
export function splitting(table: EditedTable, split: Split, newName: string): Change | null {
  const { of, name, select, columns } = table;
  const { taken, rest } = splitSelector(select, split);
  const parts = [
    { of, name, select: rest, columns },
    { of, name: newName, select: taken, columns },
  ];
  return taken.length === 0 ? null : changeOf([table], parts);
}

export function merging(table: EditedTable, other: EditedTable, name: string): Change {
  const own = table.columns ?? [];
  const added = (other.columns ?? []).filter(
    (theirs) => !own.some((one) => one.column === theirs.column || one.name === theirs.name),
  );
  const select = mergedSelector([table.select, other.select]);
  return changeOf([table, other], [{ of: table.of, name, select, columns: [...own, ...added] }]);
}
