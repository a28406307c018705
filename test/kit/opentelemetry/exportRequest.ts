import protobuf from 'protobufjs';

/** The parts of `opentelemetry/proto/collector/trace/v1/trace_service.proto` that tests read. */
const PROTO = `
syntax = "proto3";
message ExportTraceServiceRequest { repeated ResourceSpans resource_spans = 1; }
message ResourceSpans { Resource resource = 1; repeated ScopeSpans scope_spans = 2; }
message Resource { repeated KeyValue attributes = 1; }
message ScopeSpans { repeated Span spans = 2; }
message Span {
  bytes trace_id = 1; bytes span_id = 2; bytes parent_span_id = 4; string name = 5; int32 kind = 6;
  fixed64 start_time_unix_nano = 7; fixed64 end_time_unix_nano = 8;
  repeated KeyValue attributes = 9; repeated Event events = 11; repeated Link links = 13; Status status = 15;
}
message Event { fixed64 time_unix_nano = 1; string name = 2; repeated KeyValue attributes = 3; }
message Link { bytes trace_id = 1; bytes span_id = 2; }
message Status { string message = 2; int32 code = 3; }
message KeyValue { string key = 1; AnyValue value = 2; }
message AnyValue {
  oneof value { string string_value = 1; bool bool_value = 2; int64 int_value = 3; double double_value = 4; ArrayValue array_value = 5; }
}
message ArrayValue { repeated AnyValue values = 1; }
`;
const Request = protobuf.parse(PROTO).root.lookupType('ExportTraceServiceRequest');

type Value = string | number | boolean | readonly Value[];
export type Attributes = Readonly<Record<string, Value>>;

export interface ReceivedSpan {
  readonly traceId: string;
  readonly spanId: string;
  /** Empty for the first span of a trace. */
  readonly parentId: string;
  readonly name: string;
  /** Microseconds. */
  readonly start: number;
  readonly end: number;
  readonly attributes: Attributes;
  readonly resource: Attributes;
  readonly events: readonly { readonly name: string; readonly attributes: Attributes }[];
  /** `TRACE ID/SPAN ID`. */
  readonly links: readonly string[];
  /** Null unless the status is an error. */
  readonly error: string | null;
}

interface AnyValue {
  readonly arrayValue?: { readonly values?: readonly AnyValue[] };
  readonly [kind: string]: unknown;
}
type KeyValues = readonly { readonly key: string; readonly value: AnyValue }[];

function valueOf(value: AnyValue): Value {
  return value.arrayValue === undefined
    ? (Object.values(value)[0] as Value)
    : (value.arrayValue.values ?? []).map(valueOf);
}
const attributesOf = (pairs: KeyValues = []): Attributes =>
  Object.fromEntries(pairs.map(({ key, value }) => [key, valueOf(value)]));
const hexOf = (base64 = ''): string => Buffer.from(base64, 'base64').toString('hex');
const microsOf = (nanos: string): number => Number(BigInt(nanos) / 1000n);

/** The request as protobufjs decodes it. Fields with default values are absent. */
interface Decoded {
  readonly resourceSpans?: readonly {
    readonly resource: { readonly attributes?: KeyValues };
    readonly scopeSpans: readonly { readonly spans: readonly DecodedSpan[] }[];
  }[];
}
interface DecodedSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly attributes?: KeyValues;
  readonly events?: readonly { readonly name: string; readonly attributes?: KeyValues }[];
  readonly links?: readonly { readonly traceId: string; readonly spanId: string }[];
  readonly status?: { readonly code?: number; readonly message?: string };
}
const ERROR = 2;

/** Decodes the bytes of an export request of OTLP. */
export function decodeExportRequest(bytes: Uint8Array): ReceivedSpan[] {
  const request = Request.toObject(Request.decode(bytes), { longs: String, bytes: String }) as Decoded;
  return (request.resourceSpans ?? []).flatMap(({ resource, scopeSpans }) => {
    const resourceAttributes = attributesOf(resource.attributes);
    return scopeSpans.flatMap(({ spans }) => spans.map((span) => receivedSpan(span, resourceAttributes)));
  });
}

function receivedSpan(span: DecodedSpan, resource: Attributes): ReceivedSpan {
  return {
    traceId: hexOf(span.traceId),
    spanId: hexOf(span.spanId),
    parentId: hexOf(span.parentSpanId),
    name: span.name,
    start: microsOf(span.startTimeUnixNano),
    end: microsOf(span.endTimeUnixNano),
    attributes: attributesOf(span.attributes),
    resource,
    events: (span.events ?? []).map(({ name, attributes }) => ({ name, attributes: attributesOf(attributes) })),
    links: (span.links ?? []).map(({ traceId, spanId }) => `${hexOf(traceId)}/${hexOf(spanId)}`),
    error: span.status?.code === ERROR ? (span.status.message ?? '') : null,
  };
}
