import { Link } from 'react-router';
import { expiredVersions } from '../../../trace/keys/expiredVersions.ts';
import { policyChangeText } from '../../../trace/keys/policyChangeText.ts';
import { withGaps } from '../../../trace/keys/withGaps.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { ValueChange } from '../shared/contents/valueChange.tsx';
import { displayNames } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { TransactionLink, TransactionOutcome } from '../shared/parts/keyTransaction.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { PlainTable } from '../shared/parts/tables.tsx';
import { withCode } from '../shared/parts/withCode.tsx';
import { membersText } from './keyRules.tsx';
import { deedOf, type Entry, type Gap } from './model/history.ts';
import { inWords } from './model/inWords.ts';
import { keyTexts } from './texts.ts';

interface Props {
  readonly history: KeyHistory;
  /** For printing: shows whole IDs and all fields. */
  readonly isPrinted?: boolean;
}

const COLUMNS = ['block', 'submittedBy', 'transaction', 'change', 'outcome', 'endorsedBy'] as const;

/** The versions of a key, the attempts that failed, and the gaps between them. */
export function HistoryTable({ history, isPrinted = false }: Props) {
  const text = keyTexts.useText();
  const { channel, items, gaps } = history;
  const expired = expiredVersions(history);
  const names = displayNames(items.flatMap(({ creator, lostTo }) => [creator ?? [], lostTo?.creator ?? []].flat()));
  return (
    <PlainTable className={isPrinted ? 'key-history' : 'plain-table key-history'} columns={COLUMNS} text={text}>
      {withGaps({ items, gaps }).map((row) =>
        'kind' in row ? (
          <GapRow key={JSON.stringify(row)} gap={row} isPrinted={isPrinted} />
        ) : (
          <EntryRow
            key={`${row.block} ${row.index}`}
            channel={channel}
            entry={row}
            names={names}
            hasExpired={expired.has(row)}
            isPrinted={isPrinted}
          />
        ),
      )}
    </PlainTable>
  );
}

export function GapMessage({ gap }: { readonly gap: Gap }) {
  const { text: message, lang } = serverText(gap.message, gap.translations);
  return <span lang={lang}>{withCode(message)}</span>;
}

/** On the key's page, a row only marks the place of a gap, because the line of doubts explains it. */
function GapRow({ gap, isPrinted }: { readonly gap: Gap; readonly isPrinted: boolean }) {
  const text = keyTexts.useText();
  return (
    <tr className="key-gap">
      {isPrinted ? (
        <td colSpan={COLUMNS.length}>
          <b>{text('gap')}</b> <GapMessage gap={gap} />
        </td>
      ) : (
        <td colSpan={COLUMNS.length} className="muted" title={serverText(gap.message, gap.translations).text}>
          {text('gapMark')}
        </td>
      )}
    </tr>
  );
}

interface RowProps {
  readonly channel: string;
  readonly entry: Entry;
  readonly names: ReadonlyMap<string, string>;
  readonly hasExpired: boolean;
  readonly isPrinted: boolean;
}

function EntryRow({ channel, entry, names, hasExpired, isPrinted }: RowProps) {
  const text = keyTexts.useText();
  const {
    txId,
    block,
    time,
    creator,
    endorsers,
    outcome,
    value,
    valueBefore,
    lostTo,
    members,
    expiryBlock = 0,
  } = entry;
  const deed = deedOf(entry);
  const policy = deed === 'ignoredPolicy' ? null : policyChangeText(entry, members !== undefined);
  const clientOf = (id: string | null) => names.get(id ?? '') ?? text('unknownClient');
  return (
    <tr className={`key-${outcome}`}>
      <td className="key-when">
        <Link to={blockPath(channel, block)}>{text('blockNumber', { block })}</Link>
        <br />
        {formatDateTime(time).slice(0, 19)}
      </td>
      <td>{creator === null ? clientOf(null) : <IdentityLink id={creator}>{clientOf(creator)}</IdentityLink>}</td>
      <td>
        <TransactionLink channel={channel} of={entry} />
        {isPrinted && <code className="key-tx-id">{txId}</code>}
      </td>
      <td className="key-change">
        {(!value || deed !== 'applied_write') && <span className="key-deed">{text(deed)} </span>}
        {value && <ValueChange before={valueBefore} after={value} compact={!isPrinted} />}
        {policy !== null && <p className="key-policy">{inWords(policy)}</p>}
        {hasExpired && <p>{text('expiredWith', { block: expiryBlock })}</p>}
        {members !== undefined && <p className="muted">{text('membersThen', { members: membersText(members) })}</p>}
      </td>
      <td>
        <TransactionOutcome of={entry} />
        {lostTo !== undefined && (
          <p>
            {keyTexts.rich(
              'lostTo',
              { winner: <TransactionLink channel={channel} of={lostTo} /> },
              { client: clientOf(lostTo.creator), block: lostTo.block },
            )}
          </p>
        )}
      </td>
      <td>
        {endorsers.map((id, n) => (
          <span key={id}>
            {n > 0 && ', '}
            <NodeLink id={id} />
          </span>
        ))}
      </td>
    </tr>
  );
}
