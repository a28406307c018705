import type { SpanList } from '#trace/spans/span.ts';
import type { Visibility } from '#trace/visibility.ts';
import { starterOf } from '#trace/organizationOf.ts';
import type { TraceStore } from '../traceStore.ts';
import { isOwn } from '#trace/search/view.ts';

/** Number of transactions per search. */
const AT_ONCE = 100;

export const HIDDEN_SPANS: SpanList = { items: [], truncated: false, hidden: ['spans'] };

/**
 * The spans of a transaction of the viewer's organisation. An OpenTelemetry trace can contain several transactions, and anybody can compute
 * the trace IDs that FTL derives. So if a trace also names a transaction of another organisation, its spans are hidden.
 */
export async function spansSeenBy(
  { organizations, channels }: Visibility,
  store: Pick<TraceStore, 'traces'>,
  { items: spans, truncated }: SpanList,
): Promise<SpanList> {
  const named = [...new Set(spans.flatMap(({ txId }) => txId ?? []))];
  const others = new Set<string>();
  for (let at = 0; at < named.length; at += AT_ONCE) {
    const { items } = await store.traces({ txId: named.slice(at, at + AT_ONCE), limit: 1000 });
    for (const trace of items) {
      if (!isOwn({ organizations }, starterOf(trace)) || channels?.includes(trace.channel) === false) {
        others.add(trace.txId);
      }
    }
  }
  const hidden = new Set(spans.flatMap(({ traceId, txId = '' }) => (others.has(txId) ? [traceId] : [])));
  return hidden.size === 0
    ? { items: spans, truncated }
    : { items: spans.filter(({ traceId }) => !hidden.has(traceId)), truncated, hidden: ['spans'] };
}
