import type { ReactNode } from 'react';
import { type Severity, SEVERITY_SYMBOLS, severityWord } from '../model/outcome.ts';

interface Props {
  readonly id?: string;
  readonly severity: Severity;
  /** Below the severity. */
  readonly label?: ReactNode;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

/** The row of an incident, an alert or a finding. */
export function ItemRow({ severity, label, aside, children, ...attributes }: Props) {
  return (
    <article className={`item-row ${severity}`} {...attributes}>
      <p className="item-label">
        <b>
          <span aria-hidden="true">{SEVERITY_SYMBOLS[severity]}</span> {severityWord(severity)}
        </b>{' '}
        {label}
      </p>
      <div>{children}</div>
      {aside}
    </article>
  );
}
