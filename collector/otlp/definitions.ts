/**
 * The messages of OTLP that FTL reads and writes, with the names and numbers of
 * https://github.com/open-telemetry/opentelemetry-proto. Fields that FTL does not use are left out, so the decoder skips them.
 * `sentSpans.ts` reads the messages around the spans.
 */
export const DEFINITIONS = `
syntax = "proto3";

message Resource { repeated KeyValue attributes = 1; uint32 dropped_attributes_count = 2; }
message InstrumentationScope { string name = 1; }
message Span {
  bytes trace_id = 1;
  bytes span_id = 2;
  bytes parent_span_id = 4;
  string name = 5;
  int32 kind = 6;
  fixed64 start_time_unix_nano = 7;
  fixed64 end_time_unix_nano = 8;
  repeated KeyValue attributes = 9;
  uint32 dropped_attributes_count = 10;
  repeated Event events = 11;
  uint32 dropped_events_count = 12;
  repeated Link links = 13;
  uint32 dropped_links_count = 14;
  Status status = 15;
}
message Event {
  fixed64 time_unix_nano = 1;
  string name = 2;
  repeated KeyValue attributes = 3;
  uint32 dropped_attributes_count = 4;
}
message Link { bytes trace_id = 1; bytes span_id = 2; }
message Status { string message = 2; int32 code = 3; }
message LogRecord { AnyValue body = 5; repeated KeyValue attributes = 6; fixed64 observed_time_unix_nano = 11; }

message KeyValue { string key = 1; AnyValue value = 2; }
message AnyValue {
  oneof value {
    string string_value = 1;
    bool bool_value = 2;
    int64 int_value = 3;
    double double_value = 4;
    ArrayValue array_value = 5;
    KeyValueList kvlist_value = 6;
    bytes bytes_value = 7;
  }
}
message ArrayValue { repeated AnyValue values = 1; }
message KeyValueList { repeated KeyValue values = 1; }

// The responses of all signals have this form.
message ExportServiceResponse { PartialSuccess partial_success = 1; }
message PartialSuccess { int64 rejected = 1; string error_message = 2; }

// Errors are described with google.rpc.Status.
message RpcStatus { int32 code = 1; string message = 2; repeated Any details = 3; }
message Any { string type_url = 1; bytes value = 2; }
message RetryInfo { Duration retry_delay = 1; }
message Duration { int64 seconds = 1; }
`;

/** Every field can be missing, and can be null in a JSON request. */
type Sent<T> = { readonly [K in keyof T]?: T[K] | null };

/** A 64-bit integer. */
export interface Int64 {
  readonly low: number;
  readonly high: number;
}

/** An ID: bytes, or hex digits in JSON. */
export type SentId = Uint8Array | string;

/** Only one of the fields is set, as an own property. */
export type AnyValue = Sent<{
  stringValue: string;
  boolValue: boolean;
  intValue: Int64;
  doubleValue: number;
  arrayValue: Sent<{ values: readonly AnyValue[] }>;
  kvlistValue: Sent<{ values: readonly KeyValue[] }>;
  bytesValue: Uint8Array;
}>;

export type KeyValue = Sent<{ key: string; value: AnyValue }>;

export type SentEvent = Sent<{
  timeUnixNano: Int64;
  name: string;
  attributes: readonly KeyValue[];
  droppedAttributesCount: number;
}>;

export type SentLink = Sent<{ traceId: SentId; spanId: SentId }>;

export type SentSpan = Sent<{
  traceId: SentId;
  spanId: SentId;
  parentSpanId: SentId;
  name: string;
  kind: number;
  startTimeUnixNano: Int64;
  endTimeUnixNano: Int64;
  attributes: readonly KeyValue[];
  droppedAttributesCount: number;
  events: readonly SentEvent[];
  droppedEventsCount: number;
  links: readonly SentLink[];
  droppedLinksCount: number;
  status: Sent<{ message: string; code: number }>;
}>;

export type SentLogRecord = Sent<{ body: AnyValue; attributes: readonly KeyValue[]; observedTimeUnixNano: Int64 }>;

export type SentResource = Sent<{ attributes: readonly KeyValue[]; droppedAttributesCount: number }>;
