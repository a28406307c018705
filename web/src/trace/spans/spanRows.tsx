import { Button } from 'antd';
import { useMemo, useState } from 'react';
import { spanTree } from '../../../../trace/spans/spanTree.ts';
import type { SpanList, Trace } from '../../shared/api/types.ts';
import { formatDuration, microsOf } from '../../shared/model/time.ts';
import { foldSpans } from './foldSpans.ts';
import { periodOf } from './periodOf.ts';
import { type Axis, SpanRow } from './spanRow.tsx';
import { spanTexts } from './texts.ts';
import './spans.css';

/** Number of spans that a long list shows at first. */
const FEW = 12;

interface Props {
  readonly trace: Pick<Trace, 'txId' | 'startedAt'>;
  readonly spans: SpanList;
  readonly axis: Axis;
}

/** Shows the applications' spans of the transaction as a tree of calls on the time axis. */
export function SpanRows({ trace, spans, axis }: Props) {
  const text = spanTexts.useText();
  const { items, truncated, hidden } = spans;
  const nodes = useMemo(() => spanTree(items), [items]);
  const few = useMemo(() => foldSpans(nodes, trace.txId, FEW), [nodes, trace.txId]);
  const [isWhole, setWhole] = useState(false);
  const [open, setOpen] = useState<string | null>(null);
  return (
    <section className="spans" aria-labelledby="h-spans">
      <h3 id="h-spans">{text('title')}</h3>
      <p className="muted">
        {items.length > 0 && text('claims')} {hidden !== undefined && text('hidden')}
      </p>
      <ClockNote trace={trace} items={items} />
      <ol className={axis.isNarrow ? 'narrow' : undefined} style={{ width: axis.right }}>
        {axis.ticks.map((left) => (
          <li key={left} className="span-tick" aria-hidden="true" style={{ left }} />
        ))}
        {(isWhole ? nodes : few).map((node) => {
          const { record } = node.span;
          const isOpen = record === open;
          return (
            <SpanRow
              key={record}
              node={node}
              txId={trace.txId}
              axis={axis}
              isOpen={isOpen}
              onOpen={() => setOpen(isOpen ? null : record)}
            />
          );
        })}
      </ol>
      {few.length < nodes.length && (
        <Button className="more-spans" size="small" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? text('fewer') : text('all', { count: nodes.length })}
        </Button>
      )}
      {truncated && <p className="muted">{text('truncated', { count: items.length })}</p>}
    </section>
  );
}

/** Shows a note if the transaction did not begin during the applications' spans. */
function ClockNote({ trace, items }: { readonly trace: Pick<Trace, 'startedAt'>; readonly items: SpanList['items'] }) {
  const text = spanTexts.useText();
  const began = microsOf(trace.startedAt);
  if (began === null || items.length === 0) {
    return null;
  }
  const periods = items.map(periodOf);
  const after = began - Math.max(...periods.map(({ end }) => end));
  const before = Math.min(...periods.map(({ start }) => start)) - began;
  if (after <= 0 && before <= 0) {
    return null;
  }
  return (
    <p className="warn-text">
      {text(after > 0 ? 'allBefore' : 'allAfter', { duration: formatDuration(Math.max(after, before)) })}
    </p>
  );
}
