import { Button } from 'antd';
import type { TableName } from '#ledger/questions/question.ts';
import { userText } from '../../shared/model/userText.ts';
import { editingTexts } from './texts.ts';
import { useEditTable } from './useEditTable.ts';

/** Shows nothing to a person who cannot edit the table. @param isInList there, each button names its table to screen readers */
export function EditButton({ table, isInList = false }: { readonly table: TableName; readonly isInList?: boolean }) {
  const text = editingTexts.useText();
  const edit = useEditTable(table);
  return (
    edit && (
      <Button
        type="link"
        size="small"
        aria-haspopup="dialog"
        aria-label={isInList ? text('editNamed', { name: userText(table.name) }) : undefined}
        onClick={({ currentTarget }) => edit(currentTarget)}
      >
        {text(isInList ? 'edit' : 'title')}
      </Button>
    )
  );
}
