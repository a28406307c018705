import type { ApiError } from '../api/client.ts';
import { ErrorAlert } from '../parts/errorAlert.tsx';
import { InlineError } from '../parts/inlineError.tsx';
import { useNow } from '../parts/useNow.ts';
import { fieldTexts } from './fieldTexts.ts';

/** Why a name or a password was not accepted. */
export function AccountError({ error }: { readonly error: ApiError }) {
  const text = fieldTexts.useText();
  const { code, issues } = error.problem;
  if (code === 'too_many_attempts') {
    return (
      <ErrorAlert role="none">
        <b role="alert">{text('tooManyAttempts')}</b> {error.retryAt !== null && <Wait until={error.retryAt} />}
      </ErrorAlert>
    );
  }
  const path = issues?.[0]?.path;
  if (path === 'password' || path === 'name') {
    return <ErrorAlert>{text(path === 'name' ? 'badName' : 'badPassword')}</ErrorAlert>;
  }
  return <InlineError error={error} />;
}

/** Shows a countdown. It is not an alert, because screen readers would then read it every second. */
function Wait({ until }: { readonly until: number }) {
  const text = fieldTexts.useText();
  const left = Math.ceil((until - useNow(1000)) / 1000);
  return <span role="timer">{left > 0 ? text('wait', { count: left }) : text('again')}</span>;
}
