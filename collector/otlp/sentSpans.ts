import protobuf from 'protobufjs';
import { textOfError } from '#base/errorText.ts';
import { DEFINITIONS, type SentLogRecord, type SentResource, type SentSpan } from './definitions.ts';
import type { Encoding } from './encoding.ts';
import { checkJsonLimits } from './jsonLimits.ts';
import { OtlpError } from './otlpError.ts';

export interface WithSource<T> {
  /** Null if it is larger than `MAX_SPAN_BYTES`. */
  readonly item: T | null;
  /** The same object for all spans of a resource. */
  readonly resource: SentResource;
  /** Name of the instrumentation scope. */
  readonly scope: string;
}

/** Requests with logs have the same form and field numbers as requests with spans, under other names. */
const FORMS = {
  span: { request: 'ExportTraceServiceRequest', resources: 'resourceSpans', scopes: 'scopeSpans', items: 'spans' },
  log: { request: 'ExportLogsServiceRequest', resources: 'resourceLogs', scopes: 'scopeLogs', items: 'logRecords' },
} as const;
type Kind = keyof typeof FORMS;

/** The size of a span is limited, because a span with many small attributes takes long to decode. */
const MAX_SPAN_BYTES = 1024 * 1024;
/** The limit for all resources, scopes and spans of a request: ten times the span limit, because even an empty part takes time. */
const MAX_PARTS = 200_000;
/**
 * The limit for all messages within the spans and resources of a protobuf request. An attribute has two, so it allows as many attributes as
 * the limit for JSON. They are counted after each span is decoded, because a scan without the schema would take texts for messages.
 */
const MAX_MESSAGES = 1_000_000;

/** Counts the parts of one request. @throws OtlpError `too_large` */
type Limit = <T>(parts: Iterable<T>) => Iterable<T>;

const typesOf = (definitions: string) => {
  const { root } = protobuf.parse(definitions);
  const [resource, scope, span] = ['Resource', 'InstrumentationScope', 'Span'].map((name) => root.lookupType(name));
  return { resource: resource!, scope: scope!, span: span!, log: root.lookupType('LogRecord') };
};
const PROTOBUF = typesOf(DEFINITIONS);
/** In JSON, IDs are hex digits instead of base64. */
const JSON_TYPES = typesOf(DEFINITIONS.replaceAll(/bytes (\w+_id) /g, 'string $1 '));

export const sentSpans = (body: Buffer, encoding: Encoding) => sentItems<SentSpan>('span', body, encoding);
export const sentLogRecords = (body: Buffer, encoding: Encoding) => sentItems<SentLogRecord>('log', body, encoding);

/**
 * Decodes the spans or log records of a request one by one, so that the caller can do other work in between.
 * @throws OtlpError `bad_data`, `too_large`
 */
function* sentItems<T>(kind: Kind, body: Buffer, encoding: Encoding): Generator<WithSource<T>> {
  try {
    yield* encoding === 'json' ? itemsInJson<T>(kind, body, partLimit()) : itemsInProtobuf<T>(kind, body, partLimit());
  } catch (error) {
    if (error instanceof OtlpError) {
      throw error;
    }
    const name = encoding === 'json' ? 'OTLP in JSON' : `an ${FORMS[kind].request} in protobuf`;
    throw new OtlpError('bad_data', `The body is not ${name}: ${textOfError(error)}`, { cause: error });
  }
}

/** The field numbers are those of `ExportTraceServiceRequest`, `ResourceSpans` and `ScopeSpans`. */
function* itemsInProtobuf<T>(kind: Kind, body: Buffer, limited: Limit): Generator<WithSource<T>> {
  const lastIn = (bytes: Uint8Array) => [...limited(messagesIn(bytes, 1))].at(-1) ?? new Uint8Array();
  let messages = 0;
  const counted = <Decoded>(decoded: Decoded): Decoded => {
    messages += countMessages(decoded);
    if (messages > MAX_MESSAGES) {
      throw new OtlpError('too_large', 'The request has too many attributes, events and links. Send smaller batches');
    }
    return decoded;
  };
  for (const resourceSpans of limited(messagesIn(body, 1))) {
    // The resource is decoded at its first span, after which the caller can pause.
    let resource: SentResource | undefined;
    for (const scopeSpans of limited(messagesIn(resourceSpans, 2))) {
      const { name: scope } = PROTOBUF.scope.decode(lastIn(scopeSpans)) as { readonly name?: string };
      for (const item of limited(messagesIn(scopeSpans, 2))) {
        resource ??= counted(decodeResource(lastIn(resourceSpans)));
        const isLarge = item.length > MAX_SPAN_BYTES;
        yield { item: isLarge ? null : counted(PROTOBUF[kind].decode(item) as T), resource, scope: scope ?? '' };
      }
    }
  }
}

function countMessages(value: unknown): number {
  const isMessage = value instanceof protobuf.Message;
  const parts: readonly unknown[] = isMessage ? Object.values(value) : Array.isArray(value) ? value : [];
  return parts.reduce<number>((sum, part) => sum + countMessages(part), Number(isMessage));
}

function decodeResource(bytes: Uint8Array): SentResource {
  if (bytes.length > MAX_SPAN_BYTES) {
    throw new OtlpError('too_large', 'A resource is larger than 1 MiB. Give it fewer attributes');
  }
  return PROTOBUF.resource.decode(bytes) as SentResource;
}

/** Yields the messages with a field number. */
function* messagesIn(bytes: Uint8Array, field: number): Generator<Uint8Array> {
  const reader = protobuf.Reader.create(bytes);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    // Wire type 2 is for everything with a length.
    if (tag === field * 8 + 2) {
      yield reader.bytes();
    } else {
      reader.skipType(tag & 7);
    }
  }
}

function* itemsInJson<T>(kind: Kind, body: Buffer, limited: Limit): Generator<WithSource<T>> {
  checkJsonLimits(body);
  const form = FORMS[kind];
  const request = objectIn(JSON.parse(body.toString('utf8')));
  for (const group of limited(listIn(request[form.resources]))) {
    const resource = JSON_TYPES.resource.fromObject(objectIn(group.resource)) as SentResource;
    for (const { scope, [form.items]: items } of limited(listIn(group[form.scopes]))) {
      const { name } = JSON_TYPES.scope.fromObject(objectIn(scope)) as { readonly name?: string };
      for (const item of limited(listIn(items))) {
        yield { item: JSON_TYPES[kind].fromObject(item) as T, resource, scope: name ?? '' };
      }
    }
  }
}

type JsonObject = Readonly<Record<string, unknown>>;

/** In JSON, null means a missing value. */
function objectIn(value: unknown): JsonObject {
  if (typeof (value ?? {}) !== 'object' || Array.isArray(value)) {
    throw new TypeError('an object was expected');
  }
  return (value ?? {}) as JsonObject;
}

function* listIn(value: unknown): Generator<JsonObject> {
  if (!Array.isArray(value ?? [])) {
    throw new TypeError('a list was expected');
  }
  for (const one of (value ?? []) as unknown[]) {
    yield objectIn(one);
  }
}

function partLimit(): Limit {
  let count = 0;
  return function* limited(parts) {
    for (const part of parts) {
      if (++count > MAX_PARTS) {
        throw new OtlpError('too_large', 'The request has too many resources, scopes and spans. Send smaller batches');
      }
      yield part;
    }
  };
}
