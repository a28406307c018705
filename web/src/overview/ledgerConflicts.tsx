import { Link } from 'react-router';
import type { LedgerComparison } from '../shared/api/types.ts';
import { formatSecond } from '../shared/incidents/incidentWords.ts';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { blockPath, channelPath } from '../shared/model/paths.ts';
import { overviewTexts } from './texts.ts';

/** Which peer has which hash, for the channels whose ledgers differ. Renders nothing if there are none. */
export function LedgerConflicts({ items, now }: { readonly items: readonly LedgerComparison[]; readonly now: number }) {
  const text = overviewTexts.useText();
  if (items.every(({ conflict }) => conflict === null)) {
    return null;
  }
  return (
    <section className="panel overview-panel" aria-label={text('ledgersDifferent')}>
      <header>
        <h2>{text('ledgersDifferent')}</h2>
        <Link to="/runbooks/FtlLedgersDiverge">{text('whatToDo')}</Link>
      </header>
      <ul>
        {items.map((one) => (
          <Conflict key={one.channel} ledger={one} now={now} />
        ))}
      </ul>
    </section>
  );
}

function Conflict({ ledger, now }: { readonly ledger: LedgerComparison; readonly now: number }) {
  const text = overviewTexts.useText();
  const { channel, conflict, upTo, peers } = ledger;
  const nameOf = useNodeName();
  if (conflict === null) {
    return null;
  }
  return (
    <li data-channel={channel}>
      <Link to={channelPath(channel)}>{channel}</Link>{' '}
      <Link to={blockPath(channel, conflict.block)}>
        {text(conflict.sides.length === 0 ? 'channelCodes' : 'channelDifferent', {
          block: conflict.block,
          time: conflict.at === null ? text('unknown') : formatSecond(conflict.at, now),
        })}
      </Link>
      <ul className="ledger-sides">
        {conflict.sides.map(({ kind, hash, nodes }) => (
          <li key={kind + hash}>
            {text(kind === 'block' ? 'blockHashOf' : 'commitHashOf', {
              hash: hash.slice(0, 8),
              nodes: nodes.length === 0 ? text('collectedBlock') : nodes.map(nameOf).join(', '),
            })}
          </li>
        ))}
        {conflict.severalNetworks && <li>{text('severalNetworks')}</li>}
      </ul>
      {upTo !== null && upTo.number > conflict.block && peers.every((peer) => peer.ledger === 'same') && text('later')}
    </li>
  );
}
