import { on } from 'node:events';
import { getCompileCacheDir } from 'node:module';
import { dirname } from 'node:path';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Response } from 'express';
import type { Piscina } from 'piscina';
import { sleep } from '#base/clock.ts';
import { WORKER_LIMITS } from '#base/workerLimits.ts';
import { optionNames } from '#trace/texts/optionNames.ts';
import type { ContentsTrail } from '../access/recordContents.ts';
import { type Answer, type Call, plainInput } from '../http/answer.ts';
import type { LongRead } from '../http/longRead.ts';
import { sendParts } from '../http/sendExport.ts';
import { untilDoneOrSlow } from '../http/transport/slowClients.ts';
import { type ReadMessage, type ReadSource, type ReadTask, restoreProblem } from './messages.ts';

/** How long a thread that is to stop may take to end its child processes. It may be inside a long statement. */
const CLOSE_MS = 2000;

/** The HTTP exchange that a call belongs to. */
export interface Client {
  /** For a tool of MCP, it is the response to the whole message. */
  readonly response: Response;
  readonly trail: ContentsTrail;
}

/** A long read, with all that a worker needs for it. */
export interface WorkerRead extends Call, Client {
  readonly long: LongRead;
  readonly source: ReadSource;
}

interface Thread {
  /** A pool of one thread, because a larger pool would start its second thread only when the first is full. */
  readonly pool: Promise<Piscina<ReadTask | null, void>>;
  /** Its reads, without those of slow clients. */
  busy: number;
}

/** A pool of threads that run whole handlers on read-only connections. The main thread only passes their bytes on. */
export class ReadWorkers {
  /** The stores that a thread may have open. */
  readonly files = new Set<string>();
  readonly #threads: Thread[] = [];
  readonly #maxThreads: number;
  readonly #onFailure: (error: unknown) => void;
  readonly #stopped = new AbortController();

  /** @param onFailure called if a thread cannot start, or ends */
  constructor(maxThreads: number, onFailure: (error: unknown) => void) {
    this.#onFailure = (error) => {
      if (!this.#stopped.signal.aborted) {
        onFailure(error);
      }
    };
    this.#maxThreads = maxThreads;
    this.#startThread();
  }

  /** @throws the handler's error, the signal's reason, or the reason given to `stop` */
  run(read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    const thread = this.#threadFor(read.long);
    thread.busy++;
    const answer = this.#runIn(thread, read, clientGone);
    void untilDoneOrSlow(read.response, answer).then(() => thread.busy--);
    return answer;
  }

  /** Ends the threads and their child processes, which closes their connections. */
  async stop(reason: Error): Promise<void> {
    this.#stopped.abort(reason);
    await Promise.allSettled(this.#threads.map(async ({ pool }) => endThread(await pool)));
  }

  /** Only the first thread reads ledgers, so that no index is built twice. Another thread starts when all are busy. */
  #threadFor({ reads }: LongRead): Thread {
    if (reads === 'ledger') {
      return this.#threads[0]!;
    }
    // Among equals, the later thread is better, because the first may be building an index.
    const leastBusy = this.#threads.reduce((least, one) => (one.busy <= least.busy ? one : least));
    return leastBusy.busy > 0 && this.#threads.length < this.#maxThreads ? this.#startThread() : leastBusy;
  }

  #startThread(): Thread {
    const compiled = getCompileCacheDir();
    const pool = import('piscina').then(({ Piscina: Pool }) =>
      new Pool<ReadTask | null, void>({
        filename: new URL('./readWorker.ts', import.meta.url).href,
        name: 'read',
        minThreads: 1,
        maxThreads: 1,
        idleTimeout: Infinity,
        // A thread takes turns between all its reads, so that a short one does not wait for the end of an export.
        concurrentTasksPerWorker: Infinity,
        // With atomics, a thread without tasks would sleep, although it may still be building an index of the ledger.
        atomics: 'disabled',
        recordTiming: false,
        resourceLimits: WORKER_LIMITS,
        workerData: optionNames(),
        // A thread does not inherit the cache of compiled code, which halves the time of its start.
        ...(compiled !== undefined && { env: { ...process.env, NODE_COMPILE_CACHE: dirname(compiled) } }),
      }).on('error', this.#onFailure),
    );
    pool.catch(this.#onFailure);
    const thread = { pool, busy: 0 };
    this.#threads.push(thread);
    return thread;
  }

  async #runIn(thread: Thread, read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    const { operation, long, input, response, source } = read;
    const signal = AbortSignal.any([clientGone, this.#stopped.signal]);
    const { port1: own, port2: port } = new MessageChannel();
    const task = {
      source,
      module: long.module,
      operationId: operation.id,
      method: response.req.method,
      input: plainInput(input),
      port,
    };
    this.files.add(source.file);
    // The pool takes a list, although its types say otherwise.
    const transferList = [port] as never;
    thread.pool.then((pool) => pool.run(task, { transferList })).catch(this.#onFailure);
    try {
      const parts = receive(own, read, signal);
      // Until the first part, an error can still become a problem document.
      const first = await parts.next();
      if (operation.kind === 'json') {
        return first.value as Answer;
      }
      async function* all() {
        yield* first.done === true ? [] : [first.value];
        yield* parts;
      }
      await sendParts(response, all());
      return null;
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    } finally {
      own.close();
    }
  }
}

async function endThread(pool: Piscina<ReadTask | null, void>): Promise<void> {
  const closed = new AbortController();
  void pool
    .run(null, { name: 'close' })
    .catch(() => {})
    .then(() => closed.abort());
  await sleep(CLOSE_MS, closed.signal);
  await pool.destroy();
}

/** Applies a worker's messages to the response and the audit trail, and yields the parts of a file. */
async function* receive(
  port: MessagePort,
  { response, trail }: WorkerRead,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, Answer | null> {
  for await (const [message] of on(port, 'message', { signal }) as AsyncIterable<[ReadMessage]>) {
    switch (message.type) {
      case 'trail':
        trail[message.method](message.use);
        break;
      case 'status':
        response.status(message.status);
        break;
      case 'attachment':
        response.attachment(message.fileName);
        break;
      case 'headers':
        response.set(message.headers);
        break;
      case 'part':
        port.postMessage('next', []);
        yield message.bytes;
        break;
      case 'end':
        return message.answer;
      case 'failure':
        throw restoreProblem(message.problem);
    }
  }
  return null;
}
