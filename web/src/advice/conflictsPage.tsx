import { Table, type TableColumnsType } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { Figure } from '../shared/parts/figure.tsx';
import { keyLabel } from '../../../trace/keys/keyParts.ts';
import type { Conflicts } from '../shared/api/types.ts';
import { formatCount, formatShare } from '../shared/model/countWords.ts';
import { keysPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import type { PageRange } from '../shared/range/pageRange.ts';
import { searchIn } from '../shared/range/searchFor.ts';
import { AnalysisPage } from './analysisPage.tsx';
import { conflictTexts } from './conflictTexts.ts';
import { calledWords, HotKey } from './names.tsx';
import { useConflicts } from './useAnalysis.ts';

type Counts = Pick<Conflicts['keys'][number], 'conflicts' | 'sameBlock' | 'earlierBlock' | 'example'>;

/** `/conflicts?range=1h`: the keys on which transactions fail, and the transactions whose writes cause those conflicts. */
export function ConflictsPage() {
  return (
    <AnalysisPage query={useConflicts()}>
      {({ result, range, channel }) =>
        range === null ? (
          conflictTexts.text('none')
        ) : (
          <ConflictsView conflicts={result} range={range} channel={channel} />
        )
      }
    </AnalysisPage>
  );
}

interface Props {
  readonly conflicts: Conflicts;
  readonly range: PageRange;
  readonly channel: string | null;
}

function ConflictsView({ conflicts, ...scope }: Props) {
  const text = conflictTexts.useText();
  const { analysed, keys, keyCount, prefixes, pairs } = conflicts;
  if (analysed === 0) {
    return <p className="panel pad">{text('none')}</p>;
  }
  const place = {
    title: text('chaincode'),
    render: (_: unknown, { namespace, channel }: { readonly namespace: string; readonly channel: string }) => (
      <>
        {userText(namespace)} <span className="muted">· {userText(channel)}</span>
      </>
    ),
  };
  return (
    <>
      <Answer conflicts={conflicts} {...scope} />
      <Ranking
        title={
          keyCount > keys.length ? text('someKeys', { shown: keys.length, all: formatCount(keyCount) }) : text('keys')
        }
        rows={keys}
        analysed={analysed}
        columns={[{ title: text('key'), render: (_, row) => <HotKey name={row} /> }, place]}
      />
      <Ranking
        title={text('prefixes')}
        rows={prefixes}
        analysed={analysed}
        columns={[
          {
            title: text('prefix'),
            render: (_, { channel, namespace, prefix, keyCount: count }) => (
              <>
                <Link to={keysPath({ channel, namespace, prefix })} className="mono">
                  {userText(keyLabel(prefix))}…
                </Link>{' '}
                <span className="muted">{text('keyCount', { count })}</span>
              </>
            ),
          },
          place,
        ]}
      />
      <Ranking
        title={text('pairs')}
        rows={pairs}
        analysed={analysed}
        columns={[
          { title: text('winner'), render: (_, { winner }) => calledWords(winner) },
          { title: text('loser'), render: (_, { loser }) => calledWords(loser) },
        ]}
      />
    </>
  );
}

function Answer({ conflicts, range, channel }: Props) {
  const text = conflictTexts.useText();
  const [params] = useSearchParams();
  const { total, analysed, withoutKey, sameBlock, earlierBlock, keys, keyCount } = conflicts;
  const [hottest] = keys;
  const codes = { code: ['MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT'], channel };
  const all = formatCount(analysed);
  return (
    <section className="panel pad analysis-answer" aria-labelledby="h-answer">
      <h2 id="h-answer">
        {hottest === undefined
          ? text('noKey')
          : keyCount > 1 && hottest.conflicts === 1
            ? text('spread')
            : conflictTexts.rich(
                'hottest',
                { key: <HotKey name={hottest} /> },
                { namespace: userText(hottest.namespace), part: formatCount(hottest.conflicts), all },
              )}
      </h2>
      <p>
        <Figure count={total} search={searchIn(range, codes)}>
          {text('total', { count: total, shown: formatCount(total) })}
        </Figure>{' '}
        {text('meaning')} {total > analysed && <b>{text('newest', { all })}</b>}
      </p>
      {sameBlock + earlierBlock > 0 && (
        <p>{text('byBlock', { same: formatCount(sameBlock), earlier: formatCount(earlierBlock) })}</p>
      )}
      {withoutKey > 0 && <p className="warn-text">{text('withoutKey', { part: formatCount(withoutKey), all })}</p>}
      <p>
        {text('remedy')} <Link to={{ hash: 'advice', search: params.toString() }}>{text('toAdvice')}</Link>
      </p>
    </section>
  );
}

interface RankingProps<Row> {
  readonly title: string;
  readonly rows: readonly Row[];
  readonly analysed: number;
  readonly columns: TableColumnsType<Row>;
}

function Ranking<Row extends Counts>({ title, rows, analysed, columns }: RankingProps<Row>) {
  const text = conflictTexts.useText();
  if (rows.length === 0) {
    return null;
  }
  const counts: TableColumnsType<Row> = [
    {
      title: text('conflicts'),
      width: '22%',
      render: (_, { conflicts }) => (
        <span className="conflict-share">
          <b>{formatCount(conflicts)}</b>
          <span aria-hidden="true">
            <span style={{ width: `${(100 * conflicts) / analysed}%` }} />
          </span>
          <span className="muted">{formatShare(conflicts, analysed)}</span>
        </span>
      ),
    },
    { title: text('sameBlock'), width: '12%', align: 'right', render: (_, row) => formatCount(row.sameBlock) },
    { title: text('earlierBlock'), width: '12%', align: 'right', render: (_, row) => formatCount(row.earlierBlock) },
    { title: text('example'), width: '12%', render: (_, { example }) => <TraceLink of={example} /> },
  ];
  return (
    <Panel title={title} className="analysis-table">
      <Table<Row>
        tableLayout="fixed"
        size="small"
        pagination={false}
        rowKey={(row) => JSON.stringify(row)}
        dataSource={rows}
        columns={[...columns.map((column) => Object.assign({ width: '21%' }, column)), ...counts]}
      />
    </Panel>
  );
}
