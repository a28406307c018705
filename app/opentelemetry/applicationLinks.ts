import { type Link, TraceFlags } from '@opentelemetry/api';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Span } from '#trace/spans/span.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';

/** `traceparent` of W3C Trace Context, which FTL's nodes record if the client sent one. */
const TRACEPARENT = /^[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-[0-9a-f]{2}/;
const MAX_LINKS = 10;

/** Links to the spans in which the application called the nodes, and to received spans that name the transaction. */
export function applicationLinks(records: readonly StoredRecord[], spans: readonly Span[], { txId }: TraceKey): Link[] {
  const links = new Map<string, Link>();
  const add = (traceId: string, spanId: string): void => {
    if (links.size < MAX_LINKS) {
      links.set(spanId, { context: { traceId, spanId, traceFlags: TraceFlags.SAMPLED, isRemote: true } });
    }
  };
  for (const { record } of records) {
    const { point, traceparent } = record.ftl;
    const [, traceId, spanId] = (typeof traceparent === 'string' && TRACEPARENT.exec(traceparent)) || [];
    // Status calls are not linked, because any client can ask for the status of any transaction.
    if (traceId !== undefined && spanId !== undefined && point !== 'gateway.commit_status') {
      add(traceId, spanId);
    }
  }
  for (const span of spans) {
    if (span.txId === txId) {
      add(span.traceId, span.spanId);
    }
  }
  return [...links.values()];
}
