import { Fragment } from 'react';
import { Link, useSearchParams } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import { useConfigUpdates } from '../shared/api/channels.ts';
import type { ConfigUpdateList } from '../shared/api/types.ts';
import { revokedWhat } from '../shared/certificates/revokedWords.ts';
import { hiddenTexts } from '../shared/model/hidden.ts';
import { commonName, displayNames, mspOf } from '../shared/model/names.ts';
import { blockPath, channelPath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { useLimits } from '../shared/session/useSession.ts';
import { channelTexts } from './texts.ts';

type Update = ConfigUpdateList['items'][number];

/** The updates of the channel's configuration, newest first, 20 a page. The page's position is in the URL (`?before=67`). */
export function ConfigHistory({ channel }: { readonly channel: string }) {
  const text = channelTexts.useText();
  const [params] = useSearchParams();
  const asked = params.get('before') ?? '';
  const before = /^\d{1,15}$/.test(asked) ? Number(asked) : null;
  const updates = useConfigUpdates(channel, before);
  if (updates.data === undefined) {
    return <PendingPart query={updates} className="pad" paragraph={{ rows: 3 }} />;
  }
  const { items, next } = updates.data;
  if (items.length === 0) {
    return <p className="muted pad">{text('noHistory')}</p>;
  }
  return (
    <>
      <ol className="config-history">
        {items.map((update, n) => {
          const lost = (items[n - 1]?.sequence ?? update.sequence + 1) - update.sequence - 1;
          return (
            <Fragment key={update.block}>
              {lost > 0 && <li className="muted">{`⚠ ${text('historyGap', { count: lost })}`}</li>}
              <li>
                <UpdateView channel={channel} update={update} />
              </li>
            </Fragment>
          );
        })}
      </ol>
      {(next !== null || before !== null) && (
        <nav className="pages" aria-label={text('history')}>
          {before !== null && <Link to={channelPath(channel)}>{text('newest')}</Link>}
          {next !== null && <Link to={`${channelPath(channel)}?before=${next}`}>{`${text('older')} →`}</Link>}
        </nav>
      )}
    </>
  );
}

function UpdateView({ channel, update }: { readonly channel: string; readonly update: Update }) {
  const text = channelTexts.useText();
  const { block, at, txId, author, signers, changes, truncated, sequence, revoked } = update;
  const isLimited = useLimits() !== null;
  const names = displayNames([...signers, ...(author === null ? [] : [author])]);
  // The server shows members of other organisations as `MSP/client`.
  const nameOf = (id: string): string | undefined =>
    isLimited && commonName(id) === 'client'
      ? `${userText(mspOf(id) ?? id)} (${hiddenTexts.text('hidden')})`
      : names.get(id);
  return (
    <>
      <div className="header-line">
        <b>{formatDateTime(at)}</b>
        <Link to={blockPath(channel, block)}>{text('block', { number: block })}</Link>
        {txId !== null && <Link to={tracePath(channel, txId)}>{text('transaction')}</Link>}
        {author !== null && (
          <span title={author}>
            <span className="muted">{text('requestedBy')}</span> {nameOf(author)}
          </span>
        )}
        {signers.length > 0 && (
          <span title={signers.join('\n')}>
            <span className="muted">{text('signedBy')}</span> {signers.map(nameOf).join(', ')}
          </span>
        )}
      </div>
      {changes === null ? (
        <p>{sequence === 0 ? text('firstConfig') : <span className="muted">{text('changesUnknown')}</span>}</p>
      ) : (
        <ul className="config-changes">
          {changes.map(({ path, kind, change, before, after }) => (
            <li key={`${kind} ${path} ${change}`} className={change}>
              <code>{userText(path)}</code> <b>{text(change)}</b>
              {(before ?? after) !== undefined && (
                <span className="difference">
                  {before !== undefined && <del>{userText(before)}</del>}
                  {before !== undefined && after !== undefined && ' → '}
                  {after !== undefined && <ins>{userText(after)}</ins>}
                </span>
              )}
            </li>
          ))}
          {truncated && <li className="muted">{`… ${text('andMore')}`}</li>}
        </ul>
      )}
      {revoked.length > 0 && (
        <ul className="config-changes">
          {revoked.map((one) => (
            <li key={`${one.msp} ${one.serial}`} className="removed">
              {revokedWhat(one)}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
