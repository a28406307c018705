import { Link } from 'react-router';
import { tracePath } from '../api/client.ts';
import type { TraceSummary } from '../api/types.ts';
import { hiddenTexts, isHidden } from '../model/hidden.ts';
import { commonName, mspOf, shortTxId } from '../model/names.ts';
import { modelTexts } from '../model/texts.ts';
import { userText } from '../model/userText.ts';
import { IdentityLink } from './identityLink.tsx';
import { partsTexts } from './texts.ts';

interface CellProps {
  readonly row: Pick<
    TraceSummary,
    'channel' | 'type' | 'chaincode' | 'function' | 'creator' | 'participants' | 'application' | 'hidden'
  >;
}

/** A transaction's shortened ID, which links to its trace. */
export const TraceLink = ({ of: { channel, txId } }: { readonly of: Pick<TraceSummary, 'channel' | 'txId'> }) => (
  <Link to={tracePath(channel, txId)} className="mono" title={txId}>
    {shortTxId(txId)}
  </Link>
);

const Reported = ({ name }: { readonly name: string }) => (
  <i>{modelTexts.text('asReported', { name: userText(name) })}</i>
);

export function Called({ row }: CellProps) {
  if (row.function === null && row.application?.function != null) {
    return <Reported name={`${row.application.chaincode ?? ''}.${row.application.function}`} />;
  }
  if (row.chaincode === null) {
    return <span className="muted">{row.type ?? modelTexts.text('unknown')}</span>;
  }
  if (isHidden(row, 'function')) {
    return (
      <span title={hiddenTexts.text('why')}>
        {userText(row.chaincode)} <span className="muted">{hiddenTexts.text('hidden')}</span>
      </span>
    );
  }
  return (
    <span title={userText(`${row.channel}: ${row.chaincode}.${row.function ?? partsTexts.text('functionUnknown')}`)}>
      {userText(row.chaincode)}
      {row.function !== null && <b>{`.${userText(row.function)}`}</b>}
    </span>
  );
}

export function Creator({ row, names }: CellProps & { readonly names: ReadonlyMap<string, string> }) {
  const { creator, participants } = row;
  if (creator !== null) {
    const name = names.get(creator) ?? commonName(creator);
    return row.type === 'CONFIG' ? (
      <span title={creator}>{name}</span>
    ) : (
      <IdentityLink id={creator}>{name}</IdentityLink>
    );
  }
  if (row.application?.creator != null) {
    return <Reported name={commonName(row.application.creator)} />;
  }
  // Fall back to the organisation, because without the block, a log may name only the creator's organisation.
  const client = participants.find((id) => commonName(id) === 'client' && id !== 'client');
  return client === undefined ? (
    <span className="muted">{isHidden(row, 'creator') ? hiddenTexts.text('hidden') : modelTexts.text('unknown')}</span>
  ) : (
    <span title={isHidden(row, 'creator') ? hiddenTexts.text('why') : partsTexts.text('onlyOrganization')}>
      {userText(mspOf(client) ?? client)}
    </span>
  );
}
