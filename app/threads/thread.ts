import { type MessagePort, Worker, workerData } from 'node:worker_threads';
import { WORKER_LIMITS } from '#base/workerLimits.ts';
import { type CopiedError, copyError, restoreError } from '#store/copiedError.ts';
import { StoreError } from '#store/errors.ts';
import { nameOptions, type OptionNames, optionNames } from '#trace/texts/optionNames.ts';

/** The functions that a thread offers. Arguments and results are copied, so they should be small. */
type Functions<T> = { readonly [Name in keyof T]: (...values: never[]) => Promise<unknown> };

interface Call {
  readonly id: number;
  readonly name: string;
  readonly values: readonly unknown[];
}

type Message =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: CopiedError }
  | { readonly network: number; readonly event: unknown };

/** A worker thread that works for any number of networks. Its module calls `serve`. */
export class Thread<Api extends Functions<Api>, Event = never> {
  readonly #worker: Worker;
  readonly #calls = new Map<number, PromiseWithResolvers<never>>();
  readonly #listeners: ((event: Event) => void)[] = [];
  #nextId = 0;
  #end: Error | null = null;

  /** @param onFailure called if the thread ends before `stop` */
  constructor(module: URL, onFailure: (error: Error) => void) {
    this.#worker = new Worker(module, { resourceLimits: WORKER_LIMITS, workerData: optionNames() });
    const fail = (error: Error): void => {
      if (this.#end === null) {
        this.#rejectAll(error);
        onFailure(error);
      }
    };
    this.#worker.on('message', (message: Message) => this.#receive(message));
    this.#worker.on('error', fail);
    this.#worker.on('exit', (code) => fail(new Error(`The thread exited with code ${code}.`)));
  }

  /** Returns the number by which the thread knows a network. */
  join(listener: (event: Event) => void = () => {}): number {
    return this.#listeners.push(listener) - 1;
  }

  /** Also rejects if the thread ends. */
  async call<Name extends keyof Api & string>(
    name: Name,
    ...values: Parameters<Api[Name]>
  ): Promise<Awaited<ReturnType<Api[Name]>>> {
    if (this.#end !== null) {
      throw this.#end;
    }
    const call: Call = { id: this.#nextId++, name, values };
    const answer = Promise.withResolvers<never>();
    this.#worker.postMessage(call, []);
    this.#calls.set(call.id, answer);
    return answer.promise;
  }

  async stop(): Promise<void> {
    this.#rejectAll(new StoreError('closed', 'The thread has stopped.'));
    await this.#worker.terminate();
  }

  #receive(message: Message): void {
    if ('event' in message) {
      this.#listeners[message.network]?.(message.event as Event);
      return;
    }
    const answer = this.#calls.get(message.id);
    this.#calls.delete(message.id);
    if ('error' in message) {
      answer?.reject(restoreError(message.error));
    } else {
      answer?.resolve(message.result as never);
    }
  }

  #rejectAll(error: Error): void {
    this.#end ??= error;
    this.#calls.forEach(({ reject }) => reject(error));
    this.#calls.clear();
  }
}

/** Answers the calls of a `Thread`. From now on, the messages of this thread name options as those of the main thread do. */
export function serve<Api extends Functions<Api>>(port: MessagePort, api: Api): void {
  nameOptions(workerData as OptionNames | undefined);
  const answer = async ({ id, name, values }: Call): Promise<void> => {
    try {
      port.postMessage({ id, result: await api[name as keyof Api](...(values as never[])) } satisfies Message, []);
    } catch (error) {
      port.postMessage({ id, error: copyError(error) } satisfies Message, []);
    }
  };
  port.on('message', (call: Call) => void answer(call));
}

/** Sends an event to the listener that joined with this number. */
export const emit = (port: MessagePort, network: number, event: unknown): void =>
  port.postMessage({ network, event } satisfies Message, []);
