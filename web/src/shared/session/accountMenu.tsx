import { Dropdown } from 'antd';
import { Link } from 'react-router';
import { type ApiError, ask } from '../api/client.ts';
import type { SignedOut } from '../api/types.ts';
import { useAction } from '../api/useAction.ts';
import { withBasePath } from '../model/basePath.ts';
import { accountsPath, auditTrailPath, ownAccountPath } from '../model/paths.ts';
import { problemWords } from '../model/problemWords.ts';
import { userText } from '../model/userText.ts';
import { serverQueries, useNetworks } from '../fleet/useNetworks.ts';
import { limitWords } from './limitWords.ts';
import { sessionTexts } from './texts.ts';
import { replaceSession, useSession } from './useSession.ts';

/** Shows the signed-in user, their limits and a sign-out button. Renders nothing if sign-in is off. */
export function AccountMenu({ isComparison }: { readonly isComparison: boolean }) {
  const text = sessionTexts.useText();
  const { data: session } = useSession();
  const networks = useNetworks();
  const signOut = useAction<SignedOut, ApiError>(
    { mutationFn: () => ask('signOut', {}), onSuccess: leave },
    serverQueries,
  );
  if (session == null || session.name === null || session.role === null) {
    return null;
  }
  // On the comparison page, link to the first network's account pages, because account pages show the navigation of a network.
  const base = isComparison ? networks.data?.items[0]?.path : undefined;
  const pageLink = (page: string, label: string) => ({
    key: page,
    label: base === undefined ? <Link to={page}>{label}</Link> : <a href={withBasePath(base + page)}>{label}</a>,
  });
  const name = userText(session.name);
  const role = text(session.role);
  const limits = limitWords(session);
  const isLimited = session.organizations !== null || session.channels !== null || session.networks !== null;
  const hasSession = session.via !== null && session.via !== 'token';
  return (
    <>
      {signOut.isError && (
        <span className="bad-text" role="alert">
          {text('signOutFailed', { reason: problemWords(signOut.error.problem).title })}
        </span>
      )}
      <Dropdown
        trigger={['click']}
        menu={{
          items: [
            { type: 'group', label: `${role} · ${text('sees', { limits })}` },
            pageLink(ownAccountPath(), text('ownAccount')),
            ...(session.role === 'administrator'
              ? [pageLink(accountsPath(), text('accounts')), pageLink(auditTrailPath(), text('auditTrail'))]
              : []),
            ...(hasSession
              ? [
                  { type: 'divider' as const },
                  { key: 'signOut', label: text('signOut'), onClick: () => signOut.mutate() },
                ]
              : []),
          ],
        }}
      >
        <button type="button" className="account" title={`${role} · ${text('sees', { limits })}`}>
          <span className="visually-hidden">{text('signedInAs')} </span>
          <b>{name}</b> <small>{isLimited ? limits : role}</small>
        </button>
      </Dropdown>
    </>
  );
}

/** Ends the session of the OpenID provider too, if there is one. Otherwise, the next person at this browser could sign in again. */
function leave({ continueAt, ...session }: SignedOut): void {
  replaceSession(session);
  if (continueAt !== null) {
    window.location.assign(continueAt);
  }
}
