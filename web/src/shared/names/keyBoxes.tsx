import { Fragment, type ReactNode } from 'react';
import { userText } from '../model/userText.ts';

interface Props {
  readonly parts: readonly string[];
  /** The whole key. */
  readonly title: string;
  readonly show?: (part: string) => ReactNode;
}

/** The parts of a composite key. The boxes distinguish separate parts from a slash within a part. */
export function KeyBoxes({ parts, title, show = userText }: Props) {
  return (
    <span className="mono" title={userText(title)}>
      {parts.map((part, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- Parts can repeat, and never move.
        <Fragment key={index}>
          {index > 0 && <span className="key-slash"> / </span>}
          <bdi className="key-part">{show(part)}</bdi>
        </Fragment>
      ))}
    </span>
  );
}
