import { Checkbox, Tag } from 'antd';
import { accountTexts } from './texts.ts';

interface Props {
  readonly right: 'contents' | 'rawLogs';
  readonly checked: boolean;
  readonly disabled?: boolean;
  readonly onChange: (checked: boolean) => void;
}

/** Gives an account or a token a right that no role includes. */
export function RightCheckbox({ right, checked, disabled = false, onChange }: Props) {
  const text = accountTexts.useText();
  return (
    <Checkbox checked={checked} disabled={disabled} onChange={({ target }) => onChange(target.checked)}>
      {text(right)} <span className="muted">{text(`${right}Hint`)}</span>
    </Checkbox>
  );
}

/** Shows tags for the extra rights of an account or a token. */
export function RightTags({
  of,
}: {
  readonly of: { readonly contents: boolean; readonly rawLogs?: boolean | undefined };
}) {
  const text = accountTexts.useText();
  const rights = [of.contents && text('withContents'), of.rawLogs === true && text('withRawLogs')];
  return rights.map(
    (right) =>
      right && (
        <span key={right}>
          {' '}
          <Tag>{right}</Tag>
        </span>
      ),
  );
}
