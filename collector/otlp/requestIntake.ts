import { setImmediate } from 'node:timers/promises';
import { orTimeout } from '#base/race.ts';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import { AttributeReader } from './attributes.ts';
import { CalledChannels } from './calledChannels.ts';
import type { Encoding, PartialSuccess } from './encoding.ts';
import type { Message } from './exchange.ts';
import type { LogStreams } from './logStreams.ts';
import type { OtlpMetrics } from './metrics.ts';
import { OtlpError } from './otlpError.ts';
import type { OtlpOptions } from './otlpOptions.ts';
import { decompress } from './requestBody.ts';
import { RequestLines } from './requestLines.ts';
import { RequestRecords } from './requestRecords.ts';
import { sentLogRecords, sentSpans } from './sentSpans.ts';
import { clientCallRecord } from './clientCallRecord.ts';
import { CLIENT_CALLS_MARK } from '#trace/record/clientCall.ts';

export interface RequestIntakeModules {
  readonly pipeline: Pick<RecordPipeline, 'addRecords' | 'room' | 'written'>;
  readonly deadLetters: Pick<DeadLetters, 'add'>;
  readonly logs: LogStreams;
  readonly metrics: OtlpMetrics;
}

/** Time after which decoding pauses for other work, such as requests for pages. */
const BUSY_MS = 10;

/** Records are added in groups of this size, because the pipeline never splits a group into several writes to the store. */
const RECORDS_AT_ONCE = 1000;

/** Stores the spans and logs of requests. */
export class RequestIntake {
  readonly #options: OtlpOptions;
  readonly #modules: RequestIntakeModules;
  readonly #reader: AttributeReader;
  readonly #channels = new CalledChannels();
  #turn: Promise<unknown> = Promise.resolve();

  constructor(options: OtlpOptions, modules: RequestIntakeModules) {
    this.#options = options;
    this.#modules = modules;
    this.#reader = new AttributeReader(options);
  }

  /**
   * Resolves when the spans are stored.
   * @throws OtlpError `busy` if that takes too long. The spans may still be stored later; if they are sent again, they are stored once.
   */
  async storeSpans(message: Message, encoding: Encoding): Promise<PartialSuccess | null> {
    const found = new RequestRecords(this.#options.maxSpans, this.#reader, this.#channels);
    await this.#store(message, async (body) => {
      await withPauses(sentSpans(body, encoding), (span) => found.add(span));
      this.#addSpans(found);
      return found.records.length + found.deadLetters.length > 0;
    });
    this.#modules.metrics.spans.inc(found.records.length);
    return found.partialSuccess;
  }

  /** Like `storeSpans`. */
  async storeLogs(message: Message, encoding: Encoding): Promise<PartialSuccess | null> {
    const { logs, metrics } = this.#modules;
    const found = new RequestLines();
    await this.#store(message, async (body) => {
      await withPauses(sentLogRecords(body, encoding), ({ item, resource }) => found.add(item, resource));
      metrics.discardedLines.inc(found.partialSuccess?.rejected ?? 0);
      let hasAdded = false;
      for (const part of found.parts.values()) {
        if (await logs.add(part)) {
          hasAdded = true;
        } else {
          found.reject('foreign', part.records);
          metrics.discardedLines.inc(part.lines.length);
        }
        await setImmediate();
      }
      // Free the decoded lines now, because the request may wait a long time for the store.
      found.parts.clear();
      return hasAdded;
    });
    return found.partialSuccess;
  }

  /** @param add returns whether it has added anything to the pipeline */
  async #store({ bytes, compression }: Message, add: (body: Buffer) => Promise<boolean>): Promise<void> {
    const { pipeline } = this.#modules;
    const deadline = performance.now() + this.#options.answerMs;
    // One request at a time, because its decoded form needs much more memory than its bytes.
    const added = this.#turn.then(async () => {
      for (let room = pipeline.room(); room !== undefined; room = pipeline.room()) {
        await before(deadline, room);
      }
      return add(await decompress(bytes, compression, this.#options));
    });
    this.#turn = added.catch(() => {});
    if ((await before(deadline, added)) && !(await before(deadline, pipeline.written()))) {
      throw new OtlpError('busy', 'FTL is stopping');
    }
  }

  #addSpans(found: RequestRecords): void {
    const { pipeline, deadLetters, metrics } = this.#modules;
    found.deadLetters.forEach((letter) => deadLetters.add(letter));
    for (let at = 0; at < found.records.length; at += RECORDS_AT_ONCE) {
      const spans = found.records.slice(at, at + RECORDS_AT_ONCE);
      const calls = spans.flatMap((span) => clientCallRecord(span) ?? []);
      pipeline.addRecords(spans.concat(calls), calls.length === 0 ? undefined : [CLIENT_CALLS_MARK, 'true']);
    }
    for (const [reason, count] of found.rejected) {
      metrics.rejected.inc({ reason }, count);
    }
    metrics.own.inc(found.own);
  }
}

async function withPauses<T>(items: Iterable<T>, take: (item: T) => void): Promise<void> {
  let pauseAt = performance.now() + BUSY_MS;
  for (const item of items) {
    take(item);
    if (performance.now() >= pauseAt) {
      await setImmediate();
      pauseAt = performance.now() + BUSY_MS;
    }
  }
}

/** @throws OtlpError `busy` if the promise does not settle in time */
function before<T>(deadline: number, promise: Promise<T>): Promise<T> {
  return orTimeout(promise, Math.max(0, deadline - performance.now()), () => {
    throw new OtlpError('busy', 'The store is busy');
  });
}
