import { Checkbox, Tag } from 'antd';
import { accountTexts } from './texts.ts';

interface Props {
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

/** Gives an account or a token the right to see contents. */
export function ContentsCheckbox({ checked, onChange }: Props) {
  const text = accountTexts.useText();
  return (
    <Checkbox checked={checked} onChange={({ target }) => onChange(target.checked)}>
      {text('contents')} <span className="muted">{text('contentsHint')}</span>
    </Checkbox>
  );
}

/** Marks an account or a token that has the right to see contents. */
export function ContentsTag({ of }: { readonly of: { readonly contents: boolean } }) {
  const text = accountTexts.useText();
  return of.contents ? (
    <>
      {' '}
      <Tag>{text('withContents')}</Tag>
    </>
  ) : null;
}
