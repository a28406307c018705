import { Input } from 'antd';
import { useNavigate } from 'react-router';
import { searchPath } from '../model/paths.ts';
import { PlainForm } from '../parts/plainForm.tsx';
import { frameTexts } from './texts.ts';

/** A search box for any input: an ID, a name or an error text. */
export function FindBox() {
  const text = frameTexts.useText();
  const navigate = useNavigate();
  return (
    <search className="find-box">
      <PlainForm onSubmit={(field) => void navigate(searchPath(field('q')))}>
        <Input type="search" name="q" aria-label={text('find')} placeholder={text('findHint')} autoComplete="off" />
      </PlainForm>
    </search>
  );
}
