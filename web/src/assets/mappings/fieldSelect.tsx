import { Form, Select } from 'antd';
import { useId } from 'react';
import type { Condition, Field } from '#ledger/assets/mapping.ts';
import type { SourceField } from '#ledger/assets/mappingSources.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import { userText } from '../../shared/model/userText.ts';
import { sampledField } from './draft.ts';
import { mappingTexts } from '../../shared/mappings/texts.ts';

type Optional = 'asset' | 'from' | 'to' | 'orElse';

/** What people call a field that a mapping names. */
function fieldLabel(name: string): string {
  const { text } = mappingTexts;
  const [, root, path] = /^([^.]*)(?:\.(.*))?$/s.exec(name)!;
  if (path !== undefined && (root === 'key' || root === 'value' || root === 'event')) {
    return root === 'key' ? text('keyPart', { number: path }) : userText(path);
  }
  const words = { key: 'wholeKey', item: 'itemKey', value: 'wholeValue', chaincode: 'chaincode' } as const;
  return Object.hasOwn(words, name) ? text(words[name as keyof typeof words]) : userText(name);
}

const NONE = '';

const optionWithExamples = ({ data }: { readonly data: { readonly label: string; readonly examples: string } }) => (
  <>
    {data.label}
    <small className="muted mapping-examples">{data.examples}</small>
  </>
);

interface SelectProps {
  readonly setting: 'owner' | 'account' | 'item' | 'amount' | Optional;
  /** Names the text for leaving the setting out, if that is allowed. */
  readonly optional?: Optional | undefined;
  readonly value: Field | undefined;
  readonly fields: readonly SourceField[];
  readonly onChange: (field: Field | undefined) => void;
}

/** Chooses a field from a list with real examples. */
export function FieldSelect({ setting, optional, value, fields, onChange }: SelectProps) {
  const text = mappingTexts.useText();
  const id = useId();
  const sampled = value === undefined ? undefined : sampledField(value, fields);
  const chosen = value === undefined ? NONE : (sampled?.name ?? [value].flat().at(-1));
  const options = [
    ...(optional === undefined ? [] : [{ value: NONE, label: text(`none_${optional}`), examples: '' }]),
    ...(chosen && sampled === undefined ? [{ value: chosen, label: fieldLabel(chosen), examples: '' }] : []),
    ...fields.map((one) => ({ value: one.name, label: fieldLabel(one.name), examples: examplesOf(one) })),
  ];
  return (
    <Form.Item label={text(setting)} htmlFor={id} extra={sampled && examplesOf(sampled)}>
      <Select
        id={id}
        value={chosen ?? null}
        options={options}
        placeholder={text('choose')}
        virtual={false}
        {...(chosen === undefined && { status: 'warning' })}
        optionRender={optionWithExamples}
        onChange={(name: string) => onChange(name === NONE ? undefined : name)}
      />
    </Form.Item>
  );
}

const examplesOf = ({ examples }: SourceField): string => userText(examples.join(' · '));

interface ConditionProps {
  readonly value: Condition | undefined;
  readonly fields: readonly SourceField[];
  readonly onChange: (condition: Condition | undefined) => void;
}

type Equality = readonly [field: string, text: string];

const conditionLabel = ([name, wanted]: Equality): string => `${fieldLabel(name)} = ${userText(withKeyLabels(wanted))}`;

/** Keeps only some records of a kind, such as the approved ones, by a part of the key or by a field. */
export function WhereSelect({ value: where, fields, onChange }: ConditionProps) {
  const text = mappingTexts.useText();
  const id = useId();
  const chosen = Object.entries(where ?? {});
  const offered = fields
    .filter(({ name, isAlways, choices = [] }) => name !== 'key' && (choices.length > 1 || !isAlways))
    .flatMap(({ name, choices = [] }) => choices.map((choice): Equality => [name, choice]));
  const labels = new Map([...chosen, ...offered].map((one) => [JSON.stringify(one), conditionLabel(one)]));
  // A field has one text, so a later choice replaces an earlier one of the same field.
  const change = (all: string[]) =>
    onChange(all.length === 0 ? undefined : Object.fromEntries(all.map((json) => JSON.parse(json) as Equality)));
  return labels.size === 0 ? null : (
    <Form.Item label={text('where')} htmlFor={id}>
      <Select
        id={id}
        mode="multiple"
        value={chosen.map((one) => JSON.stringify(one))}
        options={Array.from(labels, ([value, label]) => ({ value, label }))}
        showSearch={{ optionFilterProp: 'label' }}
        placeholder={text('none_where')}
        virtual={false}
        onChange={change}
      />
    </Form.Item>
  );
}

/** For a journal whose amounts have no sign. */
export function DebitSelect({ value: debit, fields, onChange }: ConditionProps) {
  const text = mappingTexts.useText();
  const id = useId();
  const conditions = fields
    .filter(({ type, isUnique, namesClients }) => type === 'text' && !isUnique && !namesClients)
    .flatMap(({ name, examples }) => examples.map((example) => ({ [name]: example })));
  const options = [...new Map([debit ?? [], conditions].flat().map((one) => [JSON.stringify(one), one]))].map(
    ([value, condition]) => ({
      value,
      label: Object.entries(condition).map(conditionLabel).join(', '),
    }),
  );
  return options.length === 0 ? null : (
    <Form.Item label={text('debit')} htmlFor={id}>
      <Select
        id={id}
        value={debit === undefined ? NONE : JSON.stringify(debit)}
        options={[{ value: NONE, label: text('none_debit') }, ...options]}
        onChange={(json) => onChange(json === NONE ? undefined : (JSON.parse(json) as Condition))}
      />
    </Form.Item>
  );
}
