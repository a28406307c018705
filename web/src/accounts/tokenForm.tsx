import { Button, Input, Select } from 'antd';
import { useId, useState } from 'react';
import type { TokenScope } from '../shared/api/types.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { AccountError } from '../shared/session/accountError.tsx';
import { useChange } from './accountQueries.ts';
import { RightCheckbox } from './extraRights.tsx';
import type { AddedToken } from './newToken.tsx';
import { accountTexts } from './texts.ts';

const DAYS = [30, 90, 365, 730];
const USUAL_DAYS = 90;

interface Props {
  readonly scopes: readonly TokenScope[];
  /** Whether the account may see contents. If it may not, its tokens cannot either. */
  readonly maySeeContents: boolean;
  readonly mayReadRawLogs: boolean;
  readonly onAdded: (token: AddedToken) => void;
  readonly onClose: () => void;
}

export function TokenForm({ scopes, maySeeContents, mayReadRawLogs, onAdded, onClose }: Props) {
  const text = accountTexts.useText();
  const id = useId();
  const [label, setLabel] = useState('');
  const [scope, setScope] = useState<TokenScope>('read');
  const [days, setDays] = useState(USUAL_DAYS);
  const [contents, setContents] = useState(false);
  const offersContents = maySeeContents && scope !== 'metrics';
  const [rawLogs, setRawLogs] = useState(false);
  const offersRawLogs = mayReadRawLogs && scope !== 'metrics';
  const add = useChange('addToken');
  return (
    <PlainForm
      className="account-form"
      onSubmit={() =>
        add.mutate(
          {
            body: {
              label: label.trim(),
              scope,
              days,
              contents: offersContents && contents,
              ...(offersRawLogs && rawLogs && { rawLogs }),
            },
          },
          { onSuccess: onAdded },
        )
      }
    >
      <div className="field">
        <label htmlFor={`${id}label`}>{text('label')}</label>
        <Input
          id={`${id}label`}
          value={label}
          required
          pattern=".*\S.*"
          maxLength={100}
          autoComplete="off"
          onChange={({ target }) => setLabel(target.value)}
        />
      </div>
      <div className="account-fields">
        <div className="field">
          <label htmlFor={`${id}scope`}>{text('scope')}</label>
          <Select
            id={`${id}scope`}
            value={scope}
            popupMatchSelectWidth={false}
            onChange={setScope}
            options={scopes.map((value) => ({
              value,
              label: `${text(value)}: ${text(`${value}Hint`)}`,
            }))}
          />
        </div>
        <div className="field">
          <label htmlFor={`${id}days`}>{text('expires')}</label>
          <Select
            id={`${id}days`}
            value={days}
            onChange={setDays}
            options={DAYS.map((value) => ({ value, label: text('days', { count: value }) }))}
          />
        </div>
      </div>
      {offersContents && <RightCheckbox right="contents" checked={contents} onChange={setContents} />}
      {offersRawLogs && <RightCheckbox right="rawLogs" checked={rawLogs} onChange={setRawLogs} />}
      {add.error !== null && <AccountError error={add.error} />}
      <div className="account-actions">
        <Button type="primary" htmlType="submit" loading={add.isPending}>
          {text('addToken')}
        </Button>
        <Button onClick={onClose}>{text('cancel')}</Button>
      </div>
    </PlainForm>
  );
}
