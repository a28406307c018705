import type { StoredRecord } from '#trace/record/record.ts';
import { record } from './exampleRecords.ts';

export const traceId = (digit: string) => digit.repeat(32);
export const spanId = (number: number) => number.toString(16).padStart(16, '0');

interface ExampleSpan {
  readonly trace: string;
  readonly id: number;
  readonly parent?: number;
  readonly ms?: number;
  readonly txId?: string;
  readonly channel?: string;
  readonly name?: string;
  readonly service?: string;
  readonly attributes?: Readonly<Record<string, string>>;
}

/** A span of 1.5 ms. */
export function exampleSpan(span: ExampleSpan): StoredRecord {
  const { trace, id, parent, ms = 0, txId, channel, name = `span ${id}`, service = 'shop' } = span;
  return record({
    ms,
    point: 'span',
    source: 'otlp',
    duration_us: 1500,
    ...(txId !== undefined && { tx_id: txId }),
    ...(channel !== undefined && { channel }),
    span: {
      trace_id: trace,
      span_id: spanId(id),
      ...(parent !== undefined && { parent_id: spanId(parent) }),
      name,
      kind: 'client',
      status: 'ok',
      service,
      attributes: { 'http.route': '/orders', retries: 2, ...span.attributes },
    },
  });
}
