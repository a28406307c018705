import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { MoreRows, useShownRows } from './moreRows.tsx';
import { useRegisterChanges } from './registerQueries.ts';
import { auditTexts } from './texts.ts';

/** Who changed the register, when and why. */
export function ChangeList() {
  const text = auditTexts.useText();
  const changes = useRegisterChanges();
  const { shown, isPart, showAll } = useShownRows(changes.data?.items ?? []);
  if (changes.data === undefined) {
    return <PendingPart query={changes} className="pad" paragraph={{ rows: 3 }} />;
  }
  if (shown.length === 0) {
    return <p className="pad">{text('noneChanges')}</p>;
  }
  return (
    <>
      <ul className="audit-changes">
        {shown.map(({ at, by, verified, change, note, items }) => (
          <li key={`${at} ${by} ${change}`}>
            <details>
              <summary>
                <b>{text(change, { count: items.length })}</b>{' '}
                <span className="muted" title={verified ? undefined : text('typedName')}>
                  {text('byOn', { at: formatMinute(at), by: userText(by) })}
                </span>{' '}
                {note !== null && userText(note)}
              </summary>
              <ul className="audit-preview">
                {items.map(({ kind, name }) => (
                  <li key={`${kind} ${name}`}>
                    <span className="muted">{text(kind)}</span> {userText(name)}
                  </li>
                ))}
              </ul>
            </details>
          </li>
        ))}
      </ul>
      {isPart && <MoreRows count={changes.data.items.length} onShowAll={showAll} />}
    </>
  );
}
