import type { Incident } from '../shared/api/types.ts';
import { localSentence } from '../shared/incidents/localSentence.ts';
import { RawLogs } from '../shared/logs/rawLogs.tsx';
import { formatDateTime } from '../shared/model/time.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { NodeLinks } from './accusation.tsx';
import { incidentsTexts } from './texts.ts';

/** The ranked clues. With `hasLogs`, a clue from a node's log can be opened to show that log at the clue's time. */
export function ClueList({ clues, hasLogs }: Pick<Incident, 'clues'> & { readonly hasLogs: boolean }) {
  const text = incidentsTexts.useText();
  return (
    <>
      <p className="muted">{text('cluesNote')}</p>
      <ol className="clue-list">
        {clues.map(({ type, at, node, records, ...clue }, index) => (
          <li id={`clue-${index + 1}`} key={`${type} ${at} ${node} ${records[0] ?? clue.message}`}>
            <div className="incident-links">
              <b>{text(`clue_${type}`)}</b>
              <span className="muted">{formatDateTime(at)}</span>
              {node !== null && <NodeLinks ids={[node]} />}
            </div>
            {withCode(localSentence(clue.message, clue.translations['zh-CN'], clue.text))}
            {hasLogs && node !== null && records.length > 0 && <RawLogs title={text('clueLog')} at={at} node={node} />}
          </li>
        ))}
      </ol>
    </>
  );
}
