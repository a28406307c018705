import { Skeleton } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { HASH_TEXTS, hashUsesText } from '#ledger/tables/hashText.ts';
import { renderIn } from '#trace/texts/render.ts';
import { tracePath } from '../shared/api/client.ts';
import { useApi } from '../shared/api/useApi.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { shortTxId } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import '../shared/parts/plainTable.css';
import { ErrorNotice } from '../shared/parts/states.tsx';
import { useSession } from '../shared/session/useSession.ts';
import { searchTexts } from './texts.ts';

const COLUMNS = [
  'hashStarted',
  'hashTransaction',
  'hashBlock',
  'hashCode',
  'hashCall',
  'hashCreator',
  'hashPlaces',
] as const;

/** Nothing is requested without the right, because each refusal would be an entry in the audit trail. */
export function useHashUses(hash: string | null) {
  const isAllowed = useSession().data?.contents;
  const [thorough, setThorough] = useState<string | null>(null);
  const input = { hash: hash ?? '', all: thorough === hash || null };
  const query = useApi(['hashUses', input], 'findHashUses', input, { enabled: hash !== null && isAllowed === true });
  return { query, isAllowed, searchAll: () => setThorough(hash) };
}

/** The transactions whose contents have a pasted hash, or what was not searched. */
export function HashUses({ lookup }: { readonly lookup: ReturnType<typeof useHashUses> }) {
  const words = searchTexts.useText();
  const { language } = useWording();
  const { query, isAllowed, searchAll } = lookup;
  const { data: uses } = query;
  if (isAllowed === false) {
    return <p className="panel pad">{renderIn(language, HASH_TEXTS.noRight())}</p>;
  }
  if (uses === undefined) {
    return query.error ? (
      <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />
    ) : (
      <Skeleton active className="panel pad" />
    );
  }
  return (
    <Panel title={words('hashTitle')} className="hash-uses">
      <div className="pad">
        <output>{hashUsesText(uses)[language]}</output>{' '}
        {uses.checkedOnly !== undefined && <LinkButton onClick={searchAll}>{words('hashSearchAll')}</LinkButton>}
        <Omissions items={uses.omissions} />
      </div>
      {uses.items.length > 0 && (
        <div className="table-scroll">
          <table className="plain-table">
            <thead>
              <tr>
                {COLUMNS.map((name) => (
                  <th key={name} scope="col">
                    {words(name)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {uses.items.map(({ channel, txId, block, startedAt, code, creator, places, ...call }) => (
                <tr key={`${channel} ${txId}`}>
                  <td>{formatDateTime(startedAt)}</td>
                  <td>
                    <Link to={tracePath(channel, txId)}>{shortTxId(txId)}</Link>
                  </td>
                  <td>
                    {block !== null && (
                      <Link to={blockPath(channel, block.number)}>{userText(`${channel} ${block.number}`)}</Link>
                    )}
                  </td>
                  <td>{code ?? words('hashUnknownCode')}</td>
                  <td>{userText([call.chaincode, call.function].filter(Boolean).join('.'))}</td>
                  <td>{creator !== null && <IdentityLink id={creator} />}</td>
                  <td>
                    <bdi>{userText(places.join(', '))}</bdi>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </Panel>
  );
}
