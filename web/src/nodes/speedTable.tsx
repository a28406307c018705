import type { PeerSpeed } from '../shared/api/types.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { NodeLink, NodeName } from '../shared/parts/nodeLink.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { usePeerSpeeds } from './nodeQueries.ts';
import { speedTexts } from './speedTexts.ts';

/** How fast a peer endorses and commits, compared with all other peers. */
export function SpeedTable({ id }: { readonly id: string }) {
  const text = speedTexts.useText();
  const speeds = usePeerSpeeds();
  if (speeds.data === undefined) {
    return <PendingPart query={speeds} paragraph={{ rows: 4 }} />;
  }
  const { items, blocks, from } = speeds.data;
  const own = items.find(({ node }) => node === id);
  if (items.length === 0) {
    return null;
  }
  const longest = {
    endorse: Math.max(...items.map(({ endorse }) => endorse.medianUs ?? 0)),
    commitDelay: Math.max(...items.map(({ commitDelay }) => commitDelay.medianUs ?? 0)),
  };
  return (
    <Panel title={text('title')} className="pad">
      {own !== undefined && own.slow.length > 0 && <SlowWords speed={own} />}
      <table className="speeds">
        <TableHead columns={['peer', 'endorse', 'commit']} text={text} />
        <tbody>
          {items.map(({ node, endorse, commitDelay, slow }) => (
            <tr key={node} className={node === id ? 'own' : undefined} aria-current={node === id ? 'true' : undefined}>
              <th scope="row">{node === id ? <NodeName id={node} /> : <NodeLink id={node} />}</th>
              <Figure measured={endorse} longest={longest.endorse} isSlow={slow.includes('endorse')} />
              <Figure
                measured={commitDelay}
                longest={longest.commitDelay}
                isSlow={slow.includes('commit') || slow.includes('behind')}
              />
            </tr>
          ))}
        </tbody>
      </table>
      <p className="muted note">
        {from !== null && text('compared', { blocks, from: formatMinute(from) })}{' '}
        {own !== undefined && own.catchUps > 0 && `${text('catchUps', { count: own.catchUps })} `}
        {text('chaincodeNote')}
      </p>
    </Panel>
  );
}

interface FigureProps {
  readonly measured: PeerSpeed['endorse'];
  readonly longest: number;
  readonly isSlow: boolean;
}

function Figure({ measured: { count, medianUs }, longest, isSlow }: FigureProps) {
  const text = speedTexts.useText();
  if (medianUs === null) {
    return <td className="muted">{count === 0 ? text('none') : text('unknown')}</td>;
  }
  return (
    <td className={isSlow ? 'slow' : undefined} title={text('samples', { count })}>
      <span className="speed-bar" style={{ width: `${longest === 0 ? 0 : (medianUs / longest) * 60}%` }} />
      {isSlow && <span aria-hidden="true">{'⚠ '}</span>}
      {medianUs === 0 ? text('first') : formatDuration(medianUs)}
    </td>
  );
}

/** Says in which way a peer is slow. */
export function SlowWords({ speed: { slow, endorse, commitDelay, catchUps } }: { readonly speed: PeerSpeed }) {
  const text = speedTexts.useText();
  const words = {
    endorse: () => text('slowEndorse', durations(endorse)),
    commit: () => text('slowCommit', durations(commitDelay)),
    behind: () => text('slowBehind', { count: catchUps }),
  };
  return (
    <>
      {slow.map((how) => (
        <span key={how} className="slow-words" data-slow={how}>
          <span aria-hidden="true">{'⚠ '}</span>
          {words[how]()}
        </span>
      ))}
    </>
  );
}

const durations = ({ medianUs, othersUs }: PeerSpeed['endorse']) => ({
  own: formatDuration(medianUs),
  others: othersUs === 0 ? '0 ms' : formatDuration(othersUs),
});
