import { Form, Input } from 'antd';
import { useId } from 'react';
import type { RuleList } from '../shared/api/rules.ts';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { useTypedName } from '../shared/parts/useTypedName.ts';

/** Asks for the name of the person who changes a rule, on a server without sign-in. `by` is null until it is typed. */
export function useNameField(decider: RuleList['decider']) {
  const text = decisionTexts.useText();
  const [name, setName] = useTypedName();
  const id = useId();
  if (decider.name !== null) {
    return { field: null, by: {} };
  }
  const field = (
    <Form.Item label={text('name')} htmlFor={id} extra={text('nameHint')}>
      <Input
        id={id}
        value={name}
        maxLength={100}
        autoComplete="name"
        onChange={({ target }) => setName(target.value)}
      />
    </Form.Item>
  );
  return { field, by: name.trim() === '' ? null : { by: name.trim() } };
}
