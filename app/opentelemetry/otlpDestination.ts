import { credentials, Metadata, status } from '@grpc/grpc-js';
import { DiagLogLevel, diag } from '@opentelemetry/api';
import type { ReadableSpan, SpanExporter } from '@opentelemetry/sdk-trace';
import { CodedError } from '#base/codedError.ts';
import { excerptOf } from '#base/excerpt.ts';
import { withoutPasswordOf } from '#base/urlPassword.ts';
import type { OtlpExport } from '../config/readOtlpExport.ts';

/**
 * `rejected`: the destination does not accept these spans, and maybe no others either. `too_large`: it may accept them in smaller
 * messages. `failed`: the failure does not depend on the spans.
 */
export class SpanExportError extends CodedError<'failed' | 'rejected' | 'too_large'> {
  override readonly name = 'SpanExportError';

  constructor(code: SpanExportError['code'], url: string, cause: Error) {
    super(code, withoutPasswordOf(new URL(url), `Cannot send spans to ${url}: ${describe(cause)}`));
  }
}

export interface SpanDestination {
  /** @throws SpanExportError */
  send(spans: readonly ReadableSpan[]): Promise<void>;
  close(): Promise<void>;
}

const ignored = (): void => {};
const bytesOf = (text: string | undefined) => (text === undefined ? null : Buffer.from(text));
/** Statuses that may be caused by particular spans. For HTTP: Bad Request, Unprocessable Content, Internal Server Error. */
const REJECTED: Readonly<Record<OtlpExport['protocol'], ReadonlySet<unknown>>> = {
  'http/protobuf': new Set([400, 422, 500]),
  grpc: new Set([status.INVALID_ARGUMENT, status.FAILED_PRECONDITION, status.INTERNAL]),
};
const CONTENT_TOO_LARGE = 413;
const TOO_LARGE_GRPC: ReadonlySet<unknown> = new Set([status.RESOURCE_EXHAUSTED, status.OUT_OF_RANGE]);
/** The error text must match too, because RESOURCE_EXHAUSTED also signals rate limits, which more messages would make worse. */
const TOO_LARGE_TEXT = /larger than|too large|exceeds (the )?max/i;
const MAX_RESPONSE_TEXT = 200;

/** An error of the exporters. `data` is the body of an HTTP response. */
type ExporterError = Error & { readonly code?: unknown; readonly data?: unknown; readonly errors?: readonly Error[] };

/**
 * The warning about the last response. The exporters only warn of a body that is not protobuf and of rejected spans, right before they report success.
 * All exporters share this logger, because OpenTelemetry has one for the process.
 */
let responseWarning: readonly unknown[] = [];

/** Returns the warning and resets it for the next response. */
function takeResponseWarning(): readonly unknown[] {
  const warning = responseWarning;
  responseWarning = [];
  return warning;
}

/** The body of a response that the exporter could not decode; null for other warnings. */
function undecodedBody(warning: readonly unknown[]): string | null {
  const body = warning.find((part) => part instanceof Uint8Array);
  return body === undefined ? null : new TextDecoder().decode(body);
}

/** Some collectors respond to protobuf with a line break, or in JSON. */
function isOtlpResponse(body: string): boolean {
  try {
    const json: unknown = JSON.parse(body.trim() || '{}');
    if (typeof json !== 'object' || json === null || Array.isArray(json)) {
      return false;
    }
    return Object.keys(json).length === 0 || 'partialSuccess' in json || 'partial_success' in json;
  } catch {
    return false;
  }
}

const describeForeignBody = (body: string): string =>
  /^\s*</.test(body) ? 'the response is a web page, not OTLP' : `the response is not OTLP (${readableText(body)})`;

