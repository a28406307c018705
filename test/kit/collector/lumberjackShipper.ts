import type { ConnectionOptions } from 'node:tls';
import { LumberjackClient } from './lumberjackClient.ts';

export interface ShipperOptions {
  readonly port: number;
  readonly tls: ConnectionOptions;
  /** Connections that take windows in turn, as Filebeat's `worker` does. */
  readonly workers: number;
  readonly windowSize: number;
  /** Called after every acknowledgement with the total number of acknowledged events. */
  readonly onAcknowledged: (events: number) => void;
  /** Aborting this signal ends the retries with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Ships events like a Filebeat with several workers. It resends each window until it is acknowledged, however often the connection is cut.
 * A file's events start in order, but may arrive out of order.
 */
export async function ship(events: readonly object[], options: ShipperOptions): Promise<void> {
  const { windowSize } = options;
  const windows: object[][] = [];
  for (let at = 0; at < events.length; at += windowSize) {
    windows.push(events.slice(at, at + windowSize));
  }
  let acknowledged = 0;
  const count = (sent: number): void => {
    acknowledged += sent;
    options.onAcknowledged(acknowledged);
  };
  const workers = Array.from({ length: options.workers }, () => new Worker(options, windows, count));
  await Promise.all(workers.map((worker) => worker.run()));
}

const RETRY_MS = 50;

class Worker {
  readonly #options: ShipperOptions;
  readonly #windows: object[][];
  readonly #count: (events: number) => void;
  #client: LumberjackClient | null = null;

  constructor(options: ShipperOptions, windows: object[][], count: (events: number) => void) {
    this.#options = options;
    this.#windows = windows;
    this.#count = count;
  }

  async run(): Promise<void> {
    for (let window = this.#windows.shift(); window !== undefined; window = this.#windows.shift()) {
      for (let left = window; left.length > 0; ) {
        this.#options.signal?.throwIfAborted();
        const stored = await this.#send(left);
        this.#count(stored);
        left = left.slice(stored);
      }
    }
    this.#client?.cut();
  }

  /** Returns how many of the leading events were acknowledged, or 0 if the connection fails or is cut first. */
  async #send(events: readonly object[]): Promise<number> {
    let client = this.#client;
    try {
      client ??= await LumberjackClient.connect({ port: this.#options.port, tls: this.#options.tls });
      this.#client = client;
      const before = client.acks.length;
      try {
        await client.send(events, { compress: true });
      } catch {
        this.#client = null;
      }
      return Math.max(0, ...client.acks.slice(before));
    } catch {
      await new Promise((wake) => {
        setTimeout(wake, RETRY_MS);
      });
      return 0;
    }
  }
}
