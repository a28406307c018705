import type { TableColumnType } from 'antd';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { TraceSummary } from '../shared/api/types.ts';
import { hiddenTexts, isHidden } from '../shared/model/hidden.ts';
import { commonName, mspOf, shortTxId } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDateTime, formatDuration, formatWhen } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { stageBarOf } from './model/stageBar.ts';
import { Findings, Peers } from './resultCells.tsx';
import { StageBarView } from './stageBarView.tsx';
import { searchTexts } from './texts.ts';

/** The context that the cells of all rows share. */
export interface RowContext {
  readonly now: number;
  readonly scaleUs: number;
  /** Short names by identity ID. */
  readonly names: ReadonlyMap<string, string>;
}

/** For a transaction with an incomplete ID, links to exactly that one, and not to a transaction whose complete ID starts with it. */
export const linkOf = (row: TraceSummary): string =>
  `${tracePath(row.channel, row.txId)}${row.txIdPrefix === undefined ? '' : '?exact=1'}`;

const { text } = searchTexts;

/** The widths fit a window of 1280 pixels. */
export function wideColumns({ now, scaleUs, names }: RowContext): TableColumnType<TraceSummary>[] {
  return [
    { title: text('result'), key: 'outcome', width: 214, render: (_, row) => <OutcomeTag of={row} /> },
    { title: text('when'), key: 'startedAt', width: 134, render: (_, row) => <When row={row} now={now} /> },
    { title: text('transaction'), key: 'tx', width: 120, render: (_, row) => <TxLink row={row} /> },
    { title: text('called'), key: 'chaincode', width: 156, ellipsis: true, render: (_, row) => <Called row={row} /> },
    { title: text('who'), key: 'who', width: 100, ellipsis: true, render: (_, row) => <Who row={row} names={names} /> },
    {
      title: text('block'),
      key: 'block',
      width: 76,
      align: 'right',
      render: (_, { block, channel }) =>
        block === null ? (
          <span className="muted">{text('noneShort')}</span>
        ) : (
          <Link to={blockPath(channel, block.number)}>{block.number}</Link>
        ),
    },
    {
      title: text('stages', { scale: formatDuration(scaleUs) }),
      key: 'stages',
      width: 138,
      render: (_, row) => <StageBarView bar={stageBarOf(row, scaleUs)} />,
    },
    { title: text('took'), key: 'durationUs', width: 80, align: 'right', render: (_, row) => <Took row={row} /> },
    { title: text('peers'), key: 'peers', width: 62, align: 'right', render: (_, row) => <Peers row={row} /> },
    {
      title: text('findings'),
      key: 'findings',
      ellipsis: true,
      width: 156,
      render: (_, row) => <Findings row={row} />,
    },
  ];
}

/** One column for a phone. */
export function narrowColumns({ now, names }: RowContext): TableColumnType<TraceSummary>[] {
  return [
    {
      title: text('transaction'),
      key: 'tx',
      render: (_, row) => (
        <div className="result-card">
          <span>
            <OutcomeTag of={row} /> <When row={row} now={now} />
          </span>
          <span>
            <Called row={row} /> <Who row={row} names={names} />
          </span>
          <span>
            <TxLink row={row} /> {row.findings.length > 0 && <Findings row={row} />}
          </span>
        </div>
      ),
    },
  ];
}

interface CellProps {
  readonly row: TraceSummary;
}

function TxLink({ row }: CellProps) {
  return (
    <Link className="mono" to={linkOf(row)} title={row.txId}>
      {shortTxId(row.txId)}
    </Link>
  );
}

function When({ row: { startedAt }, now }: CellProps & Pick<RowContext, 'now'>) {
  if (startedAt === null) {
    return <span className="muted">{text('unknown')}</span>;
  }
  // Next to a date there is no space for milliseconds, and next to a year none for seconds. The tooltip shows them.
  const when = formatWhen(startedAt, now)
    .replace(/^(\S+ .*)\.\d+$/, '$1')
    .replace(/^(\d{4}-.*):\d+$/, '$1');
  return (
    <time dateTime={startedAt} title={formatDateTime(startedAt)}>
      {when}
    </time>
  );
}

function Called({ row }: CellProps) {
  if (row.chaincode === null) {
    return <span className="muted">{row.type ?? text('unknown')}</span>;
  }
  if (isHidden(row, 'function')) {
    return (
      <span title={hiddenTexts.text('why')}>
        {userText(row.chaincode)} <span className="muted">{hiddenTexts.text('hidden')}</span>
      </span>
    );
  }
  return (
    <span title={userText(`${row.channel}: ${row.chaincode}.${row.function ?? text('functionUnknown')}`)}>
      {userText(row.chaincode)}
      {row.function !== null && <b>{`.${userText(row.function)}`}</b>}
    </span>
  );
}

function Who({ row, names }: CellProps & Pick<RowContext, 'names'>) {
  const { creator, participants } = row;
  if (creator !== null) {
    const name = names.get(creator) ?? commonName(creator);
    return row.type === 'CONFIG' ? (
      <span title={creator}>{name}</span>
    ) : (
      <IdentityLink id={creator}>{name}</IdentityLink>
    );
  }
  // Fall back to the organisation, because without the block, a log may name only the creator's organisation.
  const client = participants.find((id) => commonName(id) === 'client' && id !== 'client');
  return client === undefined ? (
    <span className="muted">{text('unknown')}</span>
  ) : (
    <span title={isHidden(row, 'creator') ? hiddenTexts.text('why') : text('onlyOrganization')}>
      {userText(mspOf(client) ?? client)}
    </span>
  );
}

function Took({ row: { durationUs } }: CellProps) {
  return durationUs === null ? <span className="muted">{text('unknown')}</span> : formatDuration(durationUs);
}
