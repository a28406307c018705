import { Link } from 'react-router';
import { tracePath } from '#trace/pagePaths.ts';
import type { LifeCyclePage } from '../../../server/recordChanges/schemas.ts';
import { useWording } from '../shared/i18n/i18n.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { useMayOperate } from '../shared/session/useSession.ts';
import { changeRulePath, changesPath } from './changePaths.ts';
import { StageName, stageLabel } from './stageName.tsx';
import { lifeCycleTexts } from './texts.ts';

interface Props {
  readonly cycle: LifeCyclePage;
}

/** Has the same facts as the drawing, with the rare transitions first. */
export function TransitionTable({ cycle }: Props) {
  const text = lifeCycleTexts.useText();
  const mayOperate = useMayOperate();
  const { field, stages, transitions } = cycle;
  return (
    <Panel title={text('transitions')}>
      <table className="stacking-table">
        <TableHead
          columns={['transition', 'count', 'median', ...(mayOperate ? (['alert'] as const) : [])]}
          text={text}
        />
        <tbody>
          {transitions
            .toSorted((a, b) => Number(b.isRare) - Number(a.isRare))
            .map(({ from, to, count, medianUs, isRare, q }) => (
              <tr key={`${from} ${to}`}>
                <td>
                  <Link to={changesPath(cycle, q)}>
                    <StageName stage={stages[from]!} field={field} /> → <StageName stage={stages[to]!} field={field} />
                  </Link>{' '}
                  {isRare && <span className="life-rare">{text('rare')}</span>}
                </td>
                <td data-label={text('count')}>{formatCount(count)}</td>
                <td data-label={text('median')}>{stages[from]!.type !== 'created' && formatDuration(medianUs)}</td>
                {mayOperate && (
                  <td>
                    <Link to={changeRulePath(cycle, q)}>{text('alertTransition')}</Link>
                  </td>
                )}
              </tr>
            ))}
        </tbody>
      </table>
    </Panel>
  );
}

export function WaitingRecords({ cycle: { channel, chaincode, block, field, stages, waiting } }: Props) {
  const text = lifeCycleTexts.useText();
  const { language } = useWording();
  const final = stages
    .filter(({ isFinal, records }) => isFinal && records > 0)
    .map((one) => stageLabel(one, field, language));
  const heading = (name: 'record' | 'stage' | 'since' | 'waited') => text(name, { block: String(block) });
  return (
    <Panel title={text('waiting')}>
      {waiting.length === 0 && <p className="pad">{text('noneWaits')}</p>}
      {waiting.length > 0 && (
        <table className="stacking-table">
          <TableHead columns={['record', 'stage', 'since', 'waited']} text={heading} />
          <tbody>
            {waiting.map(({ key, stage, txId, since, waitedUs, isLowerBound }) => (
              <tr key={key}>
                <td>
                  <KeyLink channel={channel} namespace={chaincode} name={key} />
                </td>
                <td data-label={heading('stage')}>
                  <StageName stage={stages[stage]!} field={field} />
                </td>
                <td data-label={heading('since')}>
                  <Link to={tracePath(channel, txId)} className="node-link">
                    {isLowerBound ? text('orEarlier', { time: formatMinute(since) }) : formatMinute(since)}
                  </Link>
                </td>
                <td data-label={heading('waited')}>
                  {isLowerBound && waitedUs !== null
                    ? text('atLeast', { duration: formatDuration(waitedUs) })
                    : formatDuration(waitedUs)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {final.length > 0 && <p className="pad muted life-note">{text('finalStages', { stages: final.join(', ') })}</p>}
    </Panel>
  );
}
