import { traceIdOf, type StoredRecord } from '../record/record.ts';
import { distinct, inTimeOrder } from '../record/recordLists.ts';
import { MAX_SPANS, type Span, type SpanList } from './span.ts';
import { reportedCalls } from './reportedCalls.ts';

/** A W3C trace context: version, trace ID, parent, flags. */
const TRACEPARENT = /^[0-9a-f]{2}-([0-9a-f]{32})-[0-9a-f]{16}-/;

interface Key {
  readonly channel: string;
  readonly txId: string;
}

/**
 * The IDs of OpenTelemetry's traces to which a transaction belongs according to its own records: the trace that FTL derives from its ID,
 * and the traces that its client sent with it.
 */
export function traceIdsIn(records: readonly StoredRecord[], { channel, txId }: Key): Set<string> {
  const ids = new Set([traceIdOf(channel, txId), ...reportedCalls(records, txId).map(({ trace }) => trace)]);
  for (const { record } of records) {
    const { tx_id: own, point, traceparent } = record.ftl;
    // Ignore the trace context of a status request, because any client can ask for the status of any transaction.
    if (own === undefined || point === 'gateway.commit_status' || typeof traceparent !== 'string') {
      continue;
    }
    const id = TRACEPARENT.exec(traceparent)?.[1];
    if (id !== undefined) {
      ids.add(id);
    }
  }
  return ids;
}

/** Whether a span names the transaction. Either of them may lack the channel. */
export function namesTransaction({ record }: StoredRecord, { channel, txId }: Key): boolean {
  const { tx_id: named, channel: namedChannel = '' } = record.ftl;
  return named === txId && (namedChannel === '' || channel === '' || namedChannel === channel);
}

/**
 * @param named spans that name the transaction
 * @param ofTraces all spans of its traces, or the earliest `MAX_SPANS` + 1
 */
export function toSpanList(named: readonly StoredRecord[], ofTraces: readonly StoredRecord[]): SpanList {
  const all = distinct([...inTimeOrder(named), ...inTimeOrder(ofTraces)]);
  return {
    items: inTimeOrder(all.slice(0, MAX_SPANS)).flatMap((record) => spanOf(record) ?? []),
    truncated: all.length > MAX_SPANS,
  };
}

/** Null if the record does not contain a span. */
export function spanOf({ id, record }: StoredRecord): Span | null {
  const { span, duration_us: durationUs = 0, error, tx_id: txId, channel } = record.ftl;
  if (span === undefined) {
    return null;
  }
  const { events = [], links = [] } = span;
  return {
    record: id,
    traceId: span.trace_id,
    spanId: span.span_id,
    parentId: span.parent_id ?? null,
    name: span.name,
    kind: span.kind,
    status: span.status,
    service: span.service ?? null,
    startedAt: record['@timestamp'],
    durationUs,
    ...(error !== undefined && { error }),
    ...(txId !== undefined && { txId }),
    ...(channel !== undefined && { channel }),
    attributes: span.attributes ?? {},
    resource: span.resource ?? {},
    events: events.map(({ at, name, attributes = {} }) => ({ at, name, attributes })),
    links: links.map(({ trace_id: traceId, span_id: spanId }) => ({ traceId, spanId })),
    ...(span.truncated === true && { truncated: true }),
  };
}
