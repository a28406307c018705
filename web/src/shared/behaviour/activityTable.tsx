import type { ReactNode } from 'react';
import { type Column, DataTable } from '../parts/tables.tsx';
import { activityTexts } from './texts.ts';
import { formatCount } from './words.ts';

interface Props<T> {
  readonly title: string;
  readonly rows: { readonly items: readonly T[]; readonly total: number };
  readonly columns: readonly Column<T>[];
  /** Shown instead of an empty table. */
  readonly nothing?: string;
  readonly hint?: ReactNode;
}

/** A panel with the first rows of a ranking. */
export function ActivityTable<T>({ title, rows: { items, total }, columns, nothing, hint }: Props<T>) {
  const text = activityTexts.useText();
  const note =
    items.length === 0 ? nothing : total > items.length && text('more', { n: formatCount(total - items.length) });
  return (
    <section className="panel behaviour-panel activity-table" aria-label={title}>
      <h2>{title}</h2>
      {hint && <p className="muted">{hint}</p>}
      {items.length > 0 && <DataTable rows={items} columns={columns} />}
      {note && <p className="muted behaviour-note">{note}</p>}
    </section>
  );
}
