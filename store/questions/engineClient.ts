import { fork } from 'node:child_process';
import { giveWay } from '#base/priority.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import type { LedgerFacts } from '#ledger/tables/ledgerFacts.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { indexError } from '../errors.ts';
import { EngineEndedError } from './engineEnded.ts';
import type { EngineMethod, EngineReply, EngineRequest } from './engineMessages.ts';
import { MAX_QUESTION_MS, QuestionRefusal, tooLarge, tooSlow } from './limits.ts';
import { sourceId, type SourceName } from './sourceExtent.ts';
import type { TableEngine } from './tableEngine.ts';

/** The process ends a slow question itself, and keeps its facts. It is killed if it is this much later. */
const GRACE_MS = 5 * SECOND_MS;
const HEAP_MB = 256;

/** The processes of this thread that have not exited yet, each with its exit. */
const running = new Map<EngineClient, Promise<void>>();

/** Ends all processes of this thread, even in the middle of a question. Resolves when they have exited. */
export async function endEngineProcesses(): Promise<void> {
  running.keys().forEach((engine) => engine.end());
  await Promise.all(running.values());
}

/**
 * A child process with a copy of one account's facts. Only killing a process stops SQLite in the middle of a statement, and frees all its
 * memory. It takes one request at a time.
 */
export class EngineClient {
  hasEnded = false;
  readonly #child = fork(new URL('./engineProcess.ts', import.meta.url), {
    execArgv: [`--max-old-space-size=${HEAP_MB}`, '--max-semi-space-size=8'],
    // JSON would escape each value once more, which costs twice as much.
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  /** By source: the stamp of its facts, and the last place that was copied. */
  readonly #copied = new Map<string, { readonly stamp: string; place: number }>();
  #pending: PromiseWithResolvers<EngineReply> | undefined;

  constructor() {
    const { promise: exit, resolve } = Promise.withResolvers<void>();
    running.set(this, exit);
    // Unlike `exit`, this event also comes if the process could not start.
    this.#child.once('close', () => {
      running.delete(this);
      resolve();
    });
    this.#child.on('message', (reply: EngineReply) => this.#pending?.resolve(reply));
    this.#child.on('error', (error) => this.end(new EngineEndedError(error)));
    // Node aborts if its heap is full.
    this.#child.on('exit', (status, signal) =>
      this.end(
        signal === 'SIGABRT'
          ? tooLarge()
          : new EngineEndedError(new Error(`the process for questions ended with ${signal ?? status}`)),
      ),
    );
    // The timer of a request keeps a command alive, and an idle process must not.
    this.#child.unref();
    this.#child.channel?.unref();
  }

  end(reason: Error = new Error('the process for questions was stopped')): void {
    this.hasEnded = true;
    this.#child.kill('SIGKILL');
    this.#pending?.reject(reason);
  }

  /** @throws QuestionRefusal */
  async request<Method extends EngineMethod>(
    method: Method,
    ...input: Parameters<TableEngine[Method]>
  ): Promise<ReturnType<TableEngine[Method]>> {
    this.#pending = Promise.withResolvers();
    const timer = setTimeout(() => this.end(tooSlow()), MAX_QUESTION_MS + GRACE_MS);
    this.#child.send({ method, input } satisfies EngineRequest);
    const reply = await this.#pending.promise.finally(() => clearTimeout(timer));
    if ('refusal' in reply || 'failure' in reply) {
      // A page of facts may have been added only in part.
      if (method === 'add' || 'failure' in reply) {
        this.end();
      }
      throw 'refusal' in reply ? new QuestionRefusal(verbatim(reply.refusal)) : new Error(reply.failure);
    }
    return reply.result as ReturnType<TableEngine[Method]>;
  }

  /** Sends the facts that the process lacks. If any of its facts may have expired or changed, it gets all of them again. */
  async copy(source: SourceName, facts: LedgerFacts): Promise<void> {
    const [id, stamp] = [sourceId(source), facts.stamp()];
    if (this.#copied.get(id)?.stamp !== stamp) {
      await this.request('drop', id);
      this.#copied.set(id, { stamp, place: 0 });
    }
    const copied = this.#copied.get(id)!;
    let adding: Promise<unknown> = Promise.resolve();
    try {
      // The next page is read while the process adds this one.
      for await (const page of facts.pages(source.chaincode, source.type, copied.place)) {
        await adding;
        adding = this.request('add', id, page);
        adding.catch(() => {});
        copied.place = page.end;
      }
    } finally {
      await adding;
    }
    if (facts.stamp() !== stamp) {
      throw indexError('index_changed');
    }
    await giveWay();
  }
}
