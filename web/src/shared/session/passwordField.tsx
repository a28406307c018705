import { Button, Input } from 'antd';
import { useId, useState } from 'react';
import './fields.css';
import { fieldTexts } from './fieldTexts.ts';

interface Props {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** Tells password managers whether this is a new password or the current password. */
  readonly isNew?: boolean;
}

/** A password, which can be shown, pasted and filled in by a password manager. */
export function PasswordField({ label, value, onChange, isNew = false }: Props) {
  const text = fieldTexts.useText();
  const id = useId();
  const [isShown, setShown] = useState(false);
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <div className="password-field">
        <Input
          id={id}
          name={isNew ? 'new-password' : 'password'}
          type={isShown ? 'text' : 'password'}
          autoComplete={isNew ? 'new-password' : 'current-password'}
          autoCapitalize="none"
          spellCheck={false}
          required
          maxLength={1024}
          aria-describedby={isNew ? `${id}rule` : undefined}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
        <Button aria-pressed={isShown} onClick={() => setShown(!isShown)}>
          {text('show')}
        </Button>
      </div>
      {isNew && (
        <p id={`${id}rule`} className="muted">
          {text('passwordRule')}
        </p>
      )}
    </div>
  );
}
