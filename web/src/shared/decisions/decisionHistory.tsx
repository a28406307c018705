import type { ReactNode } from 'react';
import { formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { decisionTexts } from './texts.ts';

interface Entry {
  readonly at: string;
  readonly by: string;
  readonly verified: boolean;
  readonly note: string | null;
}

interface Props<One extends Entry> {
  readonly entries: readonly One[];
  /** Renders the decision of an entry. */
  readonly what: (entry: One) => ReactNode;
}

/** Who decided what and when, the latest first. */
export function DecisionHistory<One extends Entry>({ entries, what }: Props<One>) {
  const text = decisionTexts.useText();
  if (entries.length === 0) {
    return <p className="muted">{text('noHistory')}</p>;
  }
  return (
    <ol className="decision-history">
      {entries.map((entry) => (
        <li key={`${entry.at} ${entry.by} ${entry.note}`}>
          <b>{what(entry)}</b> · <DecidedBy entry={entry} />
          {entry.note !== null && <p className="decision-note">{userText(entry.note)}</p>}
        </li>
      ))}
    </ol>
  );
}

export function DecidedBy({ entry: { at, by, verified } }: { readonly entry: Omit<Entry, 'note'> }) {
  const text = decisionTexts.useText();
  return (
    <span>
      {userText(by)}
      {!verified && <span className="muted"> ({text('notVerified')})</span>} ·{' '}
      <time dateTime={at}>{formatMinute(at)}</time>
    </span>
  );
}
