import { useMemo } from 'react';
import type { BlockDetails } from '../shared/api/types.ts';
import { formatDuration } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { PlainTable } from '../shared/parts/tables.tsx';
import { commitHashes, type Delivery, hasOneFirst, type PeerRow, peerRows } from './model/peerRows.ts';
import { Moment } from './moment.tsx';
import { blockTexts } from './texts.ts';

/** Lists each peer of the channel with the source of its block and the time of its commit. */
export function PeerTable({ block }: { readonly block: BlockDetails }) {
  const text = blockTexts.useText();
  const rows = useMemo(() => peerRows(block), [block]);
  const written = block.ordering.filter(({ stage }) => stage === 'written');
  const day = Date.parse(block.firstSeenAt ?? '') || 0;
  const isDivided = commitHashes(block.commits).length > 1;
  const isAloneFirst = hasOneFirst(block.commits);
  return (
    <>
      {written.length > 0 && (
        <p className="ordering">
          {text('written')}{' '}
          {written.map(({ orderer, at }, n) => (
            <span key={orderer}>
              {n > 0 && ', '}
              <NodeLink id={orderer} /> <Moment at={at} day={day} />
            </span>
          ))}
        </p>
      )}
      {rows.length === 0 ? (
        <p className="muted pad">{text('noPeers')}</p>
      ) : (
        <PlainTable
          className="plain-table peers"
          columns={['peer', 'receivedFrom', 'received', 'committed', 'afterFirst', 'commitHash']}
          text={text}
        >
          {rows.map((row) => (
            <tr key={row.peer} data-peer={row.peer}>
              <td>
                <NodeLink id={row.peer} />
              </td>
              <td>
                <Sources row={row} />
              </td>
              <td>
                <Arrival sources={row.sources} day={day} />
              </td>
              <Committed
                row={row}
                day={day}
                isDivided={isDivided}
                isSettling={block.settlesAt !== null}
                isAloneFirst={isAloneFirst}
              />
            </tr>
          ))}
        </PlainTable>
      )}
    </>
  );
}

function Sources({ row: { sources, copies } }: { readonly row: PeerRow }) {
  const text = blockTexts.useText();
  return (
    <>
      {sources.length === 0 && <span className="muted">{text('sourceUnknown')}</span>}
      {sources.map(({ from, method, source }, n) => (
        <span key={from}>
          {n > 0 && ' / '}
          <NodeLink id={from} />{' '}
          <small className="muted">
            {text(method ?? 'gossip')}
            {source === 'derived' && ` (${text('derived')})`}
          </small>
        </span>
      ))}
      {copies > 0 && <small className="muted">{` + ${text('moreCopies', { count: copies })}`}</small>}
    </>
  );
}

function Arrival({ sources, day }: { readonly sources: readonly Delivery[]; readonly day: number }) {
  const text = blockTexts.useText();
  const at = sources.length === 1 ? (sources[0]?.receivedAt ?? null) : null;
  return at === null ? <span className="muted">{text('unknown')}</span> : <Moment at={at} day={day} />;
}

interface CommittedProps {
  readonly row: PeerRow;
  readonly day: number;
  readonly isDivided: boolean;
  /** Whether exactly one peer committed the block first. */
  readonly isAloneFirst: boolean;
  /** Whether the peer may still commit the block at any moment. */
  readonly isSettling: boolean;
}

function Committed({ row: { commit, standing }, day, isDivided, isSettling, isAloneFirst }: CommittedProps) {
  const text = blockTexts.useText();
  if (commit === null) {
    return (
      <td colSpan={3}>
        {standing === 'missing' && isSettling ? (
          <span className="muted">{text('notYetCommitted')}</span>
        ) : standing === 'missing' ? (
          <b className="bad-text">⚠ {text('missing')}</b>
        ) : (
          <span className="muted">{text('notObserved')}</span>
        )}
      </td>
    );
  }
  const { correctedAt, delayUs, catchUp, commitHash } = commit;
  return (
    <>
      <td>
        <Moment at={correctedAt} day={day} />
      </td>
      <td>
        {delayUs === null ? (
          <span className="muted">{text('unknown')}</span>
        ) : delayUs === 0 ? (
          text(isAloneFirst ? 'first' : 'sameTime')
        ) : (
          `+${formatDuration(delayUs)}`
        )}
        {catchUp && <small className="muted"> {text('catchingUp')}</small>}
      </td>
      <td>
        {commitHash === null ? (
          <span className="muted">{text('unknown')}</span>
        ) : (
          <span className={isDivided ? 'mono bad-text' : 'mono'} title={commitHash}>
            {isDivided && '≠ '}
            {commitHash.slice(0, 8)}…
          </span>
        )}
      </td>
    </>
  );
}
