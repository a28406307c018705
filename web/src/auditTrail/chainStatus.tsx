import { InlineError } from '../shared/parts/inlineError.tsx';
import { auditTrailTexts } from './texts.ts';
import { useTrailCheck } from './trailQueries.ts';

/** Shows whether anybody has changed or removed an entry of the audit trail. */
export function ChainStatus() {
  const text = auditTrailTexts.useText();
  const { data, error, refetch } = useTrailCheck();
  if (error !== null) {
    return <InlineError error={error} onRetry={() => void refetch()} />;
  }
  if (data === undefined) {
    return <p className="muted">{text('checking')}</p>;
  }
  const { entries, first, chain, brokenAt } = data;
  return (
    <div className="trail-status">
      {brokenAt === null ? (
        <p>
          <b className="good-text">
            <span aria-hidden="true">✔</span> {text('intact', { count: entries })}
          </b>{' '}
          {first !== null && first > 1 && text('shortened', { first })}
        </p>
      ) : (
        <p role="alert">
          <b className="bad-text">
            <span aria-hidden="true">✘</span> {text('broken', { number: brokenAt })}
          </b>
        </p>
      )}
      {entries > 0 && brokenAt === null && (
        <details>
          <summary>{text('hash')}</summary>
          <code>{chain}</code>
          <p className="muted">{text('keep')}</p>
        </details>
      )}
    </div>
  );
}
