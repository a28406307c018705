import { Button, Checkbox, Modal, Radio } from 'antd';
import { useState } from 'react';
import type { Role, UserAccount } from '../shared/api/types.ts';
import { useSeen } from '../shared/api/useSeen.ts';
import { userText } from '../shared/model/userText.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { changedFields, useEdits } from '../shared/parts/useEdits.ts';
import { AccountError } from '../shared/session/accountError.tsx';
import { fieldTexts } from '../shared/session/fieldTexts.ts';
import { NameField } from '../shared/session/nameField.tsx';
import { PasswordField } from '../shared/session/passwordField.tsx';
import { sessionTexts } from '../shared/session/texts.ts';
import { AccountActions } from './accountActions.tsx';
import { useChange } from './accountQueries.ts';
import { RightCheckbox } from './extraRights.tsx';
import { LimitFields, type Limits } from './limitFields.tsx';
import { accountTexts } from './texts.ts';

const ROLES = ['reader', 'operator', 'administrator'] as const satisfies readonly Role[];
const EVERYTHING: Limits = { organizations: null, channels: null, networks: null };

type Settings = Limits & Pick<UserAccount, 'role' | 'contents' | 'isDisabled'> & { readonly rawLogs: boolean };
const NEW_ACCOUNT: Settings = { role: 'reader', ...EVERYTHING, contents: false, rawLogs: false, isDisabled: false };

interface Props {
  /** Null for a new account. */
  readonly account: UserAccount | null;
  /** Whether this is the only administrator, whose role therefore cannot be changed. */
  readonly isLast: boolean;
  readonly onClose: () => void;
}

/** Adds an account, or changes one. */
export function AccountDialog({ account, isLast, onClose }: Props) {
  const text = accountTexts.useText();
  return (
    <Modal
      open
      title={account === null ? text('add') : userText(account.name)}
      onCancel={onClose}
      footer={null}
      closable={{ 'aria-label': text('close') }}
      width={560}
    >
      <AccountForm account={account} isLast={isLast} onClose={onClose} />
      {account !== null && <AccountActions account={account} isLast={isLast} onRemoved={onClose} />}
    </Modal>
  );
}

function AccountForm({ account, isLast, onClose }: Props) {
  const text = accountTexts.useText();
  const roleText = sessionTexts.useText();
  const fieldText = fieldTexts.useText();
  const [name, setName] = useState('');
  const [password, setPassword] = useState('');
  const stored: Settings = account === null ? NEW_ACCOUNT : { ...account, rawLogs: account.rawLogs === true };
  const [shown, edit] = useEdits(stored);
  const { role, contents, isDisabled } = shown;
  const add = useChange('addAccount');
  const update = useChange('updateAccount');
  const save = account === null ? add : update;
  const seen = useSeen(account?.version, save.error);
  const isAdministrator = role === 'administrator';
  const { organizations, channels, networks } = isAdministrator ? EVERYTHING : shown;
  const offersRawLogs = organizations === null && channels === null && networks === null;
  const rights = { role, organizations, channels, networks, contents, rawLogs: offersRawLogs && shown.rawLogs };
  const changed = changedFields(stored, { ...rights, isDisabled });
  const submit = () =>
    account === null
      ? add.mutate({ body: { name: name.trim(), password, ...rights } }, { onSuccess: onClose })
      : update.mutate({ name: account.name, body: { ...changed, seen } }, { onSuccess: onClose });
  return (
    <PlainForm className="account-form" onSubmit={submit}>
      {account === null && (
        <>
          <NameField isNew value={name} onChange={setName} />
          <PasswordField label={fieldText('password')} isNew value={password} onChange={setPassword} />
        </>
      )}
      {isLast && <p className="muted">{text('onlyAdministrator')}</p>}
      <fieldset className="account-roles">
        <legend>{text('role')}</legend>
        <Radio.Group
          vertical
          value={role}
          disabled={isLast}
          onChange={({ target }) => edit({ role: target.value as Role })}
          options={ROLES.map((value) => ({
            value,
            label: (
              <>
                {roleText(value)} <span className="muted">{text(`${value}Hint`)}</span>
              </>
            ),
          }))}
        />
      </fieldset>
      {!isAdministrator && <LimitFields limits={shown} onChange={edit} />}
      <RightCheckbox right="contents" checked={contents} onChange={(checked) => edit({ contents: checked })} />
      {/* Disabled instead of hidden, because hiding it would move the button away from under the click that ends the typing of a limit. */}
      <RightCheckbox
        right="rawLogs"
        checked={rights.rawLogs}
        disabled={!offersRawLogs}
        onChange={(checked) => edit({ rawLogs: checked })}
      />
      {account !== null && (
        <Checkbox
          checked={isDisabled}
          disabled={isLast}
          onChange={({ target }) => edit({ isDisabled: target.checked })}
        >
          {text('isDisabled')}
        </Checkbox>
      )}
      {save.error !== null && <AccountError error={save.error} />}
      {(!isLast || Object.keys(changed).length > 0) && (
        <div className="account-actions">
          <Button type="primary" htmlType="submit" loading={save.isPending}>
            {text(account === null ? 'add' : 'save')}
          </Button>
          {account !== null && <span className="muted">{text('endsSessions')}</span>}
        </div>
      )}
    </PlainForm>
  );
}
