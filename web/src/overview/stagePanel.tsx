import { Link } from 'react-router';
import { modelTexts } from '../shared/model/texts.ts';
import { STAGES, unassignedUs } from '#trace/figures.ts';
import { formatDuration } from '../shared/model/time.ts';
import { SampleNote } from '../shared/parts/sampleNote.tsx';
import { longerThan } from './figureTiles.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { searchFor } from '../shared/range/searchFor.ts';
import type { Against } from '../shared/range/pageRange.ts';
import { changeOf } from './model/standsOut.ts';
import type { RangeStatistics } from './overviewQueries.ts';
import { overviewTexts } from './texts.ts';

interface Props {
  readonly current: RangeStatistics;
  readonly before: RangeStatistics | undefined;
  readonly against: Against;
}

/** How long each stage takes, and what changed since the earlier time. */
export function StagePanel({ current: { statistics, range }, before, against }: Props) {
  const text = overviewTexts.useText();
  const { latency } = statistics;
  const earlier = before?.statistics.latency;
  const hasEarlier = (earlier?.total.count ?? 0) > 0;
  const longest = Math.max(1, ...STAGES.map((stage) => latency[stage].p95 ?? 0));
  const width = (us: number | null) => `${(100 * (us ?? 0)) / longest}%`;
  const rowOf = (stage: keyof typeof latency) => ({ stage, ...latency[stage], was: earlier?.[stage].p50 });
  const rest = { stage: 'unassigned', p50: restOf(latency), p95: null, was: earlier && restOf(earlier) } as const;
  const rows = [...STAGES.map(rowOf), rest, rowOf('total')];
  return (
    <Panel title={text('stages')} className="overview-panel stages">
      {latency.total.count + latency.endorse.count === 0 ? (
        <p className="muted">{text('noLatency')}</p>
      ) : (
        <>
          <ChangeSentence now={latency} before={earlier} against={against} />
          <table className="stage-table">
            <thead>
              <tr>
                <th scope="colgroup" colSpan={2}>
                  {text('stage')}
                </th>
                <th scope="col">{text('median')}</th>
                <th scope="col">{text('percentile')}</th>
                {hasEarlier && <th scope="col">{text(against)}</th>}
              </tr>
            </thead>
            <tbody>
              {rows.map(({ stage, p50, p95, was }) => (
                <tr key={stage} className={stage}>
                  <th scope="row">
                    {stage === 'unassigned' ? <abbr title={text(stage)}>{modelTexts.text(stage)}</abbr> : text(stage)}
                  </th>
                  <td className="stage-bar" aria-hidden="true">
                    {stage !== 'total' && p95 !== null && (
                      <>
                        <i className="most" style={{ width: width(p95) }} />
                        <i style={{ width: width(p50) }} />
                      </>
                    )}
                  </td>
                  <td>{known(p50)}</td>
                  <td>
                    {stage === 'total' && p95 !== null ? (
                      <Link to={searchFor(range, { duration: longerThan(p95) })}>{known(p95)}</Link>
                    ) : (
                      known(p95)
                    )}
                  </td>
                  {hasEarlier && <td className="muted">{known(was ?? null)}</td>}
                </tr>
              ))}
            </tbody>
          </table>
          <SampleNote of={Object.values(latency)} />
        </>
      )}
    </Panel>
  );
}

const restOf = (latency: ChangeProps['now']) => unassignedUs(latency.total.p50, (stage) => latency[stage].p50);
const known = (us: number | null) => (us === null ? '–' : formatDuration(us));

interface ChangeProps {
  readonly now: RangeStatistics['statistics']['latency'];
  readonly before: RangeStatistics['statistics']['latency'] | undefined;
  readonly against: Against;
}

function ChangeSentence({ now, before, against }: ChangeProps) {
  const text = overviewTexts.useText();
  const change = before === undefined ? null : changeOf(now, before);
  if (change === null) {
    return null;
  }
  const { isSlower, from, to, stage, stageUs } = change;
  const values = { when: text(`${against}Lower`), from: formatDuration(from), to: formatDuration(to) };
  return (
    <p className={`change ${isSlower ? 'slower' : 'faster'}`}>
      <b>{text(isSlower ? 'slower' : 'faster', values)}</b>{' '}
      {stage !== null &&
        text(isSlower ? 'becauseLonger' : 'becauseShorter', {
          stage: text(stage),
          time: formatDuration(Math.abs(stageUs)),
        })}
    </p>
  );
}
