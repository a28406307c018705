import type { StoredRecord } from '#trace/record/record.ts';
import { OWN_SCOPE } from '#trace/spans/ownScope.ts';
import type { AttributeReader } from './attributes.ts';
import type { SentResource, SentSpan } from './definitions.ts';
import { type PartialSuccess, partialSuccessOf } from './encoding.ts';
import type { WithSource } from './sentSpans.ts';
import { resourceOf, type SpanFault, type SpanResource, spanRecord } from './spanRecord.ts';

export type Rejection = SpanFault | 'too_large' | 'too_many';

const REASONS: Readonly<Record<Rejection, string>> = {
  trace_id: 'no valid trace ID',
  span_id: 'no valid span ID',
  start_time: 'no start time',
  too_large: 'more than 1 MiB',
  too_many: 'too many other spans in the request. Send smaller batches',
};

/** Collects the records of a request. */
export class RequestRecords {
  readonly records: StoredRecord[] = [];
  /** Number of spans that are not stored, by reason. */
  readonly rejected = new Map<Rejection, number>();
  /** Number of spans that FTL itself has sent. */
  own = 0;
  readonly #maxSpans: number;
  readonly #reader: AttributeReader;
  /** The resource of the last span. */
  #source: { readonly sent: SentResource; readonly resource: SpanResource } | null = null;

  constructor(maxSpans: number, reader: AttributeReader) {
    this.#maxSpans = maxSpans;
    this.#reader = reader;
  }

  add({ item: span, resource: sent, scope }: WithSource<SentSpan>): void {
    if (scope === OWN_SCOPE) {
      this.own++;
      return;
    }
    if (span === null || this.records.length >= this.#maxSpans) {
      this.#reject(span === null ? 'too_large' : 'too_many');
      return;
    }
    if (this.#source?.sent !== sent) {
      this.#source = { sent, resource: resourceOf(sent, this.#reader) };
    }
    const record = spanRecord(span, this.#source.resource, this.#reader);
    if (typeof record === 'string') {
      this.#reject(record);
    } else {
      this.records.push(record);
    }
  }

  /** The partial success to report if some spans were rejected; otherwise null. */
  get partialSuccess(): PartialSuccess | null {
    return partialSuccessOf('spans', this.rejected, REASONS);
  }

  #reject(reason: Rejection): void {
    this.rejected.set(reason, (this.rejected.get(reason) ?? 0) + 1);
  }
}
