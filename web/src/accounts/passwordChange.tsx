import { Button } from 'antd';
import { useState } from 'react';
import { ErrorAlert } from '../shared/parts/errorAlert.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { AccountError } from '../shared/session/accountError.tsx';
import { fieldTexts } from '../shared/session/fieldTexts.ts';
import { PasswordField } from '../shared/session/passwordField.tsx';
import { useChange } from './accountQueries.ts';
import { accountTexts } from './texts.ts';

/** Changes the user's own password. */
export function PasswordChange({ name }: { readonly name: string }) {
  const text = accountTexts.useText();
  const fieldText = fieldTexts.useText();
  const [current, setCurrent] = useState('');
  const [password, setPassword] = useState('');
  const change = useChange('changeOwnPassword');
  const { error } = change;
  return (
    <section className="panel pad account-section">
      <h2>{text('changePassword')}</h2>
      <PlainForm
        className="account-form"
        method="post"
        onSubmit={() =>
          change.mutate(
            { body: { current, password } },
            {
              onSuccess: () => {
                setCurrent('');
                setPassword('');
              },
            },
          )
        }
      >
        {/* Password managers look here for the account. */}
        <input type="text" name="username" autoComplete="username" value={name} readOnly hidden />
        <PasswordField label={text('currentPassword')} value={current} onChange={setCurrent} />
        <PasswordField label={fieldText('newPassword')} isNew value={password} onChange={setPassword} />
        {error?.problem.code === 'wrong_password' ? (
          <ErrorAlert>{text('wrongPassword')}</ErrorAlert>
        ) : (
          error !== null && <AccountError error={error} />
        )}
        {change.isSuccess && <output className="good-text">{text('changed')}</output>}
        <div className="account-actions">
          <Button type="primary" htmlType="submit" loading={change.isPending}>
            {text('changePassword')}
          </Button>
        </div>
      </PlainForm>
    </section>
  );
}
