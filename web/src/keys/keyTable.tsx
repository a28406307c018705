import { Link } from 'react-router';
import type { MAX_LISTED_VERSIONS } from '../../../trace/keys/keyHistory.ts';
import type { KeyList } from '../shared/api/types.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { blockPath } from '../shared/model/paths.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { PlainTable } from '../shared/parts/tables.tsx';
import { PrivateKeyState } from './privateKeyState.tsx';
import { keyTexts } from './texts.ts';

/** The API's count stops here. */
const MAX_VERSIONS = 1000 satisfies typeof MAX_LISTED_VERSIONS;
const COLUMNS = ['key', 'chaincode', 'channel', 'versions', 'lastChange'] as const;

interface Props {
  readonly keys: KeyList['items'];
  /** Adds the state of each private key. That takes a request for each row, so it suits only short lists. */
  readonly withStates?: boolean;
}

/** A list of keys. It has a column of endorsement policies if they were asked for. */
export function KeyTable({ keys, withStates = false }: Props) {
  const text = keyTexts.useText();
  const hasPolicies = keys.some(({ policy }) => policy !== undefined);
  const columns = [
    ...COLUMNS,
    ...(withStates ? ['privateState' as const] : []),
    ...(hasPolicies ? ['policy' as const] : []),
  ];
  return (
    <PlainTable className="plain-table key-list" columns={columns} text={text}>
      {keys.map(({ channel, namespace, collection, key, versions, lastBlock, lastAt, policy }) => (
        <tr key={JSON.stringify([channel, namespace, collection, key])}>
          <td>
            <KeyLink channel={channel} namespace={namespace} collection={collection} name={key} />
          </td>
          <td>
            {userText(namespace)}
            {collection !== undefined && text('inCollection', { collection: userText(collection) })}
          </td>
          <td>{userText(channel)}</td>
          <td>
            {versions === 0 ? text('unvalidated') : `${versions >= MAX_VERSIONS ? '≥ ' : ''}${formatCount(versions)}`}
          </td>
          <td>
            {lastAt !== null && `${formatDateTime(lastAt).slice(0, 19)} · `}
            {lastBlock !== null && (
              <Link to={blockPath(channel, lastBlock)} className="node-link">
                {text('blockNumber', { block: lastBlock })}
              </Link>
            )}
          </td>
          {withStates && (
            <td>
              <PrivateKeyState name={{ channel, namespace, collection, key }} />
            </td>
          )}
          {policy !== undefined && (
            <td className="key-policy" title={serverText(policy.message, policy.translations).text}>
              {userText(policy.expression ?? '')}{' '}
              <span className="muted">
                {text(`policyOf_${policy.source}`)}
                {!policy.isCertain && policy.source !== 'unknown' && text('policyUncertain')}
              </span>
            </td>
          )}
        </tr>
      ))}
    </PlainTable>
  );
}
