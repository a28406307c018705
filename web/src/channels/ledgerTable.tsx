import { Link } from 'react-router';
import type { LedgerComparison } from '../shared/api/types.ts';
import { displayNames } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { channelTexts } from './texts.ts';

type Peer = LedgerComparison['peers'][number];

/** The channel's peers, each with its height and whether its ledger agrees with the others. */
export function LedgerTable({ ledgers }: { readonly ledgers: LedgerComparison }) {
  const text = channelTexts.useText();
  const { channel, peers } = ledgers;
  const names = displayNames(peers.map(({ id }) => id));
  if (peers.length === 0) {
    return <p className="muted pad">{text('noPeers')}</p>;
  }
  return (
    <div className="table-scroll">
      <table className="plain-table">
        <TableHead columns={['peer', 'lastBlock', 'progress', 'ledger']} text={text} />
        <tbody>
          {peers.map((peer) => (
            <tr key={peer.id} data-peer={peer.id}>
              <td>
                <NodeLink id={peer.id}>{names.get(peer.id)}</NodeLink>
              </td>
              <td>
                {peer.lastBlock === null ? (
                  <span className="muted">{text('unknown')}</span>
                ) : (
                  <Link to={blockPath(channel, peer.lastBlock)}>{peer.lastBlock}</Link>
                )}
              </td>
              <td>
                <Progress peer={peer} />
              </td>
              <td>
                <Ledger peer={peer} ledgers={ledgers} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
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
