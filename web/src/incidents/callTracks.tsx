import { Link } from 'react-router';
import { searchOf } from '#trace/figures.ts';
import { isFailed, type TxState } from '#trace/states.ts';
import { tracePath } from '../shared/api/client.ts';
import { stateLook } from '../shared/model/outcome.ts';
import { searchPath } from '../shared/model/paths.ts';
import { formatClock, formatDuration } from '../shared/model/time.ts';
import { incidentsTexts } from './texts.ts';
import { type Charted, isOn, leftOf, Track } from './track.tsx';

/** The chart has a reported call only if that call got no response. */
const isFailure = (state: TxState): boolean => isFailed(state) || state === 'reported';

/** The harm against normal. A failed call has its own row, because a quick refusal would look like a good duration. */
export function CallTracks({ incident: { channel }, timeline, axis }: Charted) {
  const text = incidentsTexts.useText();
  const { usualUs, from: since, to: until } = timeline;
  const calls = timeline.calls.filter(({ startedAt }) => isOn(axis, Date.parse(startedAt ?? '')));
  // Even a delayed query may be faster than a transaction, which waits for its block, so they do not share a scale.
  const isOfTransactions = calls.some(({ state, isAffected }) => state === 'valid' && !isAffected);
  const rows = Object.groupBy(calls, ({ state, durationUs }) => {
    if (state === 'query' && isOfTransactions) {
      return 'queries';
    }
    return isFailure(state) ? 'failures' : durationUs === null ? 'untimed' : 'durations';
  });
  const topUs = Math.max(1, 3 * (usualUs ?? 0), ...(rows.durations ?? []).map(({ durationUs }) => durationUs!));
  const height = (us: number | null) => `${us === null ? 50 : (100 * us) / topUs}%`;
  // The marks are hidden from the keyboard and from screen readers, for which the row's name leads to a list.
  const mark = ({ state, startedAt, durationUs, isAffected, ...key }: (typeof calls)[number]) => (
    <Link
      key={key.channel + key.txId}
      to={tracePath(key.channel, key.txId)}
      tabIndex={-1}
      aria-hidden="true"
      className={`lane-call ${isFailure(state) ? 'failed' : ''} ${isAffected ? 'affected' : ''}`}
      style={{
        ...leftOf(startedAt!, axis),
        bottom: height(isFailure(state) || (state === 'query' && isOfTransactions) ? null : durationUs),
      }}
      title={`${formatClock(startedAt)} · ${stateLook(state).label} · ${formatDuration(durationUs)}`}
    />
  );
  const name = (row: keyof typeof rows) => (
    <Link to={searchPath(searchOf(row === 'failures' ? 'failed' : 'total', { channel, since, until }))}>
      {text(row)}
    </Link>
  );
  return (
    <>
      {calls.length === 0 && <Track axis={axis} name={text('durations')} caption={text('noCalls')} />}
      {rows.durations && (
        <Track axis={axis} name={name('durations')} kind="durations">
          <small>{formatDuration(topUs)}</small>
          {usualUs !== null && (
            <small className="lane-usual" style={{ bottom: height(usualUs) }}>
              <span>{text('usual', { duration: formatDuration(usualUs) })}</span>
            </small>
          )}
          {rows.durations.map(mark)}
        </Track>
      )}
      {(['queries', 'untimed', 'failures'] as const).map(
        (row) =>
          rows[row] && (
            <Track key={row} axis={axis} name={name(row)}>
              {rows[row].map(mark)}
            </Track>
          ),
      )}
    </>
  );
}
