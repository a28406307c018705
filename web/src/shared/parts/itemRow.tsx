import type { ReactNode } from 'react';
import { type Severity, SEVERITY_SYMBOLS, severityWord } from '../model/outcome.ts';

interface Props {
  readonly id?: string;
  readonly severity: Severity;
  /** The cells that follow the severity on the first line. */
  readonly line?: ReactNode;
  readonly children: ReactNode;
}

/** The row of an incident, an alert or a finding. */
export function ItemRow({ severity, line, children, ...attributes }: Props) {
  return (
    <article className={`item-row ${severity}`} {...attributes}>
      <b className="item-label">
        <span aria-hidden="true">{SEVERITY_SYMBOLS[severity]}</span> {severityWord(severity)}
      </b>
      {line}
      <div className="item-body">{children}</div>
    </article>
  );
}
