import { Link, useSearchParams } from 'react-router';
import { formatCount } from '../shared/model/countWords.ts';
import { findingExplanation } from '../shared/model/findingTitles.ts';
import { conflictsPath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { partsTexts } from '../shared/parts/texts.ts';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { earlier, type PageRange } from '../shared/range/pageRange.ts';
import { readAgainst } from '../shared/range/rangeAddress.ts';
import type { FindingKind } from '../shared/api/inbox.ts';
import { barsOf, type RangeFindings, transactionsIn, useRangeFindings } from './rangeFindings.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { Bars } from './severityChart.tsx';
import { inboxTexts } from './texts.ts';
import { searchIn } from '../shared/range/searchFor.ts';
import { withCode } from '../shared/parts/withCode.tsx';

/** The maximum number of entries in each list of details. The rest are only counted here, and the search lists them. */
const MAX_LISTED = 6;

interface Props {
  readonly kind: FindingKind;
  readonly range: PageRange;
}

/** The number of transactions with one kind of finding. */
export function KindCount({ kind: { code, count, explained }, range }: Props) {
  const text = inboxTexts.useText();
  return (
    <>
      <Figure count={count} search={searchIn(range, { finding: code })}>
        {formatCount(count)} {text('transactions', { count })}
      </Figure>
      {explained > 0 && ` (${text('explained', { count: explained })})`}
    </>
  );
}

export function KindFacts({ kind, range }: Props) {
  const text = inboxTexts.useText();
  const { code, identities, organizations, latest, severity, open, search = null } = kind;
  const against = readAgainst(useSearchParams()[0], range);
  const ofCode = ({ findings }: RangeFindings) => findings.filter((one) => one.code === code);
  const current = useRangeFindings(range).data;
  const before = useRangeFindings(range.kind === 'recording' ? null : earlier(range, against)).data;
  const lists = {
    nodes: identities.map(({ id, count }) => (
      <dd key={id}>
        <NodeLink id={id} /> {formatCount(count)}
      </dd>
    )),
    startedBy: organizations.map(({ msp, count }) => (
      <dd key={msp}>
        <Figure count={count} search={msp === null ? null : searchIn(range, { finding: code, org: msp })}>
          {msp ?? text('unknown')} {formatCount(count)}
        </Figure>
      </dd>
    )),
    latest: latest.map(({ channel, txId, startedAt }) => (
      <dd key={`${channel} ${txId}`}>
        <TraceLink of={{ channel, txId }} /> {formatDateTime(startedAt).slice(0, 19)}
      </dd>
    )),
  };
  return (
    <>
      <p>
        {withCode(findingExplanation(code))} <code>{code}</code>{' '}
        {(code === 'mvcc_conflict' || code === 'phantom_read') && (
          <Link to={conflictsPath(null)}>{partsTexts.text('toConflicts')}</Link>
        )}
      </p>
      {open > 0 && open < kind.count && (
        <Figure count={open} search={search}>
          {text('open', { count: open })}
        </Figure>
      )}
      {current && (
        <Bars
          layers={[{ severity, bars: barsOf(ofCode(current), current.range) }]}
          range={current.range}
          label={text('overTime')}
        />
      )}
      {before?.hasTransactions && range.kind !== 'recording' && (
        <p>
          <Figure count={transactionsIn(ofCode(before))} search={searchIn(before.range, { finding: code })}>
            {text(against, { count: transactionsIn(ofCode(before)) })}
          </Figure>
        </p>
      )}
      <dl className="kind-facts">
        {(['nodes', 'startedBy', 'latest'] as const)
          .filter((name) => lists[name].length > 0)
          .map((name) => (
            <div key={name}>
              <dt className="muted">{text(name)}</dt>
              {lists[name].slice(0, MAX_LISTED)}
              {lists[name].length > MAX_LISTED && <dd>{text('more', { count: lists[name].length - MAX_LISTED })}</dd>}
            </div>
          ))}
      </dl>
    </>
  );
}
