import { approximateTime } from '#base/timestamps.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { OWN_SCOPE } from '#trace/spans/ownScope.ts';
import { EARLIEST_SPAN_US, latestPlausibleUs } from '#trace/spans/plausibleTime.ts';
import type { DeadLetterEntry } from '../pipeline/deadLetters.ts';
import type { AttributeReader } from './attributes.ts';
import { type CalledChannels, MAX_CALLED_CHANNELS } from './calledChannels.ts';
import type { SentResource, SentSpan } from './definitions.ts';
import { type PartialSuccess, partialSuccessOf } from './encoding.ts';
import type { WithSource } from './sentSpans.ts';
import { resourceOf, type SpanFault, type SpanResource, spanRecord } from './spanRecord.ts';

/** Why a valid span is implausible. */
type Doubt = 'too_early' | 'too_late' | 'too_many_channels';
export type Rejection = SpanFault | Doubt | 'too_large' | 'too_many';

const REASONS: Readonly<Record<Rejection, string>> = {
  trace_id: 'no valid trace ID',
  span_id: 'no valid span ID',
  start_time: 'no start time',
  too_early: 'a start before 2015. Send times in nanoseconds since 1970',
  too_late: 'a time more than a day in the future. Check the clocks of the sender and of FTL',
  too_many_channels: `a call on a further channel, after calls have named ${MAX_CALLED_CHANNELS} channels. Check fabric.channel, and restart FTL`,
  too_large: 'more than 1 MiB',
  too_many: 'too many other spans in the request. Send smaller batches',
};

/** Collects the records of a request. */
export class RequestRecords {
  readonly records: StoredRecord[] = [];
  /** Number of spans that are not stored, by reason. */
  readonly rejected = new Map<Rejection, number>();
  /** The implausible spans. Senders do not repeat a rejected span, so it would be lost otherwise. */
  readonly deadLetters: DeadLetterEntry[] = [];
  /** Number of spans that FTL itself has sent. */
  own = 0;
  readonly #maxSpans: number;
  readonly #reader: AttributeReader;
  readonly #channels: CalledChannels;
  /** The resource of the last span. */
  #source: { readonly sent: SentResource; readonly resource: SpanResource } | null = null;

  constructor(maxSpans: number, reader: AttributeReader, channels: CalledChannels) {
    this.#maxSpans = maxSpans;
    this.#reader = reader;
    this.#channels = channels;
  }

  add({ item: span, resource: sent, scope }: WithSource<SentSpan>): void {
    if (scope === OWN_SCOPE) {
      this.own++;
      return;
    }
    if (span === null || this.records.length + this.deadLetters.length >= this.#maxSpans) {
      this.#reject(span === null ? 'too_large' : 'too_many');
      return;
    }
    if (this.#source?.sent !== sent) {
      this.#source = { sent, resource: resourceOf(sent, this.#reader) };
    }
    const record = spanRecord(span, this.#source.resource, this.#reader);
    if (typeof record === 'string') {
      this.#reject(record);
      return;
    }
    const doubt =
      doubtOfTimes(record, Date.now() * 1000) ?? (this.#channels.admit(record) ? null : 'too_many_channels');
    if (doubt === null) {
      this.records.push(record);
    } else {
      this.#reject(doubt);
      const [reason, line] = [`a span with ${REASONS[doubt]}`, JSON.stringify(record.record)];
      this.deadLetters.push({ origin: { file: 'otlp' }, code: 'implausible_span', reason, line });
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

function doubtOfTimes({ record }: StoredRecord, nowUs: number): Doubt | null {
  const start = approximateTime(record['@timestamp']);
  if (start < EARLIEST_SPAN_US) {
    return 'too_early';
  }
  return start + (record.ftl.duration_us ?? 0) > latestPlausibleUs(nowUs) ? 'too_late' : null;
}
