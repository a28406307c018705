import { Form, Radio } from 'antd';
import { useState } from 'react';
import { keyParts } from '#trace/keys/keyParts.ts';
import { userText } from '../../shared/model/userText.ts';
import { ColumnChoice, offeredAs, TextInput } from '../controls.tsx';
import { MAX_NAME_LENGTH } from '../draft.ts';
import { examplesLabel, valueLabel } from '../labels.ts';
import { splitting } from './changes.ts';
import { messageAt, type Tab, type TabInput } from './tab.ts';
import { RefusalText, TextField } from './textField.tsx';
import { editingTexts } from './texts.ts';

const SHOWN_KEYS = 3;

export function useSplitTab({ table, columns, refusal }: TabInput): Tab {
  const text = editingTexts.useText();
  const [by, setBy] = useState<'field' | 'prefix'>('field');
  const [{ field, value }, setMatch] = useState({ field: '', value: '' });
  const [prefix, setPrefix] = useState('');
  const [typedName, setName] = useState<string>();
  // A composite key is split by one of its parts, which are among the fields.
  const keys = (offeredAs(columns, 'key')?.examples ?? []).filter((key) => keyParts(key) === null);
  const name = typedName ?? (by === 'field' ? valueLabel(value) : prefix).slice(0, MAX_NAME_LENGTH);
  const isChosen = by === 'field' ? field !== '' && value !== '' : prefix !== '';
  const change = isChosen ? splitting(table, by === 'field' ? { field, value } : { prefix }, name.trim()) : null;
  const ofRows = isChosen && change === null ? text('otherPrefix') : messageAt(refusal, 'rows');
  const fields = (
    <>
      <p>{text('splitHint', { name: userText(table.name) })}</p>
      {keys.length > 0 && (
        <Form.Item label={text('splitBy')}>
          <Radio.Group
            name="splitBy"
            aria-label={text('splitBy')}
            value={by}
            options={(['field', 'prefix'] as const).map((one) => ({ value: one, label: text(`by_${one}`) }))}
            onChange={({ target }) => setBy(target.value as typeof by)}
          />
        </Form.Item>
      )}
      {by === 'field' ? (
        <div className="mapping-fields">
          <Form.Item label={text('field')}>
            <ColumnChoice
              label={text('field')}
              value={field}
              columns={columns.filter(({ column, type }) => column !== 'key' && type !== 'list')}
              onChange={(column) => setMatch({ field: String(column), value: '' })}
            />
          </Form.Item>
          <Form.Item label={text('value')}>
            <TextInput
              label={text('value')}
              placeholder=""
              value={value}
              source={offeredAs(columns, field)?.source}
              mustOccur
              onChange={(next) => setMatch({ field, value: next })}
            />
            <RefusalText>{ofRows}</RefusalText>
          </Form.Item>
        </div>
      ) : (
        <TextField
          label={text('prefix')}
          hint={text('prefixHint', { examples: examplesLabel(keys.slice(0, SHOWN_KEYS)) })}
          value={prefix}
          refusal={ofRows}
          onChange={setPrefix}
        />
      )}
      <TextField label={text('newName')} value={name} refusal={messageAt(refusal, 'name')} onChange={setName} />
    </>
  );
  return { fields, change: name.trim() === '' ? null : change, showsRefusal: typeof refusal?.at === 'string' };
}
