import './doubts.css';
import { type ReactElement, useId, useState } from 'react';
import { partsTexts } from './texts.ts';

/** A longer doubt would not fit into one line of a laptop's screen. */
const SHORT_DOUBT = 140;

interface Props {
  /** One sentence for each doubt. An element needs a key. Repeated texts, `false`, null and undefined are left out. */
  readonly items: readonly (string | ReactElement | false | null | undefined)[];
  /** Replaces "3 things may be missing", for doubts of another kind. */
  readonly title?: string;
}

/** All doubts about an answer in one line, which opens to their list. A single short text is shown at once. Paper has the whole list. */
export function Doubts({ items, title }: Props) {
  const text = partsTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const listId = useId();
  const doubts = [...new Set(items)].filter((one) => one !== false && one !== null && one !== undefined);
  const [first] = doubts;
  if (first === undefined) {
    return null;
  }
  if (doubts.length === 1 && typeof first === 'string' && first.length <= SHORT_DOUBT) {
    return (
      <div className="doubts" role="note">
        {first}
      </div>
    );
  }
  // This is not a <details> element, because many browsers cannot print a closed one with its contents.
  return (
    <div className="doubts" role="note">
      <button type="button" aria-expanded={isOpen} aria-controls={listId} onClick={() => setOpen(!isOpen)}>
        {title ?? text('mayBeMissing', { count: doubts.length })}
        <span aria-hidden>{isOpen ? ' ▾' : ' ▸'}</span>
      </button>
      <ul id={listId} className={isOpen ? undefined : 'doubts-closed'}>
        {doubts.map((one) => (
          <li key={typeof one === 'string' ? one : one.key}>{one}</li>
        ))}
      </ul>
    </div>
  );
}
