import { Button, Input } from 'antd';
import { useId, useState } from 'react';
import { useNavigate } from 'react-router';
import { blockPath } from '../shared/model/paths.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { blockTexts } from './texts.ts';

/** Opens a block by its number. */
export function GoToBlock({ channel }: { readonly channel: string }) {
  const text = blockTexts.useText();
  const navigate = useNavigate();
  const id = useId();
  const [typed, setTyped] = useState('');
  const number = /^\s*#?\d{1,15}\s*$/.test(typed) ? Number(typed.replace('#', '')) : null;
  const isWrong = typed.trim() !== '' && number === null;
  return (
    <PlainForm
      className="go-to-block"
      onSubmit={() => {
        if (number !== null) {
          setTyped('');
          void navigate(blockPath(channel, number));
        }
      }}
    >
      <label htmlFor={id}>{text('goTo')}</label>
      <Input
        id={id}
        inputMode="numeric"
        autoComplete="off"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
        {...(isWrong && { status: 'error' as const, title: text('noNumber', { text: typed }) })}
        aria-invalid={isWrong}
      />
      <Button htmlType="submit" disabled={number === null}>
        {text('go')}
      </Button>
    </PlainForm>
  );
}
