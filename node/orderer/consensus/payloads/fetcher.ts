import { hex } from '#base/bytes.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { PayloadContext } from './payloadContext.ts';
import { ANSWER_MS, encodePayloadMessage, firstRequest, MESSAGE_BYTES, type PayloadMessage } from './payloadMessage.ts';
import { type Payload, type PayloadId, payloadOf } from './reference.ts';

interface Question {
  readonly to: number;
  readonly request: number;
  readonly missing: Set<string>;
  /** Call this when an answer arrives. It restarts the timeout. */
  readonly heard: () => void;
  readonly end: () => void;
}

/** The number of blocks to search. A message that Kafka has just delivered is in the next block, or starts the one after it. */
const CANDIDATE_BLOCKS = 2;
/** An orderer that was offline also gets later blocks up to this size, so that it needs no round trip for each block. */
const READ_AHEAD_BYTES = 4 * 1024 * 1024;

/** Finds the payloads of ordered IDs: in this orderer's store, or else at the other consenters. One `resolve` at a time. */
export class Fetcher {
  readonly #context: PayloadContext;
  /** The payloads from the last fetches. They can include whole blocks, which are needed next. */
  readonly #fetched = new Map<string, Uint8Array>();
  #question: Question | null = null;
  #request = firstRequest();
  /** This consenter is asked first, so that a silent consenter costs only one timeout. */
  #lastHelper: number | null = null;

  constructor(context: PayloadContext) {
    this.#context = context;
  }

  /**
   * @param ids ordered for the next block of this orderer's ledger, or the one after it
   * @throws OrdererError `unavailable` if a payload is still missing after each consenter was asked once; the signal's reason
   */
  async resolve(ids: readonly PayloadId[], others: readonly number[], signal: AbortSignal): Promise<Uint8Array[]> {
    const { store, metrics } = this.#context;
    const stored = ids.map(({ hash }) => store.get(hash));
    if (!stored.includes(null)) {
      return stored as Uint8Array[];
    }
    const count = stored.filter((bytes) => bytes === null).length;
    const known = ids.map(({ hash }, index) => stored[index] ?? this.#fetched.get(hash) ?? null);
    if (!known.includes(null)) {
      metrics.fetched(count);
      return known as Uint8Array[];
    }
    const missing = new Set(ids.filter((_, index) => known[index] === null).map(({ hash }) => hash));
    this.#fetched.clear();
    for (const to of others.toSorted((a, b) => Number(b === this.#lastHelper) - Number(a === this.#lastHelper))) {
      signal.throwIfAborted();
      await this.#ask(to, missing, signal);
      if (missing.size === 0) {
        this.#lastHelper = to;
        metrics.fetched(count);
        return ids.map(({ hash }, index) => known[index] ?? (this.#fetched.get(hash) as Uint8Array));
      }
    }
    signal.throwIfAborted();
    throw new OrdererError(
      'unavailable',
      `no reachable consenter has ${missing.size} of the ordered payloads, such as that with SHA-256 ${[...missing][0]}. A majority of the consenters has stored them: start those that are down, with their Consensus.WALDir. If this orderer was joined with an old block, remove the channel and join it with the last configuration block`,
    );
  }

  answered(from: number, { kind, request, items }: Required<PayloadMessage>): void {
    const question = this.#question;
    if (question?.to !== from || question.request !== request) {
      return;
    }
    question.heard();
    for (const { hash, bytes } of items.map(payloadOf)) {
      question.missing.delete(hash);
      this.#fetched.set(hash, bytes);
    }
    if (kind === 'end') {
      question.end();
    }
  }

  /** Call this when payloads arrive for the store. A consenter outside the majority can receive an ID before its payload. */
  arrived(payloads: readonly Payload[]): void {
    const question = this.#question;
    if (question === null) {
      return;
    }
    const wanted = payloads.filter(({ hash }) => question.missing.delete(hash));
    wanted.forEach(({ hash, bytes }) => this.#fetched.set(hash, bytes));
    if (wanted.length > 0 && question.missing.size === 0) {
      question.end();
    }
  }

  streamFailed(to: number): void {
    if (this.#question?.to === to) {
      this.#question.end();
    }
  }

  #ask(to: number, missing: Set<string>, signal: AbortSignal): Promise<void> {
    const { link, clock, support } = this.#context;
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => resolve();
    let timer = clock.after(ANSWER_MS, end);
    const heard = (): void => {
      timer.cancel();
      timer = clock.after(ANSWER_MS, end);
    };
    const request = ++this.#request;
    this.#question = { to, request, missing, heard, end };
    signal.addEventListener('abort', end);
    const items = Array.from(missing, (hash) => Buffer.from(hash, 'hex'));
    link.sendPayloads(to, encodePayloadMessage({ kind: 'fetch', request, position: support.height, items })).catch(end);
    return promise.finally(() => {
      timer.cancel();
      signal.removeEventListener('abort', end);
      this.#question = null;
    });
  }
}

/** Answers another consenter's `fetch` with what this orderer has. @throws errors of the ledger and of the stream */
export async function answerFetch(context: PayloadContext, to: number, fetch: Required<PayloadMessage>): Promise<void> {
  const send = (kind: 'found' | 'end', items: readonly Uint8Array[]): Promise<void> =>
    context.link.sendPayloads(to, encodePayloadMessage({ kind, request: fetch.request, items }));
  let items: Uint8Array[] = [];
  let bytes = 0;
  for await (const envelope of find(context, new Set(fetch.items.map(hex)), fetch.position)) {
    items.push(envelope);
    bytes += envelope.length;
    if (bytes >= MESSAGE_BYTES) {
      await send('found', items);
      [items, bytes] = [[], 0];
    }
  }
  await send('end', items);
}

/** A payload leaves the store only when the ledger has every block that could hold it, so the store or the ledger has it. */
async function* find(
  { store, support }: PayloadContext,
  wanted: Set<string>,
  height: number,
): AsyncGenerator<Uint8Array, void> {
  function* fromStore(): Generator<Uint8Array, void> {
    for (const hash of wanted) {
      const bytes = store.get(hash);
      if (bytes !== null) {
        wanted.delete(hash);
        yield bytes;
      }
    }
  }
  const envelopesOf = async (number: number) => (await support.block(number))?.data ?? [];
  const end = height + CANDIDATE_BLOCKS;
  if (support.height <= end) {
    yield* fromStore();
    for (let number = height; number < end && wanted.size > 0; number++) {
      yield* (await envelopesOf(number)).filter((bytes) => wanted.delete(payloadOf(bytes).hash));
    }
    return;
  }
  // Send whole blocks, because the requesting orderer was offline and lacks them.
  for (
    let number = height, bytes = 0;
    number < end || (number < support.height && bytes < READ_AHEAD_BYTES);
    number++
  ) {
    for (const envelope of await envelopesOf(number)) {
      bytes += envelope.length;
      yield envelope;
    }
  }
}
