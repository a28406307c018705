import protobuf from 'protobufjs';

export interface WideRequest {
  readonly name: string;
  readonly contentType: string;
  readonly body: () => Buffer;
}

const json = (name: string, text: () => string): WideRequest => ({
  name: `JSON: ${name}`,
  contentType: 'application/json',
  body: () => Buffer.from(text()),
});
const binary = (name: string, body: () => Buffer): WideRequest => ({
  name: `protobuf: ${name}`,
  contentType: 'application/x-protobuf',
  body,
});

const list = (count: number, item: string): string => `[${`${item},`.repeat(count - 1)}${item}]`;
const withSpans = (spans: string): string => `{"resourceSpans":[{"scopeSpans":[{"spans":${spans}}]}]}`;

/** A field of protobuf that contains a message. */
const field = (number: number, message: Uint8Array = Buffer.alloc(0)): Buffer =>
  Buffer.from(
    protobuf.Writer.create()
      .uint32(number * 8 + 2)
      .bytes(message)
      .finish(),
  );
const repeat = (count: number, bytes: Buffer): Buffer => Buffer.alloc(count * bytes.length, bytes);
const inScope = (spans: Buffer): Buffer => field(1, field(2, spans));

/** Returns OTLP requests with many empty parts, for each place in a request where such parts can occur. */
export function wideRequests(parts: number): readonly WideRequest[] {
  const spans = 100;
  const each = Math.floor(parts / spans);
  return [
    json('spans', () => withSpans(list(parts, '{}'))),
    json('resources', () => `{"resourceSpans":${list(parts, '{}')}}`),
    json('scopes', () => `{"resourceSpans":${list(1000, `{"scopeSpans":${list(parts / 1000, '{}')}}`)}}`),
    json('attributes of a span', () => withSpans(`[{"attributes":${list(parts, '{}')}}]`)),
    json('events of many spans', () => withSpans(list(spans, `{"events":${list(each, '{}')}}`))),
    json('attributes of a resource', () => `{"resourceSpans":[{"resource":{"attributes":${list(parts, '{}')}}}]}`),
    json('lists in an unknown field', () => `{"other":${list(parts, '[]')}}`),
    json('numbers in an unknown field', () => `{"other":${list(parts, '-0')}}`),
    json('unknown fields', () => `{${'"a":0,'.repeat(Math.min(parts, 2_500_000))}"a":0}`),
    json('nested lists', () => `{"other":${'['.repeat(parts)}${']'.repeat(parts)}}`),
    binary('spans', () => inScope(repeat(parts, field(2)))),
    binary('resources', () => repeat(parts, field(1))),
    binary('scopes', () => repeat(1000, field(1, repeat(parts / 1000, field(2))))),
    binary('attributes of a span', () => inScope(field(2, repeat(parts, field(9))))),
    binary('events of many spans', () => inScope(repeat(spans, field(2, repeat(each, field(11)))))),
    binary('attributes of a resource', () =>
      field(1, Buffer.concat([field(1, repeat(parts, field(1))), field(2, field(2))])),
    ),
  ];
}
