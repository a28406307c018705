import type { Counter, Gauge, Registry } from 'prom-client';
import { oncePerMinute } from '#base/oncePerMinute.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

/**
 * How long a new stream waits for a place before it is refused. Node announces all streams of a burst before it reads their first
 * messages, so without this wait a busy client would fill a pool with streams that are not silent at all.
 */
const BURST_MS = 250;

export interface PoolMetrics {
  readonly held: Gauge<'pool'>;
  readonly rejected: Counter<'pool'>;
}

/** The metrics of an orderer's pools, with Fabric's names (orderer/common/server). */
export function poolMetrics(registry: Registry): Readonly<Record<'deliver' | 'broadcast', PoolMetrics>> {
  const { gauge, counter } = labelledMetrics(registry, ['pool']);
  return {
    deliver: {
      held: gauge('deliver_sessions_held', 'The number of deliver session permits currently held.'),
      rejected: counter(
        'deliver_sessions_rejected',
        'The number of deliver sessions rejected because the deliver concurrency limit was reached.',
      ),
    },
    broadcast: {
      held: gauge('broadcast_sessions_held', 'The number of broadcast stream permits currently held.'),
      rejected: counter(
        'broadcast_sessions_rejected',
        'The number of broadcast streams rejected because a broadcast concurrency limit was reached.',
      ),
    },
  };
}

export interface StreamPoolOptions {
  /** The label `pool` of the metrics. */
  readonly name: string;
  /** Infinity for no limit. As in Fabric, such a pool is not measured. */
  readonly size: number;
  /** What the pool holds, in the words of its refusal: `block requests`. */
  readonly holds: string;
}

export interface StreamPoolModules {
  readonly metrics: PoolMetrics;
  readonly log: (fields: object, message: string) => void;
}

/** A fixed number of places for streams. */
export class StreamPool {
  readonly #size: number;
  readonly #labels: { readonly pool: string };
  readonly #metrics: PoolMetrics;
  readonly #log: StreamPoolModules['log'];
  readonly #exceeded: string;
  /** Streams of a burst, oldest first. Each is called when it gets a place. */
  readonly #waiting = new Set<() => void>();
  #taken = 0;

  constructor({ name, size, holds }: StreamPoolOptions, { metrics, log }: StreamPoolModules) {
    this.#size = size;
    this.#labels = { pool: name };
    this.#metrics = metrics;
    this.#log = oncePerMinute(log);
    this.#exceeded = `many ${holds}, exceeding concurrency limit (${size})`;
  }

  /** @returns false if the pool is full */
  take(): boolean {
    if (this.#taken >= this.#size) {
      return false;
    }
    this.#count(1);
    return true;
  }

  /** Like `take` for a pool that is full, whose places may be held by the same burst of streams. */
  takeSoon(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const placed = (): void => {
      clearTimeout(timer);
      resolve(true);
    };
    // A busy process runs its timers before it reads, so give it one more turn for the messages that have arrived.
    const timer = setTimeout(() => setImmediate(() => resolve(!this.#waiting.delete(placed))), BURST_MS);
    this.#waiting.add(placed);
    return promise;
  }

  release(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#count(-1);
    } else {
      this.#waiting.delete(next);
      next();
    }
  }

  /** Counts and logs that a stream found no place. @returns Fabric's error text */
  refuse(address: string): string {
    this.#metrics.rejected.inc(this.#labels);
    this.#log({ address }, `Too ${this.#exceeded}`);
    return `too ${this.#exceeded}`;
  }

  #count(change: number): void {
    this.#taken += change;
    if (this.#size !== Infinity) {
      this.#metrics.held.set(this.#labels, this.#taken);
    }
  }
}

/** The one place that a stream holds, as it moves from pool to pool. */
export class Place {
  #pool: StreamPool | null = null;

  get pool(): StreamPool | null {
    return this.#pool;
  }

  /** Leaves the previous pool. @returns false if the new one is full */
  moveTo(pool: StreamPool): boolean {
    this.leave();
    this.#pool = pool.take() ? pool : null;
    return this.#pool !== null;
  }

  /** Call it after `moveTo` has failed. */
  async waitFor(pool: StreamPool): Promise<boolean> {
    this.#pool = (await pool.takeSoon()) ? pool : null;
    return this.#pool !== null;
  }

  leave(): void {
    this.#pool?.release();
    this.#pool = null;
  }
}
