import { Form, Select } from 'antd';
import { useId, useState } from 'react';
import type { ListedTable } from '#ledger/questions/answers.ts';
import { definitionOf, type SavedTable } from '#ledger/questions/savedTable.ts';
import { selectorId } from '#ledger/tables/selector.ts';
import { describedSelect } from '../controls.tsx';
import { fieldsLabel, tableLabel } from '../labels.ts';
import { tablesTexts } from '../texts.ts';
import { merging } from './changes.ts';
import { messageAt, type Tab, type TabInput } from './tab.ts';
import { RefusalText, TextField } from './textField.tsx';
import { editingTexts } from './texts.ts';

/** @param others the other tables of the same chaincode and type */
export function useMergeTab(
  { table, refusal }: TabInput,
  others: readonly ListedTable[],
  saved: readonly SavedTable[],
): Tab {
  const text = editingTexts.useText();
  const id = useId();
  const [chosen, choose] = useState<string>();
  const [typedName, setName] = useState<string>();
  const name = typedName ?? table.name;
  const listed = others.find(({ select }) => selectorId(select) === chosen);
  const other = listed && { of: table.of, name: listed.table.name, select: listed.select };
  const fields =
    others.length === 0 ? (
      <p>{text('nothingToMerge')}</p>
    ) : (
      <>
        <p>{text('mergeHint')}</p>
        <Form.Item label={text('mergeWith')} htmlFor={id}>
          <Select
            {...describedSelect(others.length)}
            id={id}
            placeholder={text('chooseTable')}
            value={listed === undefined ? null : selectorId(listed.select)}
            options={others.map((one) => ({
              value: selectorId(one.select),
              label: tableLabel(one.table),
              detail: `${tablesTexts.text('rowCount', { count: one.count })}: ${fieldsLabel(one)}`,
            }))}
            onChange={(next: string) => choose(next)}
          />
          <RefusalText>{messageAt(refusal, 'rows')}</RefusalText>
        </Form.Item>
        <TextField label={text('mergedName')} value={name} refusal={messageAt(refusal, 'name')} onChange={setName} />
      </>
    );
  const isComplete = other !== undefined && name.trim() !== '';
  return {
    fields,
    change: isComplete ? merging(table, definitionOf(saved, other) ?? other, name.trim()) : null,
    showsRefusal: typeof refusal?.at === 'string',
  };
}
