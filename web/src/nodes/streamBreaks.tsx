import type { NetworkNode } from '../shared/api/types.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { nodesTexts } from './texts.ts';

const SHOWN = 20;

/** Lists a node's missing and altered records. Renders nothing if none were found. */
export function StreamBreaks({ node }: { readonly node: Pick<NetworkNode, 'streamBreaks'> }) {
  const text = nodesTexts.useText();
  if (node.streamBreaks.length === 0) {
    return null;
  }
  const shown = node.streamBreaks.slice(-SHOWN).toReversed();
  const rest = node.streamBreaks.length - shown.length;
  return (
    <Panel title={text('stream')} className="pad">
      <ul className="breaks">
        {shown.map((one) => (
          <li key={`${one.record} ${one.from} ${one.kind}`}>
            <b className={one.told ? '' : 'bad-text'}>
              {one.kind === 'altered'
                ? `✘ ${text('altered')}`
                : one.told
                  ? `ⓘ ${text('dropped')}`
                  : `✘ ${text('missing')}`}
            </b>{' '}
            {one.from === one.to ? text('record', { from: one.from }) : text('records', { from: one.from, to: one.to })}
            {one.told && text('told')}
            {one.fault !== null && text('fault', { fault: text(one.fault) })}
            <span className="muted">
              {' '}
              {text('between', { since: formatDateTime(one.since), until: formatDateTime(one.until) })}
            </span>
          </li>
        ))}
        {rest > 0 && <li className="muted">{text('older', { number: rest })}</li>}
      </ul>
    </Panel>
  );
}
