import { Link } from 'react-router';
import type { LedgerComparison } from '../shared/api/types.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { DataTable } from '../shared/parts/tables.tsx';
import { channelTexts } from './texts.ts';

type Peer = LedgerComparison['peers'][number];

/** The channel's peers, each with its height and whether its ledger agrees with the others. */
export function LedgerTable({ ledgers }: { readonly ledgers: LedgerComparison }) {
  const text = channelTexts.useText();
  const { channel, peers } = ledgers;
  if (peers.length === 0) {
    return <p className="muted pad">{text('noPeers')}</p>;
  }
  return (
    <DataTable
      rows={peers}
      keyOf={({ id }) => id}
      columns={[
        { title: text('peer'), render: ({ id }) => <NodeLink id={id} /> },
        {
          title: text('lastBlock'),
          render: ({ lastBlock }) =>
            lastBlock === null ? null : <Link to={blockPath(channel, lastBlock)}>{lastBlock}</Link>,
        },
        { title: text('progress'), render: (peer) => <Progress peer={peer} /> },
        { title: text('ledger'), render: (peer) => <Ledger peer={peer} ledgers={ledgers} /> },
      ]}
    />
  );
}

/** If the ledgers differ, nothing shows which one is right, so each peer's own hash is shown. */
function Ledger({ peer: { id, ledger }, ledgers }: { readonly peer: Peer; readonly ledgers: LedgerComparison }) {
  const text = channelTexts.useText();
  const { state, conflict } = ledgers;
  if (state === 'different') {
    const side = conflict?.sides.find(({ nodes }) => nodes.includes(id));
    return side === undefined ? (
      <span className="muted">{text('unknown')}</span>
    ) : (
      <span className="bad-text" title={side.hash}>
        {`≠ ${text('hashAt', { hash: `${side.hash.slice(0, 8)}…`, block: conflict?.block ?? '' })}`}
      </span>
    );
  }
  return ledger === 'same' ? (
    <span className="good-text">{`✔ ${text('same')}`}</span>
  ) : (
    <span className="muted">{text('unknown')}</span>
  );
}

function Progress({ peer: { progress, blocksBehind, lacksSince } }: { readonly peer: Peer }) {
  const text = channelTexts.useText();
  if (progress === 'behind') {
    return (
      <b className="bad-text">
        {`⚠ ${text('behindBy', { count: blocksBehind })}`}
        {lacksSince !== null && ` ${text('lacksSince', { time: formatDateTime(lacksSince) })}`}
      </b>
    );
  }
  return progress === 'current' ? text('current') : <span className="muted">{text('progressUnknown')}</span>;
}
