import { Button } from 'antd';
import { useState } from 'react';
import type { UserAccount } from '../shared/api/types.ts';
import { useSeen } from '../shared/api/useSeen.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { AccountError } from '../shared/session/accountError.tsx';
import { fieldTexts } from '../shared/session/fieldTexts.ts';
import { PasswordField } from '../shared/session/passwordField.tsx';
import { useChange } from './accountQueries.ts';
import { Sure } from './sure.tsx';
import { accountTexts } from './texts.ts';

interface Props {
  readonly account: UserAccount;
  readonly isLast: boolean;
  readonly onRemoved: () => void;
}

/** The other actions that an administrator can take on an account. */
export function AccountActions({ account: { name, sessions, version }, isLast, onRemoved }: Props) {
  const text = accountTexts.useText();
  const [open, setOpen] = useState<'password' | 'remove' | null>(null);
  const endSessions = useChange('endSessions');
  const remove = useChange('removeAccount');
  const seen = useSeen(version, remove.error);
  return (
    <div className="account-form account-more">
      <div className="account-actions">
        <Button aria-expanded={open === 'password'} onClick={() => setOpen(open === 'password' ? null : 'password')}>
          {text('setPassword')}
        </Button>
        <Button disabled={sessions === 0} loading={endSessions.isPending} onClick={() => endSessions.mutate({ name })}>
          {text('endSessions')}
        </Button>
        <Button danger disabled={isLast} onClick={() => setOpen('remove')}>
          {text('remove')}
        </Button>
      </div>
      {endSessions.error !== null && <InlineError error={endSessions.error} />}
      {open === 'password' && <NewPassword name={name} version={version} />}
      {open === 'remove' && (
        <Sure
          question={text('removeSure', { name: userText(name) })}
          action={text('removeNow')}
          isPending={remove.isPending}
          onYes={() => remove.mutate({ name, seen }, { onSuccess: onRemoved })}
          onNo={() => setOpen(null)}
        />
      )}
      {remove.error !== null && <InlineError error={remove.error} />}
    </div>
  );
}

function NewPassword({ name, version }: Pick<UserAccount, 'name' | 'version'>) {
  const text = accountTexts.useText();
  const fieldText = fieldTexts.useText();
  const [password, setPassword] = useState('');
  const change = useChange('setPassword');
  const seen = useSeen(version, change.error);
  if (change.isSuccess) {
    return <output className="good-text">{text('passwordSet')}</output>;
  }
  return (
    <PlainForm className="account-form" onSubmit={() => change.mutate({ name, body: { password, seen } })}>
      <PasswordField label={fieldText('newPassword')} isNew value={password} onChange={setPassword} />
      {change.error !== null && <AccountError error={change.error} />}
      <div className="account-actions">
        <Button htmlType="submit" loading={change.isPending}>
          {text('setPassword')}
        </Button>
      </div>
    </PlainForm>
  );
}
