import { createContext, useContext } from 'react';
import { originOf } from '#ledger/questions/cells.ts';
import type { TableName } from '#ledger/questions/question.ts';
import { savedTypeOf } from '#ledger/questions/savedTable.ts';
import { useSavedTables } from '../../shared/api/savedTables.ts';
import type { EditableTable } from './tableForm.tsx';

export interface Editing {
  readonly table: EditableTable;
  readonly column: string | undefined;
  /** Gets the focus back. */
  readonly opener: HTMLElement | null;
}

export const StartEditing = createContext<(editing: Editing) => void>(() => undefined);

/** FTL names the other columns itself. */
export const isNameable = (column: string): boolean =>
  ['field', 'key'].includes(originOf(column)) && column !== 'key.reference';

/** Returns what opens the dialog for a table. Null if this person cannot edit it, or until its selector is known. */
export function useEditTable(table: TableName) {
  const start = useContext(StartEditing);
  const { channel, chaincode, name, select } = table;
  const of = savedTypeOf(table.of);
  const isEditable = of !== null && channel !== undefined && select !== undefined;
  const list = useSavedTables(isEditable ? [table] : [])(table);
  return isEditable && list?.decider.mayDecide === true
    ? (opener: HTMLElement | null, column?: string) =>
        start({ table: { channel, chaincode, of, name, select }, column, opener })
    : null;
}
