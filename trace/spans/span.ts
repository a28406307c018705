import { z } from 'zod';
import { AttributeValue, SPAN_KINDS, SPAN_STATUSES } from '../record/record.ts';

const Attributes = z.record(z.string(), AttributeValue);

/** A span of OpenTelemetry, as an application or an instrumented node reported it. No node of the network confirms it. */
export const Span = z.object({
  traceId: z.string(),
  spanId: z.string(),
  parentId: z.string().nullable().describe('Null for the first span of a trace'),
  name: z.string(),
  kind: z.enum(SPAN_KINDS),
  status: z.enum(SPAN_STATUSES),
  service: z.string().nullable().describe('`service.name`; null if the application does not set it'),
  startedAt: z.string().describe('By the clock of the application'),
  durationUs: z.number(),
  error: z.string().optional(),
  channel: z.string().describe('The channel that the span names').optional(),
  txId: z.string().describe('The transaction that the span names').optional(),
  attributes: Attributes,
  resource: Attributes.describe('Attributes of the service'),
  events: z.array(z.object({ at: z.string(), name: z.string(), attributes: Attributes })),
  links: z.array(z.object({ traceId: z.string(), spanId: z.string() })),
  truncated: z
    .literal(true)
    .describe('Attributes, events or links are missing, because there were too many or they were too long')
    .optional(),
  record: z.string().describe('ID of the record. Unlike `spanId`, it is always unique'),
});
export type Span = z.infer<typeof Span>;

/** Maximum number of spans in a list. Spans that name the transaction take precedence, then the earliest. */
export const MAX_SPANS = 2000;

export const SpanList = z.object({
  items: z.array(Span).describe('In time order'),
  truncated: z.boolean().describe(`Whether there are more than ${MAX_SPANS} spans, or longer ones than fit`),
  hidden: z.array(z.literal('spans')).describe('Present if there are spans that the user may not see').optional(),
});
/** The spans that belong to a transaction. */
export interface SpanList {
  readonly items: readonly Span[];
  readonly truncated: boolean;
  readonly hidden?: readonly 'spans'[];
}

export const NO_SPANS: SpanList = { items: [], truncated: false };
