import { Writable } from 'node:stream';
import type { MessagePort } from 'node:worker_threads';
import type { Download } from '../http/sendExport.ts';
import type { ReadMessage } from './messages.ts';

/** While the client reads one part, the worker prepares about this many further bytes. */
const AHEAD_BYTES = 256 * 1024;

/** Stands in a worker for the response of a download. */
export class RelayedResponse extends Writable implements Download {
  readonly req: { readonly method: string };
  readonly #port: MessagePort;

  constructor(port: MessagePort, method: string) {
    super({ highWaterMark: AHEAD_BYTES });
    this.#port = port;
    this.req = { method };
  }

  status(status: number): this {
    return this.#send({ type: 'status', status });
  }

  attachment(fileName: string): this {
    return this.#send({ type: 'attachment', fileName });
  }

  set(headers: Readonly<Record<string, string>>): this {
    return this.#send({ type: 'headers', headers });
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: () => void): void {
    this.#port.once('message', () => done());
    this.#send({ type: 'part', bytes: Buffer.concat(chunks.map(({ chunk }) => chunk)) });
  }

  #send(message: ReadMessage): this {
    this.#port.postMessage(message, []);
    return this;
  }
}
