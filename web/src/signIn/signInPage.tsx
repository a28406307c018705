import { Button } from 'antd';
import { useState } from 'react';
import type { Session } from '../shared/api/types.ts';
import { LanguageSwitch } from '../shared/frame/languageSwitch.tsx';
import markUrl from '../shared/mark.svg';
import { withBasePath } from '../shared/model/basePath.ts';
import { userText } from '../shared/model/userText.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { FIRST_ACCOUNT_COMMAND } from '../shared/session/openNotice.tsx';
import { tellOtherTabs } from '../shared/session/otherTabs.ts';
import { replaceSession } from '../shared/session/useSession.ts';
import { pageAfterSignIn, signInAddress } from './model/pageAfterSignIn.ts';
import { PasswordForm } from './passwordForm.tsx';
import './signIn.css';
import { signInTexts } from './texts.ts';

const FIRST_ACCOUNT = /^#first-account=(.+)$/;

interface Props {
  readonly session: Session;
  /** Whether somebody was signed in on this page before. */
  readonly hasEnded: boolean;
}

/** Shown at any address until somebody signs in. */
export function SignInPage({ session: { signIn }, hasEnded }: Props) {
  const text = signInTexts.useText();
  const [code] = useState(() => FIRST_ACCOUNT.exec(window.location.hash)?.[1] ?? null);
  const { isFirstAccountMissing, methods } = signIn;
  const isFirst = isFirstAccountMissing && code !== null;
  usePageTitle(text('pageTitle'));
  const others = methods.filter(({ path }) => path !== null);
  const hasPassword = methods.some(({ method }) => method === 'password');
  return (
    <div className="sign-in-page">
      <header>
        <img src={markUrl} alt="" width="32" height="32" />
        <strong>FTL</strong>
        <LanguageSwitch />
      </header>
      <main className="panel">
        {methods.length === 0 && !isFirst ? (
          <>
            <h1>{text('firstMissing')}</h1>
            <p>
              {isFirstAccountMissing
                ? signInTexts.rich('firstLink', { code: <code>{'/sign-in#first-account=…'}</code> })
                : signInTexts.rich('firstCommand', { code: <code>{FIRST_ACCOUNT_COMMAND}</code> })}
            </p>
          </>
        ) : (
          <>
            <h1>{text(isFirst ? 'firstTitle' : 'title')}</h1>
            {isFirst && <p className="muted">{text('firstHint')}</p>}
            {hasEnded && <output>{text('signedOut')}</output>}
            {(hasPassword || isFirst) && <PasswordForm code={isFirst ? code : null} onSignedIn={openPage} />}
          </>
        )}
        {hasPassword && others.length > 0 && <p className="sign-in-or muted">{text('or')}</p>}
        {others.map(({ method, title, path }) => (
          <Button key={path} size="large" href={signInAddress(withBasePath(path ?? ''), window.location.href)}>
            {text('signInWith', { title: title === null ? text(method as 'openid' | 'certificate') : userText(title) })}
          </Button>
        ))}
      </main>
      {hasPassword && <p className="muted">{text('help')}</p>}
    </div>
  );
}

function openPage(session: Session): void {
  const page = new URL(pageAfterSignIn(window.location.href), window.location.href).href;
  if (page === window.location.href) {
    replaceSession(session);
  } else {
    tellOtherTabs();
    window.location.replace(page);
  }
}
