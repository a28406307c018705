import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { PlacedTable } from '#ledger/questions/answers.ts';
import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import { ask } from '../../shared/api/client.ts';
import { type SavedTableList, savedTablesQuery } from '../../shared/api/savedTables.ts';
import { useMappingChange } from '../../shared/mappings/queries.ts';
import { serverText } from '../../shared/model/serverText.ts';
import { tableParameters } from '../tableIdentity.ts';
import type { Change } from './changes.ts';

type Place = Pick<PlacedTable, 'channel' | 'chaincode'>;

/** A part of a split may lack a named column, and the server refuses a name for such a column. */
async function withOwnColumns(place: Place, { columns = [], ...table }: TableDefinition): Promise<TableDefinition> {
  if (columns.length === 0) {
    return table;
  }
  // Saving then fails for the same reason, and reports it.
  const described = await ask('listColumns', tableParameters({ ...place, ...table })).catch(() => null);
  const isOwn = (column: string) => described?.columns.some(({ name }) => name === column) ?? true;
  return { ...table, columns: columns.filter(({ column }) => isOwn(column)) };
}

export interface Refusal {
  /** `name` for the name of the table that the person typed, `rows` for its selector, or else the named column. */
  readonly at: 'name' | 'rows' | { readonly column: string };
  readonly message: string;
}

/** Saves changes of a chaincode's tables. `seen` stays as the person saw it, until the server tells them of somebody else's change. */
export function useTableChange(place: Place, list: SavedTableList, onSaved: () => void) {
  const queries = useQueryClient();
  const [seen, setSeen] = useState(list.items);
  const [isPreparing, setPreparing] = useState(false);
  const mutation = useMappingChange('saveTables', onSaved);
  const catchUp = () =>
    queries.fetchQuery({ ...savedTablesQuery(place), staleTime: 0 }).then(
      ({ items }) => setSeen(items),
      // The next attempt is refused again.
      () => null,
    );
  const save = async ({ tables, removes }: Change, by: { readonly by?: string }) => {
    setPreparing(true);
    const checked = await Promise.all(tables.map((table) => withOwnColumns(place, table)));
    setPreparing(false);
    mutation.mutate(
      { body: { ...place, tables: checked, removes, ...by } },
      { onError: ({ problem }) => void (problem.code === 'decided_meanwhile' && catchUp()) },
    );
  };
  const { error, variables, isPending, reset } = mutation;
  const sent = variables?.input.body.tables ?? [];
  const refusals = (error?.problem.issues ?? []).flatMap(({ path, message, translations }): Refusal[] => {
    const [, n, part, m] = /^tables\[(\d+)\]\.(name|select|columns\[(\d+)\])/.exec(path) ?? [];
    const column = sent[Number(n)]?.columns?.[Number(m)]?.column;
    const isTyped = part === 'name' && Number(n) === sent.length - 1;
    const at = column === undefined ? (isTyped ? 'name' : part === 'select' && 'rows') : { column };
    return at === false ? [] : [{ at, message: serverText(message, translations).text }];
  });
  return { seen, save, reset, error, refusal: refusals[0], isPending: isPreparing || isPending };
}
