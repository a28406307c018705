import { Input } from 'antd';
import { useNavigate } from 'react-router';
import { searchPath } from '../model/paths.ts';
import { frameTexts } from './texts.ts';

/** A search box for any input: an ID, a name or an error text. */
export function FindBox() {
  const text = frameTexts.useText();
  const navigate = useNavigate();
  return (
    <search className="find-box">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          const words = new FormData(event.currentTarget).get('q');
          void navigate(searchPath(typeof words === 'string' ? words.trim() : ''));
        }}
      >
        <Input type="search" name="q" aria-label={text('find')} placeholder={text('findHint')} autoComplete="off" />
      </form>
    </search>
  );
}
