import { Button } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Session } from '../shared/api/types.ts';
import { useAction } from '../shared/api/useAction.ts';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { AccountError } from '../shared/session/accountError.tsx';
import { fieldTexts } from '../shared/session/fieldTexts.ts';
import { NameField } from '../shared/session/nameField.tsx';
import { PasswordField } from '../shared/session/passwordField.tsx';
import { serverQueries } from '../shared/fleet/useNetworks.ts';
import { signInTexts } from './texts.ts';

interface Props {
  /** The code from the link that creates the first account; null to sign in. */
  readonly code: string | null;
  readonly onSignedIn: (session: Session) => void;
}

/** Signs in with name and password, or creates the first account. */
export function PasswordForm({ code, onSignedIn }: Props) {
  const text = signInTexts.useText();
  const fieldText = fieldTexts.useText();
  const [name, setName] = useState('');
  const [password, setPassword] = useState('');
  const isNew = code !== null;
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector('input')?.focus(), []);
  const signIn = useAction<Session, ApiError>(
    {
      mutationFn: () =>
        isNew
          ? ask('createFirstAccount', { body: { code, name: name.trim(), password } })
          : ask('signIn', { body: { name: name.trim(), password } }),
      onSuccess: onSignedIn,
    },
    serverQueries,
  );
  return (
    <PlainForm ref={form} method="post" onSubmit={() => signIn.mutate()}>
      <NameField isNew={isNew} value={name} onChange={setName} />
      <PasswordField label={fieldText('password')} isNew={isNew} value={password} onChange={setPassword} />
      {signIn.error !== null && <AccountError error={signIn.error} />}
      <Button type="primary" size="large" htmlType="submit" loading={signIn.isPending}>
        {text(isNew ? 'create' : 'signIn')}
      </Button>
    </PlainForm>
  );
}
