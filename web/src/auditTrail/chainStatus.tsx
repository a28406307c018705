import { InlineError } from '../shared/parts/inlineError.tsx';
import { auditTrailTexts } from './texts.ts';
import { useTrailCheck } from './trailQueries.ts';

/** Shows whether the entries of the audit trail fit their hashes, and what that does not prove. */
export function ChainStatus() {
  const text = auditTrailTexts.useText();
  const { data, error, refetch } = useTrailCheck();
  if (error !== null) {
    return <InlineError error={error} onRetry={() => void refetch()} />;
  }
  if (data === undefined) {
    return <p className="muted">{text('checking')}</p>;
  }
  const { entries, first, chain, brokenAt, deletedUpTo } = data;
  return (
    <div className="trail-status">
      {brokenAt === null ? (
        <p>
          <b className="good-text">
            <span aria-hidden="true">✔</span> {text('intact', { count: entries })}
          </b>{' '}
          {first !== null && first > 1 && text('shortened', { first })}{' '}
          <span className="muted">{auditTrailTexts.rich('keep', { code: <code /> })}</span>
        </p>
      ) : (
        <p role="alert">
          <b className="bad-text">
            <span aria-hidden="true">✘</span>{' '}
            {deletedUpTo === null
              ? text('broken', { number: brokenAt })
              : text('cut', { first: brokenAt, last: deletedUpTo })}
          </b>
        </p>
      )}
      {entries > 0 && brokenAt === null && (
        <details>
          <summary>{text('hash')}</summary>
          <code>{chain}</code>
        </details>
      )}
    </div>
  );
}
