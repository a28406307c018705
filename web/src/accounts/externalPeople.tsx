import { Button } from 'antd';
import type { OpenSession } from '../shared/api/types.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useChange, useSessions } from './accountQueries.ts';
import { accountTexts } from './texts.ts';

/** Lists the people who signed in through an OpenID provider or a certificate. Renders nothing if there are none. */
export function ExternalPeople() {
  const text = accountTexts.useText();
  const { data, error, refetch } = useSessions();
  // Each person's most recently used session comes first.
  const people = Map.groupBy(data?.items.filter(({ hasAccount }) => !hasAccount) ?? [], ({ name }) => name);
  if (error !== null) {
    return <InlineError error={error} onRetry={() => void refetch()} />;
  }
  return people.size === 0 ? null : (
    <section className="panel pad account-section">
      <h2>{text('external')}</h2>
      <p className="muted">{text('externalHint')}</p>
      <ul className="tokens">
        {Array.from(people, ([name, sessions]) => (
          <Person key={name} name={name} sessions={sessions} />
        ))}
      </ul>
    </section>
  );
}

function Person({ name, sessions }: { readonly name: string; readonly sessions: readonly OpenSession[] }) {
  const text = accountTexts.useText();
  const end = useChange('endSessions');
  return (
    <li>
      <div className="token-line">
        <b>{userText(name)}</b>
        <span className="muted">{text('sessions', { count: sessions.length })}</span>
        <span className="muted">
          {text('lastUsed')}: {formatMinute(sessions[0]?.lastUsedAt)}
        </span>
        <Button
          size="small"
          aria-label={text('endSessionsOf', { name: userText(name) })}
          loading={end.isPending}
          onClick={() => end.mutate({ name })}
        >
          {text('endSessions')}
        </Button>
      </div>
      {end.error !== null && <InlineError error={end.error} />}
    </li>
  );
}
