import { Button } from 'antd';
import { Link } from 'react-router';
import type { MAX_COUNTED } from '../../../server/traces/schemas.ts';
import { addressOf } from '../shared/api/client.ts';
import type { TraceConditions } from '../shared/api/types.ts';
import { latencyPath, newRulePath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { timeZone } from '../shared/model/timeZone.ts';
import { useMayOperate } from '../shared/session/useSession.ts';
import type { Sorting } from './resultsTable.tsx';
import { useTotal } from './searchQueries.ts';
import { StageLegend } from './stageBarView.tsx';
import { searchTexts } from './texts.ts';

const MAX_TOTAL = 10_000 satisfies typeof MAX_COUNTED;

interface Props {
  /** As in the search box. */
  readonly search: string;
  /** The listed query, with absolute times. */
  readonly conditions: TraceConditions;
  /** The added columns, which the files have too. */
  readonly column: readonly string[];
  readonly sorting: Sorting;
  /** The displayed rows, and whether these are all. */
  readonly listed: { readonly count: number; readonly isExact: boolean };
  /** Number of rows that were added to the list since it was loaded. */
  readonly added: number;
}

/** The number of matches, and all of them as a file. */
export function ResultsHead({ search, conditions, column, sorting, listed, added }: Props) {
  const text = searchTexts.useText();
  const counted = useTotal(conditions, added).data;
  const isStopped = counted?.isExact === false && counted.count < MAX_TOTAL;
  // Use the list's length if the count stopped early and the list has searched further.
  const total = isStopped && listed.count >= counted.count ? listed : counted;
  const timeless = ['since', 'until', 'incident'].reduce((rest, key) => withToken(rest, key, null), search);
  const mayOperate = useMayOperate();
  const { isPurge, ...others } = conditions;
  // Time and channel filters also apply to the comparison group, so a search with only these has nothing to compare with.
  const isPart = Object.keys(conditions).some((name) => !['from', 'to', 'channel'].includes(name));
  return (
    <div className="results-head">
      <output className="total">
        {total === undefined
          ? ''
          : total.isExact
            ? text('total', { count: total.count })
            : text(isStopped ? 'totalAtLeast' : 'totalOver', { number: total.count.toLocaleString('en') })}
      </output>
      <Link to={latencyPath(search, isPart ? 'search' : 'slowest')}>{text(isPart ? 'differences' : 'whySlowest')}</Link>
      <StageLegend />
      {mayOperate && timeless !== '' && <Link to={newRulePath(timeless)}>{text('saveAsRule')}</Link>}
      <span className="downloads">
        {isPurge === true && (
          <Button href={addressOf('exportPurges', others)} download title={text('purgesHint')}>
            {text('purges')}
          </Button>
        )}
        {(['csv', 'ndjson'] as const).map((format) => (
          <Button
            key={format}
            href={addressOf(format === 'csv' ? 'exportTracesAsCsv' : 'exportTracesAsNdjson', {
              ...conditions,
              ...sorting,
              column,
              timeZone: timeZone(),
            })}
            download
            title={text(`${format}Hint`)}
          >
            {text(format)}
          </Button>
        ))}
      </span>
    </div>
  );
}
