import { Button, Form, Popconfirm, Tabs } from 'antd';
import { type KeyboardEvent, useState } from 'react';
import type { ListedTable, PlacedTable } from '#ledger/questions/answers.ts';
import { definitionOf, type TableDefinition } from '#ledger/questions/savedTable.ts';
import { selectorText } from '#ledger/questions/selectorText.ts';
import type { SavedTableList } from '../../shared/api/savedTables.ts';
import { useNameField } from '../../shared/decisions/useNameField.tsx';
import { mappingTexts } from '../../shared/mappings/texts.ts';
import { formatMinute } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { InlineError } from '../../shared/parts/inlineError.tsx';
import { chaincodeLabel, tableLabel, worded } from '../labels.ts';
import { isSameTable, listedAs } from '../tableIdentity.ts';
import type { OfferedColumn } from '../tableQueries.ts';
import { type EditedTable, removal } from './changes.ts';
import { editingTexts } from './texts.ts';
import { useMergeTab } from './useMergeTab.tsx';
import { useNamesTab } from './useNamesTab.tsx';
import { useSplitTab } from './useSplitTab.tsx';
import { useTableChange } from './useTableChange.ts';

const TABS = ['names', 'split', 'merge'] as const;

export type EditableTable = Omit<PlacedTable, 'list'> & Pick<TableDefinition, 'of' | 'select'>;

interface Props {
  readonly table: EditableTable;
  readonly column: string | undefined;
  readonly columns: readonly OfferedColumn[];
  readonly tables: readonly ListedTable[];
  readonly list: SavedTableList;
  readonly onSaved: () => void;
}

/** Enter chooses an option there, and must not save yet. */
function keepFromSubmitting(event: KeyboardEvent): void {
  if (event.key === 'Enter' && (event.target as Element).role === 'combobox') {
    event.preventDefault();
  }
}

export function TableForm({ table: opened, column, columns, tables, list, onSaved }: Props) {
  const text = editingTexts.useText();
  const { channel, chaincode, of, select } = opened;
  const { seen, save, reset, error, refusal, isPending } = useTableChange({ channel, chaincode }, list, onSaved);
  const { field, by } = useNameField(list.decider);
  const [shown, show] = useState<(typeof TABS)[number]>('names');
  const listed = listedAs(tables, opened);
  const table: EditedTable = definitionOf(seen, opened) ?? { of, select, name: (listed?.table ?? opened).name };
  const others = tables.filter((one) => one !== listed && isSameTable({ ...one.table, select }, opened));
  const input = { table, columns, refusal };
  const tabs = {
    names: useNamesTab(input, column),
    split: useSplitTab(input),
    merge: useMergeTab(input, others, seen),
  };
  const { change, showsRefusal } = tabs[shown];
  return (
    <Form
      layout="vertical"
      className="mapping-form table-form"
      onKeyDown={keepFromSubmitting}
      onFinish={() => change && by && !isPending && void save(change, by)}
    >
      <div>
        <p>
          <b>{tableLabel(table)}</b> <span className="muted">{chaincodeLabel(opened)}</span>
        </p>
        <Definition table={table} isListed={listed !== undefined} />
      </div>
      <Tabs
        activeKey={shown}
        destroyOnHidden
        items={TABS.map((key) => ({
          key,
          label: text(`tab_${key}`),
          children: <div className="mapping-form">{tabs[key].fields}</div>,
        }))}
        onChange={(key) => {
          show(key as typeof shown);
          reset();
        }}
      />
      {field}
      {error !== null && !showsRefusal && <InlineError error={error} />}
      <div className="table-actions">
        <Button type="primary" htmlType="submit" loading={isPending} disabled={change === null || by === null}>
          {text(`save_${shown}`)}
        </Button>
        {table.saved !== undefined && (
          <Popconfirm
            title={text('removeQuestion', { name: userText(table.name) })}
            rootClassName="table-removal"
            placement="topRight"
            okText={mappingTexts.text('remove')}
            cancelText={mappingTexts.text('cancel')}
            // The dialog keeps the focus within itself, so the keyboard could not reach these buttons outside it.
            getPopupContainer={(button) => button.parentElement!}
            disabled={by === null}
            onConfirm={() => by && void save(removal(table), by)}
          >
            <Button disabled={by === null || isPending}>{text('remove')}</Button>
          </Popconfirm>
        )}
      </div>
      <small className="muted">
        {mappingTexts.text(list.isLimited ? 'forLimited' : 'forAll')} {text('questionsStay')}
      </small>
    </Form>
  );
}

/** Which rows the table has, and who decided that. */
function Definition({ table, isListed }: { readonly table: EditedTable; readonly isListed: boolean }) {
  const text = editingTexts.useText();
  const { of, name, saved } = table;
  const rows = selectorText(table);
  return (
    <p className="muted">
      {saved === undefined
        ? text(isListed ? 'suggestedBy' : 'unsaved')
        : text('savedBy', {
            by: saved.verified ? userText(saved.by) : text('unverified', { by: userText(saved.by) }),
            at: formatMinute(saved.at),
          })}{' '}
      {rows === null ? text(of === 'records' ? 'byType' : 'byName', { name: userText(name) }) : worded(rows)}
    </p>
  );
}
