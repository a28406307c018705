import { Button, Skeleton } from 'antd';
import { useState } from 'react';
import type { Token } from '../shared/api/types.ts';
import { formatDate, formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError, QueryError } from '../shared/parts/inlineError.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { useChange, useTokens } from './accountQueries.ts';
import { RightTags } from './extraRights.tsx';
import { tokenScopes } from './model/tokenScopes.ts';
import { type AddedToken, NewToken } from './newToken.tsx';
import { Sure } from './sure.tsx';
import { accountTexts } from './texts.ts';
import { TokenForm } from './tokenForm.tsx';

interface Props {
  /** The account whose tokens are shown; null to show all accounts' tokens, in which case none can be created. */
  readonly owner:
    | (Parameters<typeof tokenScopes>[0] & {
        readonly name: string;
        readonly contents: boolean;
        readonly rawLogs?: boolean | undefined;
      })
    | null;
}

/** Tokens for programs. */
export function TokenSection({ owner }: Props) {
  const text = accountTexts.useText();
  const tokens = useTokens();
  const [isOpen, setOpen] = useState(false);
  const [added, setAdded] = useState<AddedToken | null>(null);
  const items = tokens.data?.items.filter(({ account }) => owner === null || account === owner.name);
  return (
    <section className="panel pad account-section">
      <h2>{text('tokens')}</h2>
      <p className="muted">{text('tokensHint')}</p>
      {added !== null && <NewToken added={added} onDone={() => setAdded(null)} />}
      {owner !== null && added === null && !isOpen && (
        <div className="account-actions">
          <Button onClick={() => setOpen(true)}>{text('addToken')}</Button>
        </div>
      )}
      {owner !== null && isOpen && (
        <TokenForm
          scopes={tokenScopes(owner)}
          maySeeContents={owner.contents}
          mayReadRawLogs={owner.rawLogs === true}
          onClose={() => setOpen(false)}
          onAdded={(token) => {
            setAdded(token);
            setOpen(false);
          }}
        />
      )}
      <QueryError query={tokens} />
      {tokens.isPending && <Skeleton active title={false} paragraph={{ rows: 2 }} />}
      {items?.length === 0 && <p className="muted">{text('noTokens')}</p>}
      {items !== undefined && items.length > 0 && (
        <ul className="tokens">
          {items.map((token) => (
            <TokenItem key={token.id} token={token} isOwn={owner !== null} />
          ))}
        </ul>
      )}
    </section>
  );
}

function TokenItem({ token, isOwn }: { readonly token: Token; readonly isOwn: boolean }) {
  const text = accountTexts.useText();
  const [isAsking, setAsking] = useState(false);
  const revoke = useChange('revokeToken');
  const label = userText(token.label);
  const isExpired = Date.parse(token.expiresAt) <= useNow(60_000);
  return (
    <li>
      <div className="token-line">
        <b>{label}</b>
        {!isOwn && <span>{userText(token.account)}</span>}
        <span className="muted">
          {text(token.scope)}
          <RightTags of={token} />
        </span>
        <span className={isExpired ? 'warn-text' : 'muted'}>
          {text('expires')} {formatDate(token.expiresAt)}
          {isExpired && ` (${text('expired')})`}
        </span>
        <span className="muted">
          {text('lastUsed')}: {token.lastUsedAt === null ? text('never') : formatMinute(token.lastUsedAt)}
        </span>
        <Button size="small" aria-label={text('revokeOne', { label })} onClick={() => setAsking(true)}>
          {text('revoke')}
        </Button>
      </div>
      {isAsking && (
        <Sure
          question={text('revokeSure', { label })}
          action={text('revoke')}
          isPending={revoke.isPending}
          onYes={() => revoke.mutate({ id: token.id })}
          onNo={() => setAsking(false)}
        />
      )}
      {revoke.error !== null && <InlineError error={revoke.error} />}
    </li>
  );
}
