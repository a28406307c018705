import type { TableColumnType } from 'antd';
import { Link } from 'react-router';
import type { ColumnCell } from '#ledger/tables/sumAnswers.ts';
import { tracePath } from '../shared/api/client.ts';
import type { TraceSummary } from '../shared/api/types.ts';
import { shortTxId } from '../shared/model/names.ts';
import { blockPath } from '../shared/model/paths.ts';
import { formatDateTime, formatDuration, formatWhen } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { Called, Creator } from '../shared/parts/transactionCells.tsx';
import { MatchCell } from './cases/matchCell.tsx';
import { caseTexts } from './cases/texts.ts';
import { FieldCell } from './fieldCell.tsx';
import { rowKey } from './model/live.ts';
import { stageBarOf } from './model/stageBar.ts';
import { Findings, Peers } from './resultCells.tsx';
import { StageBarView } from './stageBarView.tsx';
import { searchTexts } from './texts.ts';

export interface AddedColumns {
  readonly fields: readonly string[];
  /** By the key of the row, then by field. */
  readonly cells: ReadonlyMap<string, Readonly<Record<string, ColumnCell>> | undefined>;
  /** Where the words of the search occur, by the key of the row. Without any, there is no such column. */
  readonly matches: ReadonlyMap<string, TraceSummary['matches']>;
}

const ADDED_WIDTH = 160;
const STAGES_WIDTH = 138;
const PEERS_WIDTH = 62;
const MATCH_WIDTH = STAGES_WIDTH + PEERS_WIDTH;
/** The sum of the usual columns, which fits a window of 1280 pixels. */
const USUAL_WIDTH = 1236;

/** In a window without room for one more column, what matched takes the place of the stages and the peers. */
export function fittingColumns(context: RowContext, width: number): TableColumnType<TraceSummary>[] {
  const isTight = context.added.matches.size > 0 && width < USUAL_WIDTH + MATCH_WIDTH;
  return wideColumns(context).filter(({ key }) => !isTight || (key !== 'stages' && key !== 'peers'));
}

/** The context that the cells of all rows share. */
export interface RowContext {
  readonly now: number;
  readonly added: AddedColumns;
  readonly scaleUs: number;
  /** Short names by identity ID. */
  readonly names: ReadonlyMap<string, string>;
}

/** For a transaction with an incomplete ID, links to exactly that one, and not to a transaction whose complete ID starts with it. */
export const linkOf = (row: TraceSummary): string =>
  `${tracePath(row.channel, row.txId)}${row.txIdPrefix === undefined ? '' : '?exact=1'}`;

const { text } = searchTexts;

function wideColumns({ now, scaleUs, names, added }: RowContext): TableColumnType<TraceSummary>[] {
  return [
    { title: text('result'), key: 'outcome', width: 220, render: (_, row) => <OutcomeTag of={row} /> },
    { title: text('when'), key: 'startedAt', width: 124, render: (_, row) => <When row={row} now={now} /> },
    { title: text('transaction'), key: 'tx', width: 114, render: (_, row) => <TxLink row={row} /> },
    { title: text('called'), key: 'chaincode', width: 166, render: (_, row) => <Called row={row} /> },
    { title: text('who'), key: 'who', width: 110, render: (_, row) => <Creator row={row} names={names} /> },
    ...(added.matches.size === 0 ? [] : [matchColumn(added)]),
    ...added.fields.map(
      (name): TableColumnType<TraceSummary> => ({
        title: userText(name),
        key: `field ${name}`,
        width: ADDED_WIDTH,
        render: (_, row) => <FieldCell cell={added.cells.get(rowKey(row))?.[name]} />,
      }),
    ),
    {
      title: text('block'),
      key: 'block',
      width: 76,
      align: 'right',
      render: (_, { block, channel }) =>
        block === null ? (
          <span className="muted">{text('noneShort')}</span>
        ) : (
          <Link
            to={blockPath(channel, block.number)}
            title={block.index === null ? undefined : text('position', { position: block.index + 1 })}
          >
            {block.number}
          </Link>
        ),
    },
    {
      title: text('stages', { scale: formatDuration(scaleUs) }),
      key: 'stages',
      className: 'stages-column',
      width: STAGES_WIDTH,
      render: (_, row) => <StageBarView bar={stageBarOf(row, scaleUs)} />,
    },
    { title: text('took'), key: 'durationUs', width: 80, align: 'right', render: (_, row) => <Took row={row} /> },
    { title: text('peers'), key: 'peers', width: PEERS_WIDTH, align: 'right', render: (_, row) => <Peers row={row} /> },
    { title: text('findings'), key: 'findings', width: 146, render: (_, row) => <Findings row={row} /> },
  ];
}

const matchColumn = ({ matches }: AddedColumns): TableColumnType<TraceSummary> => ({
  title: caseTexts.text('matched'),
  key: 'matched',
  width: MATCH_WIDTH,
  render: (_, row) => <MatchCell matches={matches.get(rowKey(row))} code={row.code} />,
});

/** One column for a phone. */
export function narrowColumns({ now, names, added }: RowContext): TableColumnType<TraceSummary>[] {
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
            <Called row={row} /> <Creator row={row} names={names} />
          </span>
          <span>
            <TxLink row={row} /> {row.findings.length > 0 && <Findings row={row} />}
          </span>
          {added.matches.has(rowKey(row)) && <MatchCell matches={added.matches.get(rowKey(row))} code={row.code} />}
          {added.fields.map((name) => (
            <span key={name}>
              <span className="muted">{userText(name)}</span> <FieldCell cell={added.cells.get(rowKey(row))?.[name]} />
            </span>
          ))}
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

function Took({ row: { durationUs } }: CellProps) {
  return durationUs === null ? <span className="muted">{text('unknown')}</span> : formatDuration(durationUs);
}
