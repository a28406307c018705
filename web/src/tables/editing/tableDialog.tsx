import { useQuery } from '@tanstack/react-query';
import { Modal } from 'antd';
import { useEffect, useRef, useState } from 'react';
import type { ListedTable } from '#ledger/questions/answers.ts';
import { savedTablesQuery } from '../../shared/api/savedTables.ts';
import { decisionTexts } from '../../shared/decisions/texts.ts';
import '../../shared/mappings/mappings.css';
import { PendingPart } from '../../shared/parts/inlineError.tsx';
import { columnsQuery, offeredColumns } from '../tableQueries.ts';
import './editing.css';
import { type EditableTable, TableForm } from './tableForm.tsx';
import { editingTexts } from './texts.ts';
import { isNameable } from './useEditTable.ts';

interface Props {
  readonly table: EditableTable;
  /** The column whose name gets the focus. */
  readonly column: string | undefined;
  readonly tables: readonly ListedTable[];
  readonly onClose: () => void;
}

/** Names a table and its columns, splits it, merges it, or removes its saved definition. */
export function TableDialog({ table, column, tables, onClose }: Props) {
  const text = editingTexts.useText();
  const list = useQuery(savedTablesQuery(table));
  const described = useQuery(columnsQuery(table));
  const body = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const isLoaded = list.data !== undefined && described.data !== undefined;
  useEffect(() => {
    // The dialog takes the focus while it opens, and the columns can arrive before or after that.
    if (isOpen && isLoaded && !(document.activeElement instanceof HTMLInputElement)) {
      body.current?.querySelector<HTMLElement>('[data-focused]')?.focus();
    }
  }, [isOpen, isLoaded]);
  return (
    <Modal
      open
      title={text('title')}
      footer={null}
      width={640}
      className="table-dialog"
      closable={{ 'aria-label': decisionTexts.text('close') }}
      mask={{ closable: false }}
      afterOpenChange={setOpen}
      onCancel={onClose}
    >
      <div ref={body}>
        {isLoaded ? (
          <TableForm
            table={table}
            column={column}
            columns={offeredColumns(table, described.data.columns).filter(({ source }) => isNameable(source!.name))}
            tables={tables}
            list={list.data}
            onSaved={onClose}
          />
        ) : (
          <PendingPart query={list.data === undefined ? list : described} />
        )}
      </div>
    </Modal>
  );
}
