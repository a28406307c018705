import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import { BoundedMap } from '#base/boundedMap.ts';

/** The number of traces to remember. Each takes about 300 bytes. */
const REMEMBERED = 50_000;
/** The number of recent traces that are saved, so that they are not sent again after a restart. */
const STORED = 2000;
const TRACE_BYTES = 8;
const SPAN_BYTES = 4;
const COUNT_BYTES = 4;

/**
 * Remembers which spans of the latest traces were sent, so that a trace that changes later gives only its new spans. IDs are shortened,
 * which is enough to distinguish the spans of one trace.
 */
export class SentSpans {
  /** Shortened trace ID → shortened span IDs, both in hex. The last sent trace is the last one. */
  readonly #traces = new BoundedMap<string, string>(REMEMBERED);

  /** The spans that were not sent yet. All of them, if the trace is not remembered. */
  unsent(traceId: string, spans: readonly ReadableSpan[]): readonly ReadableSpan[] {
    const sent = this.#traces.get(shortTrace(traceId));
    if (sent === undefined) {
      return spans;
    }
    const ids = new Set(sent.match(/.{8}/g));
    return spans.filter((span) => !ids.has(shortSpan(span)));
  }

  add(traceId: string, spans: readonly ReadableSpan[]): void {
    const key = shortTrace(traceId);
    const before = this.#traces.get(key) ?? '';
    this.#traces.set(key, before + spans.map(shortSpan).join(''));
  }

  /** Returns the latest traces as text, for `restore`. */
  serialise(): string {
    const latest = [...this.#traces].slice(-STORED);
    return Buffer.concat(
      latest.map(([trace, spans]) => {
        const head = Buffer.alloc(TRACE_BYTES + COUNT_BYTES);
        head.write(trace, 'hex');
        head.writeUInt32BE(spans.length / 2 / SPAN_BYTES, TRACE_BYTES);
        return Buffer.concat([head, Buffer.from(spans, 'hex')]);
      }),
    ).toString('base64');
  }

  restore(text: string): void {
    const bytes = Buffer.from(text, 'base64');
    for (let at = 0; at + TRACE_BYTES + COUNT_BYTES <= bytes.length; ) {
      const spansAt = at + TRACE_BYTES + COUNT_BYTES;
      const end = spansAt + bytes.readUInt32BE(at + TRACE_BYTES) * SPAN_BYTES;
      this.#traces.set(bytes.toString('hex', at, at + TRACE_BYTES), bytes.toString('hex', spansAt, end));
      at = end;
    }
  }
}

const shortTrace = (traceId: string) => traceId.slice(0, 2 * TRACE_BYTES);
const shortSpan = (span: ReadableSpan) => span.spanContext().spanId.slice(0, 2 * SPAN_BYTES);
