import type { ReactNode } from 'react';
import type { Role, Session } from '../api/types.ts';
import { Notice, PendingPage } from '../parts/states.tsx';
import { usePageTitle } from '../parts/usePageTitle.ts';
import { accountPageTexts } from './accountPageTexts.ts';
import { AccountsNav } from './accountsNav.tsx';
import { FIRST_ACCOUNT_COMMAND } from './openNotice.tsx';
import './accountPage.css';
import { useSession } from './useSession.ts';

/** Somebody who is signed in. */
export interface SignedInSession extends Session {
  readonly name: string;
  readonly role: Role;
}

interface Props {
  readonly title: string;
  readonly isForAdministrators?: boolean;
  readonly children: (session: SignedInSession) => ReactNode;
}

/** A page about accounts. For users without access, it says who may see it instead of sending requests that would be refused. */
export function AccountPage({ title, isForAdministrators = false, children }: Props) {
  const text = accountPageTexts.useText();
  const session = useSession();
  usePageTitle(`FTL: ${title}`);
  if (session.data === undefined) {
    return <PendingPage query={session} />;
  }
  const { name, role } = session.data;
  if (name === null || role === null) {
    return (
      <Notice symbol="○" title={text('noAccounts')}>
        <p>{text('addFirst')}</p>
        <pre>
          <code>{FIRST_ACCOUNT_COMMAND}</code>
        </pre>
      </Notice>
    );
  }
  if (isForAdministrators && role !== 'administrator') {
    return <Notice symbol="⊘" title={text('onlyAdministrators')} />;
  }
  return (
    <div className="stack account-page">
      <AccountsNav />
      {children({ ...session.data, name, role })}
    </div>
  );
}
