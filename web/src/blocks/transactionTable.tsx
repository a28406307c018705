import { Button, Skeleton } from 'antd';
import { useMemo, useState } from 'react';
import type { BlockDetails } from '../shared/api/types.ts';
import { hiddenTexts } from '../shared/model/hidden.ts';
import { displayNames } from '../shared/model/names.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { DataTable } from '../shared/parts/tables.tsx';
import { Called, Creator, TraceLink } from '../shared/parts/transactionCells.tsx';
import { useBlockTransactions } from './blockQueries.ts';
import { fetchCommand } from './model/fetchCommand.ts';
import { txRows } from './model/txRows.ts';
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
      <QueryError query={summaries} />
      {rows.length > 0 && (
        <DataTable
          className="transactions"
          rows={all ? rows : rows.slice(0, AT_FIRST)}
          keyOf={(row) => row.position ?? row.id}
          columns={[
            { title: text('position'), isNumber: true, render: ({ position }) => position ?? '' },
            { title: text('transaction'), render: ({ id }) => <TraceLink of={{ channel: block.channel, txId: id }} /> },
            { title: text('outcome'), render: ({ outcome }) => <OutcomeTag of={outcome} /> },
            {
              title: text('function'),
              render: ({ type, summary }) =>
                type === 'CONFIG' ? text('configuration') : summary ? <Called row={summary} /> : type,
            },
            {
              title: text('creator'),
              render: ({ summary }) => (summaries.isPending ? '…' : summary && <Creator row={summary} names={names} />),
            },
          ]}
        />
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
