import { type ReactNode, useEffect, useState } from 'react';
import type { ListedTable } from '#ledger/questions/answers.ts';
import { TableDialog } from './tableDialog.tsx';
import { type Editing, StartEditing } from './useEditTable.ts';

/** Holds the dialog above the list and the answer, so that it stays open when they are loaded again. */
export function TableEditing({
  tables,
  children,
}: {
  readonly tables: readonly ListedTable[];
  readonly children: ReactNode;
}) {
  const [editing, setEditing] = useState<Editing | null>(null);
  useEffect(() => () => editing?.opener?.focus(), [editing]);
  return (
    <StartEditing value={setEditing}>
      {children}
      {editing !== null && (
        <TableDialog table={editing.table} column={editing.column} tables={tables} onClose={() => setEditing(null)} />
      )}
    </StartEditing>
  );
}
