import { Form, Input, type InputProps } from 'antd';
import { useId } from 'react';
import { MAX_NAME_LENGTH } from '../draft.ts';

interface Props extends Omit<InputProps, 'onChange'> {
  /** Why the server has refused the text. */
  readonly refusal: string | undefined;
  readonly onChange: (text: string) => void;
}

export const RefusalText = ({ id, children }: { readonly id?: string; readonly children: string | undefined }) =>
  children !== undefined && (
    <p id={id} role="alert" className="table-refusal">
      {children}
    </p>
  );

export function CheckedInput({ refusal, onChange, ...input }: Props) {
  const id = useId();
  return (
    <div>
      <Input
        maxLength={MAX_NAME_LENGTH}
        autoComplete="off"
        {...input}
        {...(refusal !== undefined && { status: 'error', 'aria-invalid': true, 'aria-describedby': id })}
        onChange={({ target }) => onChange(target.value)}
      />
      <RefusalText id={id}>{refusal}</RefusalText>
    </div>
  );
}

export function TextField({ label, hint, ...input }: Props & { readonly label: string; readonly hint?: string }) {
  const id = useId();
  return (
    <Form.Item label={label} htmlFor={id} extra={hint}>
      <CheckedInput id={id} {...input} />
    </Form.Item>
  );
}