/** The number of spans that a partial success rejected; 0 for other warnings. */
const rejectedSpans = (warning: readonly unknown[]): number =>
  Number(/"rejected(?:Spans|_spans)"\s*:\s*"?(\d+)/.exec(warning.join(' '))?.[1] ?? 0);

/**
 * A collector or tracing system that accepts OTLP.
 * @param onWarning called with warnings of the exporters, for example if the destination accepted only some of the spans
 */
export async function openDestination(
  options: OtlpExport,
  onWarning: (message: string) => void,
): Promise<SpanDestination> {
  diag.setLogger(
    {
      error: (...parts) => onWarning(parts.join(' ')),
      warn: (...parts) => {
        if (undecodedBody(parts) !== null || rejectedSpans(parts) > 0) {
          responseWarning = parts;
        } else {
          onWarning(parts.join(' '));
        }
      },
      info: ignored,
      debug: ignored,
      verbose: ignored,
    },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
  const exporter = options.protocol === 'grpc' ? await grpcExporter(options) : await httpExporter(options);
  return {
    send: (spans) =>
      new Promise((resolve, reject) => {
        exporter.export([...spans], ({ error }) => {
          const warning = takeResponseWarning();
          const body = undecodedBody(warning);
          const rejected = rejectedSpans(warning);
          const partialSuccess = body ?? warning.join(' ');
          if (body !== null && !isOtlpResponse(body)) {
            reject(new SpanExportError('failed', options.url, new Error(describeForeignBody(body))));
          } else if (error !== undefined) {
            reject(new SpanExportError(codeOf(error, options.protocol), options.url, error));
          } else if (rejected > 0 && rejected >= spans.length) {
            reject(new SpanExportError('rejected', options.url, new Error(partialSuccess)));
          } else {
            if (rejected > 0) {
              // The response does not say which spans were rejected, so none can be sent again.
              onWarning(partialSuccess);
            }
            resolve();
          }
        });
      }),
    close: () => exporter.shutdown(),
  };
}

function codeOf({ code, message }: ExporterError, protocol: OtlpExport['protocol']): SpanExportError['code'] {
  if (protocol === 'grpc' ? TOO_LARGE_GRPC.has(code) && TOO_LARGE_TEXT.test(message) : code === CONTENT_TOO_LARGE) {
    return 'too_large';
  }
  return REJECTED[protocol].has(code) ? 'rejected' : 'failed';
}

/** Adds details, because HTTP errors have only the status text, and the error for a host with several addresses has no message. */
function describe({ code, message, data, errors = [] }: ExporterError): string {
  const text = message === '' ? errors.map((one) => one.message).join('; ') : message;
  const protocol = otherProtocol(text);
  if (protocol !== null) {
    return `${text}. The destination may use another protocol: set otlpExportProtocol to ${protocol}, use its other port, or write https:// if it uses TLS`;
  }
  const summary =
    (typeof code === 'number' && !text.includes(String(code)) ? `${code} ${text}` : text) || 'no response';
  const body = typeof data === 'string' ? readableText(data) : '';
  const advice = /HTTP request .*HTTPS/.test(body) ? '. The destination uses TLS: write https:// in otlpExport' : '';
  return `${summary}${body === '' || body === summary ? '' : ` (${body})`}${advice}`;
}

/** The body of an error is a web page, a text, or a `google.rpc.Status` in protobuf, whose message is readable. */
function readableText(body: string): string {
  const start = body.slice(0, 10 * MAX_RESPONSE_TEXT);
  const text = /<title>([^<]*)</i.exec(start)?.[1] ?? start;
  return excerptOf(text.replaceAll(/[\p{C}\s\uFFFD]+/gu, ' ').trim(), MAX_RESPONSE_TEXT);
}

/** Detects from an error that the destination uses the other protocol: HTTP/2 for the HTTP exporter, or HTTP/1.1 for the gRPC one. */
function otherProtocol(message: string): OtlpExport['protocol'] | null {
  if (/Parse Error: Expected HTTP/.test(message)) {
    return 'grpc';
  }
  return /Protocol error/i.test(message) ? 'http/protobuf' : null;
}

async function httpExporter({ url, headers, compression, tls }: OtlpExport): Promise<SpanExporter> {
  const { OTLPTraceExporter } = await import('@opentelemetry/exporter-trace-otlp-proto');
  return new OTLPTraceExporter({
    url,
    headers: { ...headers },
    compression: compression as never,
    httpAgentOptions: { keepAlive: true, ...tls },
  });
}

async function grpcExporter({ url, headers, compression, tls }: OtlpExport): Promise<SpanExporter> {
  const { OTLPTraceExporter } = await import('@opentelemetry/exporter-trace-otlp-grpc');
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(headers)) {
    metadata.set(name, value);
  }
  return new OTLPTraceExporter({
    url,
    metadata,
    compression: compression as never,
    credentials: url.startsWith('https:')
      ? credentials.createSsl(bytesOf(tls.ca), bytesOf(tls.key), bytesOf(tls.cert))
      : credentials.createInsecure(),
  });
}
