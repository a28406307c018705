import { useState } from 'react';
import { columnLabel, examplesLabel } from '../labels.ts';
import { naming } from './changes.ts';
import { messageAt, type Tab, type TabInput } from './tab.ts';
import { CheckedInput, TextField } from './textField.tsx';
import { editingTexts } from './texts.ts';

/** @param focused the column whose name the person came to type */
export function useNamesTab({ table, columns, refusal }: TabInput, focused: string | undefined): Tab {
  const text = editingTexts.useText();
  // Only changes are kept, so that saving does not undo a name that somebody else has given meanwhile.
  const [typedName, setName] = useState<string>();
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(new Map());
  const name = typedName ?? table.name;
  const fields = (
    <>
      <TextField label={text('tableName')} value={name} refusal={messageAt(refusal, 'name')} onChange={setName} />
      <fieldset>
        <legend>{text('columnNames', { count: columns.length })}</legend>
        <small className="muted">{text('columnsHint')}</small>
        <div className="column-names">
          {columns.map(({ source, examples = [] }) => {
            const column = source!.name;
            return (
              <div key={column}>
                <div>
                  <bdi>{columnLabel(column)}</bdi>
                  <small className="muted">{examplesLabel(examples)}</small>
                </div>
                <CheckedInput
                  aria-label={text('columnName', { column: columnLabel(column) })}
                  data-focused={column === focused || undefined}
                  value={typed.get(column) ?? table.columns?.find((one) => one.column === column)?.name ?? ''}
                  refusal={messageAt(refusal, { column })}
                  onChange={(next) => setTyped(new Map(typed).set(column, next))}
                />
              </div>
            );
          })}
        </div>
      </fieldset>
    </>
  );
  return {
    fields,
    change: name.trim() === '' ? null : naming(table, name.trim(), typed),
    showsRefusal: refusal !== undefined && refusal.at !== 'rows',
  };
}
