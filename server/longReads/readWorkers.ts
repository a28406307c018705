import { on } from 'node:events';
import { getCompileCacheDir } from 'node:module';
import { dirname } from 'node:path';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Response } from 'express';
import type { Piscina } from 'piscina';
import { WORKER_LIMITS } from '#base/workerLimits.ts';
import { optionNames } from '#trace/texts/optionNames.ts';
import type { ContentsTrail } from '../access/recordContents.ts';
import type { Answer, Call } from '../http/answer.ts';
import { sendParts } from '../http/sendExport.ts';
import { type ReadMessage, type ReadSource, type ReadTask, restoreProblem } from './messages.ts';

/** The HTTP exchange that a call belongs to. */
export interface Client {
  /** For a tool of MCP, it is the response to the whole message. */
  readonly response: Response;
  readonly trail: ContentsTrail;
}

/** A long read, with all that a worker needs for it. */
export interface WorkerRead extends Call, Client {
  readonly source: ReadSource;
}

/** A pool of threads that run whole handlers on read-only connections. The main thread only passes their bytes on. */
export class ReadWorkers {
  /** The stores that a thread may have open. */
  readonly files = new Set<string>();
  readonly #pool: Promise<Piscina<ReadTask, void>>;
  readonly #onFailure: (error: unknown) => void;
  readonly #stopped = new AbortController();

  /**
   * @param readsAtOnce each thread takes turns between its reads, so that a short one does not wait for the end of an export
   * @param onFailure called if a thread cannot start, or ends
   */
  constructor(threads: number, readsAtOnce: number, onFailure: (error: unknown) => void) {
    this.#onFailure = (error) => {
      if (!this.#stopped.signal.aborted) {
        onFailure(error);
      }
    };
    const compiled = getCompileCacheDir();
    this.#pool = import('piscina').then(({ Piscina: Pool }) =>
      new Pool<ReadTask, void>({
        filename: new URL('./readWorker.ts', import.meta.url).href,
        name: 'read',
        minThreads: 1,
        maxThreads: threads,
        idleTimeout: Infinity,
        concurrentTasksPerWorker: readsAtOnce,
        // With atomics, a thread without tasks would sleep, although it may still be building an index of the ledger.
        atomics: 'disabled',
        recordTiming: false,
        resourceLimits: WORKER_LIMITS,
        workerData: optionNames(),
        // A thread does not inherit the cache of compiled code, which halves the time of its start.
        ...(compiled !== undefined && { env: { ...process.env, NODE_COMPILE_CACHE: dirname(compiled) } }),
      }).on('error', this.#onFailure),
    );
    this.#pool.catch(this.#onFailure);
  }

  /** @throws the handler's error, the signal's reason, or the reason given to `stop` */
  async run(read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    const { operation, input, response, source } = read;
    const signal = AbortSignal.any([clientGone, this.#stopped.signal]);
    const { port1: own, port2: port } = new MessageChannel();
    const { params, query, principal } = input;
    const task = { source, operationId: operation.id, method: response.req.method, params, query, principal, port };
    this.files.add(source.file);
    // The pool takes a list, although its types say otherwise.
    const transferList = [port] as never;
    this.#pool.then((pool) => pool.run(task, { transferList })).catch(this.#onFailure);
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

  /** Ends the threads, which closes their connections. */
  async stop(reason: Error): Promise<void> {
    this.#stopped.abort(reason);
    await this.#pool.then((pool) => pool.destroy()).catch(() => {});
  }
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
