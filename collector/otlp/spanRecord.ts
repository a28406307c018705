import { ECS_VERSION, RECORD_VERSION, type RecordedSpan, SPAN_KINDS, type StoredRecord } from '#trace/record/record.ts';
import { transactionOf } from '#trace/spans/transactionAttributes.ts';
import { contentId } from '../pipeline/recordId.ts';
import { type AttributeReader, type Attributes, TextBudget } from './attributes.ts';
import { unsignedOf } from './attributeValue.ts';
import type { Int64, SentEvent, SentId, SentLink, SentResource, SentSpan } from './definitions.ts';

/** The service that sent a span. */
export interface SpanResource {
  readonly service?: string;
  readonly attributes: Attributes;
  readonly truncated: boolean;
}

/** Why a span cannot be stored. */
export type SpanFault = 'trace_id' | 'span_id' | 'start_time';

/** Maximum number of characters in the attributes and events of a span. */
const SPAN_CHARACTERS = 65_536;
/** The size limit for a resource's attributes. It is small, because they are stored with every span. */
const RESOURCE_CHARACTERS = 4096;

export function resourceOf(resource: SentResource, reader: AttributeReader): SpanResource {
  const budget = new TextBudget(RESOURCE_CHARACTERS);
  const { 'service.name': service, ...attributes } = reader.read(resource.attributes ?? [], budget);
  return {
    ...(service !== undefined && { service: String(service) }),
    attributes,
    truncated: budget.truncated || (resource.droppedAttributesCount ?? 0) > 0,
  };
}

/** Returns the record of a span. Its ID depends only on the span, so a repeated request adds nothing. */
export function spanRecord(span: SentSpan, from: SpanResource, reader: AttributeReader): StoredRecord | SpanFault {
  const traceId = idOf(span.traceId, 16);
  const spanId = idOf(span.spanId, 8);
  const start = timeOf(span.startTimeUnixNano);
  if (traceId === null) {
    return 'trace_id';
  }
  if (spanId === null) {
    return 'span_id';
  }
  if (start === null) {
    return 'start_time';
  }
  const budget = new TextBudget(SPAN_CHARACTERS);
  const attributes = reader.read(span.attributes ?? [], budget);
  const parentId = idOf(span.parentSpanId, 8);
  const name = reader.text(span.name ?? '', budget);
  const status = (['unset', 'ok', 'error'] as const)[span.status?.code ?? 0] ?? 'unset';
  const error = status === 'error' ? reader.text(span.status?.message ?? '', budget) : '';
  const end = timeOf(span.endTimeUnixNano);
  const events = reader.limited(span.events ?? [], budget).flatMap((event) => eventOf(event, reader, budget) ?? []);
  const links = reader.limited(span.links ?? [], budget).flatMap((link) => linkOf(link) ?? []);
  const isTruncated = budget.truncated || from.truncated || hasDropped(span);
  const recorded: RecordedSpan = {
    trace_id: traceId,
    span_id: spanId,
    ...(parentId !== null && { parent_id: parentId }),
    name,
    // Spans without a kind are internal. The numbers begin with 1.
    kind: SPAN_KINDS[(span.kind ?? 0) - 1] ?? 'internal',
    status,
    ...(from.service !== undefined && { service: from.service }),
    ...(Object.keys(attributes).length > 0 && { attributes }),
    ...(Object.keys(from.attributes).length > 0 && { resource: from.attributes }),
    ...(events.length > 0 && { events }),
    ...(links.length > 0 && { links }),
    ...(isTruncated && { truncated: true }),
  };
  return {
    id: contentId('span', JSON.stringify([traceId, spanId, name, String(start)])),
    record: {
      '@timestamp': timestamp(start),
      'ecs.version': ECS_VERSION,
      ftl: {
        version: RECORD_VERSION,
        point: 'span',
        source: 'otlp',
        ...transactionOf(attributes),
        // Omit a negative duration, which occurs if the clock was set back between the start and the end.
        ...(end !== null && end >= start && { duration_us: Number((end - start) / 1000n) }),
        ...(error !== '' && { error }),
        span: recorded,
      },
    },
  };
}

function eventOf(event: SentEvent, reader: AttributeReader, budget: TextBudget): SpanEvent | null {
  const time = timeOf(event.timeUnixNano);
  if (time === null) {
    budget.truncated = true;
    return null;
  }
  const attributes = reader.read(event.attributes ?? [], budget);
  const name = reader.text(event.name ?? '', budget);
  return { at: timestamp(time), name, ...(Object.keys(attributes).length > 0 && { attributes }) };
}

type SpanEvent = NonNullable<RecordedSpan['events']>[number];

function linkOf({ traceId, spanId }: SentLink): { trace_id: string; span_id: string } | null {
  const [trace, span] = [idOf(traceId, 16), idOf(spanId, 8)];
  return trace === null || span === null ? null : { trace_id: trace, span_id: span };
}

/** Whether the application's SDK has already dropped attributes, events or links because of its own limits. */
function hasDropped({ droppedAttributesCount, droppedEventsCount, droppedLinksCount }: SentSpan): boolean {
  return [droppedAttributesCount, droppedEventsCount, droppedLinksCount].some((count) => (count ?? 0) > 0);
}

/** Returns lower-case hex digits; null for IDs of another length and for zeros, which are invalid. */
function idOf(id: SentId | null | undefined, bytes: number): string | null {
  const digits = typeof id === 'string' ? id.toLowerCase() : Buffer.from(id ?? []).toString('hex');
  return digits.length === bytes * 2 && /^[0-9a-f]*[1-9a-f][0-9a-f]*$/.test(digits) ? digits : null;
}

/** Returns nanoseconds since 1970; null if the time is missing. */
function timeOf(time: Int64 | null | undefined): bigint | null {
  const nanoseconds = time ? unsignedOf(time) : 0n;
  return nanoseconds === 0n ? null : nanoseconds;
}

/** Formats a time in UTC, with microseconds. */
function timestamp(nanoseconds: bigint): string {
  const microseconds = nanoseconds / 1000n;
  const iso = new Date(Number(microseconds / 1000n)).toISOString();
  return `${iso.slice(0, -1)}${String(microseconds % 1000n).padStart(3, '0')}Z`;
}
