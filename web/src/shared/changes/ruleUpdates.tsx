import { Tag } from 'antd';
import { Link } from 'react-router';
import { tracePath } from '../api/client.ts';
import { isWeakening, type RuleUpdate } from '../api/ruleChanges.ts';
import type { ChangeList } from '../api/types.ts';
import { hiddenTexts } from '../model/hidden.ts';
import { commonName, mspOf } from '../model/names.ts';
import { blockPath } from '../model/paths.ts';
import { serverText } from '../model/serverText.ts';
import { formatDateTime } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { useLimits } from '../session/useSession.ts';
import { changesTexts } from './texts.ts';
import './changes.css';

/** How often the rules changed, and what the list cannot show. */
export function ChangesSummary({ list, hasRange }: { readonly list: ChangeList; readonly hasRange: boolean }) {
  const text = changesTexts.useText();
  const { items, total, channelsWithoutBlocks: unknown } = list;
  const weakened = items.filter(isWeakening).length;
  return (
    <>
      <p className="changes-summary">
        {total === 0 ? text(hasRange ? 'noneInRange' : 'none') : text('count', { count: total })}{' '}
        {weakened > 0 && <b className="bad-text">{text('weakenings', { count: weakened })}</b>}
      </p>
      <p className="muted">
        {items.length < total && `${text('onlyNewest', { count: items.length })} `}
        {unknown.length > 0 && `${text('withoutBlocks', { channels: unknown.map(userText).join(', ') })} `}
        {text('scope')}
      </p>
    </>
  );
}

export function RuleUpdates({ updates }: { readonly updates: readonly RuleUpdate[] }) {
  const text = changesTexts.useText();
  return (
    <ol className="rule-updates">
      {updates.map((update) => {
        const { channel, block, at, chaincode, txId, changes } = update;
        return (
          <li key={`${channel} ${block} ${chaincode}`} data-weakened={isWeakening(update)}>
            <div className="rule-update-place">
              <b>{formatDateTime(at).slice(0, 19)}</b>
              <Link to={blockPath(channel, block)}>{text('block', { block, channel: userText(channel) })}</Link>
              {txId !== null && <Link to={tracePath(channel, txId)}>{text('transaction')}</Link>}
            </div>
            <div>
              {changes.map((change) => (
                <Change key={change.message} change={change} />
              ))}
              {block > 0 && <Signers update={update} />}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

export function Change({ change }: { readonly change: RuleUpdate['changes'][number] }) {
  const text = changesTexts.useText();
  const { kind, message, translations, undoes, before, after } = change;
  return (
    <div className={kind === 'unknown' ? 'muted' : undefined}>
      {undoes !== undefined && <b>{text('undoes', { block: undoes })}</b>}
      {isWeakening({ changes: [change] }) && <Tag className="weakened-tag">{`⚠ ${text('weakened')}`}</Tag>}
      {serverText(message, translations).text}
      {before !== undefined && <Value label={text('before')} value={before} />}
      {after !== undefined && (
        <Value label={text(kind === 'chaincode' || kind === 'unknown' ? 'endorsementPolicy' : 'after')} value={after} />
      )}
    </div>
  );
}

const Value = ({ label, value }: { readonly label: string; readonly value: string }) => (
  <div className="rule-update-value">
    <span className="muted">{label}</span> <code>{userText(value) || '–'}</code>
  </div>
);

function Signers({ update: { chaincode, author, signers, approvedBy } }: { readonly update: RuleUpdate }) {
  const text = changesTexts.useText();
  const isLimited = useLimits() !== null;
  // The server shows members of other organisations as `MSP/client`.
  const nameOf = (id: string): string =>
    isLimited && commonName(id) === 'client'
      ? `${userText(mspOf(id) ?? id)} (${hiddenTexts.text('hidden')})`
      : userText(id);
  const rows = [
    ['requestedBy', author === null ? text(isLimited ? 'hiddenOrUnknown' : 'notStored') : nameOf(author)],
    ['approvedBy', approvedBy.map(userText).join(', ')],
    [chaincode === null ? 'signedBy' : 'endorsedBy', signers.map(nameOf).join(', ')],
  ] as const;
  return (
    <p className="rule-update-signers">
      {rows
        .filter(([, names]) => names !== '')
        .map(([label, names]) => (
          <span key={label}>
            <span className="muted">{text(label)}</span> {names}{' '}
          </span>
        ))}
    </p>
  );
}
