import { Button, Skeleton } from 'antd';
import { useMemo, useState } from 'react';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { BlockDetails } from '../shared/api/types.ts';
import { calledText, hiddenTexts, isHidden } from '../shared/model/hidden.ts';
import { commonName, displayNames, mspOf, shortTxId } from '../shared/model/names.ts';
import { userText } from '../shared/model/userText.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { useBlockTransactions } from './blockQueries.ts';
import { fetchCommand } from './model/fetchCommand.ts';
import { type TxRow, txRows } from './model/txRows.ts';
import { blockTexts } from './texts.ts';

/** Rows that are shown at first, because a block may hold thousands. */
const AT_FIRST = 100;

/** The block's transactions, in the order in which they took effect. */
export function TransactionTable({ block }: { readonly block: BlockDetails }) {
  const text = blockTexts.useText();
  const summaries = useBlockTransactions(block.channel, block.number);
  const [all, setAll] = useState(false);
  const rows = useMemo(() => txRows(block, summaries.data ?? []), [block, summaries.data]);
  const names = useMemo(() => displayNames(rows.flatMap(({ summary }) => summary?.creator ?? [])), [rows]);
  if (rows.length === 0 && summaries.isPending) {
    return <Skeleton active className="pad" title={false} paragraph={{ rows: 3 }} />;
  }
  return (
    <>
      {block.hidden !== undefined && <p className="muted pad">{hiddenTexts.text('transactions')}</p>}
      {block.txs.length === 0 && block.hidden === undefined && <NotListed block={block} known={rows.length} />}
      {summaries.isError && <InlineError error={summaries.error} onRetry={() => void summaries.refetch()} />}
      {rows.length > 0 && (
        <div className="table-scroll">
          <table className="plain-table transactions">
            <thead>
              <tr>
                <th className="number">{text('position')}</th>
                <th>{text('transaction')}</th>
                <th>{text('outcome')}</th>
                <th>{text('function')}</th>
                <th>{text('creator')}</th>
              </tr>
            </thead>
            <tbody>
              {(all ? rows : rows.slice(0, AT_FIRST)).map((row) => (
                <tr key={row.position ?? row.id}>
                  <td className="number muted">{row.position}</td>
                  <td>
                    <Link className="mono" to={tracePath(block.channel, row.id)} title={row.id}>
                      {shortTxId(row.id)}
                    </Link>
                  </td>
                  <td>
                    <OutcomeTag of={row.outcome} />
                  </td>
                  <td>
                    <Called row={row} />
                  </td>
                  <td title={row.summary?.creator ?? undefined}>
                    {row.summary === null || row.summary.creator === null ? (
                      <span className="muted">{summaries.isPending ? '…' : creatorWord(row)}</span>
                    ) : row.summary.type === 'CONFIG' ? (
                      names.get(row.summary.creator)
                    ) : (
                      <IdentityLink id={row.summary.creator}>{names.get(row.summary.creator)}</IdentityLink>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {!all && rows.length > AT_FIRST && (
        <p className="pad">
          <Button onClick={() => setAll(true)}>{text('showAll', { count: rows.length })}</Button>
        </p>
      )}
    </>
  );
}

/** Says that the block's transaction list was not collected, so some transactions may be missing from the table. */
function NotListed({ block, known }: { readonly block: BlockDetails; readonly known: number }) {
  const text = blockTexts.useText();
  const { channel, number, txCount } = block;
  return (
    <div className="not-listed">
      <p>
        {[
          text('notListed'),
          ...(known === 0 || txCount === null ? [] : [text('knownOf', { known, count: txCount })]),
          text('copyShows'),
        ].join(text('betweenSentences'))}
      </p>
      <pre>
        <code>{fetchCommand(channel, number)}</code>
      </pre>
    </div>
  );
}

function Called({ row: { type, summary } }: { readonly row: TxRow }) {
  const text = blockTexts.useText();
  if (type === 'CONFIG') {
    return text('configuration');
  }
  if (summary === null || summary.chaincode === null) {
    return <span className="muted">{type ?? text('unknown')}</span>;
  }
  if (isHidden(summary, 'function')) {
    return calledText({ ...summary, chaincode: summary.chaincode });
  }
  return (
    <>
      {userText(summary.chaincode)}
      {summary.function !== null && (
        <>
          {'.'}
          <b>{userText(summary.function)}</b>
        </>
      )}
    </>
  );
}

/** The label for a creator without a name, such as an anonymous creator. */
function creatorWord({ summary }: TxRow): string {
  const isKnown = summary !== null && isHidden(summary, 'creator');
  const organization = mspOf(summary?.participants.find((id) => commonName(id) === 'client' && id !== 'client') ?? '');
  return isKnown ? hiddenTexts.text('hidden') : organization ? userText(organization) : blockTexts.text('unknown');
}
