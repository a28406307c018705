import { maxPoolBytes, maxProposalBytes } from './limits.ts';
import { NO_NODE } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { PoolObserver, Request, SubmitResult } from './nodeTypes.ts';
import { OrderedIds } from './orderedIds.ts';

export interface Pooled<R extends Request> {
  request: R;
  /** The consenter that forwarded it, or `NO_NODE`. */
  readonly source: number;
  readonly bytes: number;
  readonly arrivedAt: number;
  stage: Set<Pooled<R>>;
  stageSince: number;
  forwardedAt: number;
  forwardedAtSeq: number;
}

/** The requests that are in no block yet, with their timers. */
export class RequestPool<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #observer: PoolObserver | undefined;
  readonly #entries = new Map<string, Pooled<R>>();
  readonly #usage = new Map<number, { count: number; bytes: number }>();
  // A request passes these stages in order. Each set is sorted by the time of entry, so a tick looks only at its head.
  readonly #waiting = new Set<Pooled<R>>();
  readonly #forwarded = new Set<Pooled<R>>();
  readonly #forwardedTwice = new Set<Pooled<R>>();
  readonly #overdue = new Set<Pooled<R>>();
  readonly #ordered = new OrderedIds();
  #bytes = 0;
  #isolated = 0;
  #stale = false;
  #revalidating = false;
  #newestOrdered = Number.NEGATIVE_INFINITY;

  constructor(state: NodeState<R>, observer?: PoolObserver) {
    this.#state = state;
    this.#observer = observer;
  }

  get count(): number {
    return this.#entries.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The request that the leader has left out for longest, once its complain timeout has passed. */
  get overdue(): Pooled<R> | undefined {
    return this.#overdue.values().next().value;
  }

  /** Whether a request was ordered that arrived here after the given request was forwarded. */
  overtaken(entry: Pooled<R>): boolean {
    return this.#newestOrdered > entry.forwardedAt;
  }

  add(request: R, source: number): SubmitResult {
    const { now, options, config } = this.#state;
    const bytes = request.bytes.length;
    if (bytes > options.requestMaxBytes) {
      return 'tooLarge';
    }
    if (this.#entries.has(request.id)) {
      return 'exists';
    }
    if (this.#ordered.has(request.id)) {
      return 'processed';
    }
    const usage = this.#usage.get(source) ?? { count: 0, bytes: 0 };
    if (usage.count >= options.requestPoolSize || usage.bytes + bytes > this.#allowance(source)) {
      return 'full';
    }
    this.#usage.set(source, { count: usage.count + 1, bytes: usage.bytes + bytes });
    const entry = {
      request,
      source,
      bytes,
      arrivedAt: now,
      stage: this.#waiting,
      stageSince: now,
      forwardedAt: now,
      forwardedAtSeq: 0,
    };
    this.#entries.set(request.id, entry);
    this.#waiting.add(entry);
    this.#bytes += bytes;
    if (request.isolated) {
      this.#isolated++;
    }
    if (request.verificationSequence !== config.verificationSequence) {
      this.#stale = true;
    }
    this.#observer?.added();
    return 'accepted';
  }

  verified(id: string): R | undefined {
    const request = this.#entries.get(id)?.request;
    return request?.verificationSequence === this.#state.config.verificationSequence ? request : undefined;
  }

  all(): R[] {
    return Array.from(this.#entries.values(), (entry) => entry.request);
  }

  removeOrdered(ids: readonly string[]): void {
    for (const id of ids) {
      const entry = this.#entries.get(id);
      if (entry !== undefined) {
        this.#newestOrdered = Math.max(this.#newestOrdered, entry.arrivedAt);
        this.#remove(entry);
      }
      this.#ordered.add(id);
    }
  }

  /** @returns whether the previous block is needed too */
  recall(ids: readonly string[]): boolean {
    return ids.toReversed().every((id) => {
      const entry = this.#entries.get(id);
      if (entry !== undefined) {
        this.#remove(entry);
      }
      return this.#ordered.addEarlier(id);
    });
  }

  /**
   * When the next batch is due, for a leader that has been free since `freeSince`. Null if there is nothing to propose.
   */
  batchDueAt(freeSince: number): number | null {
    if (this.#stale || this.#revalidating) {
      return null;
    }
    const oldest = this.#entries.values().next().value;
    if (oldest === undefined) {
      return null;
    }
    const { requestBatchMaxCount, requestBatchMaxBytes, requestBatchMaxInterval } = this.#state.options;
    const full = this.count >= requestBatchMaxCount || this.#bytes >= requestBatchMaxBytes || this.#isolated > 0;
    return full ? freeSince : Math.max(freeSince, oldest.arrivedAt) + requestBatchMaxInterval;
  }

  batch(): R[] {
    const { requestBatchMaxCount, requestBatchMaxBytes } = this.#state.options;
    const batch: R[] = [];
    let bytes = 0;
    for (const { request } of this.#entries.values()) {
      bytes += request.bytes.length;
      if (batch.length > 0 && (request.isolated || bytes > requestBatchMaxBytes)) {
        break;
      }
      batch.push(request);
      if (request.isolated || batch.length >= requestBatchMaxCount) {
        break;
      }
    }
    return batch;
  }

  /** Restarts the timers, so that a new leader gets the full timeout for each request. */
  restartTimers(): void {
    for (const entry of this.#entries.values()) {
      this.#move(entry, this.#waiting);
    }
  }

  /** Runs the request timers. Call it only on a follower with an established leader. */
  runTimers(): void {
    const { now, options, out, leader, view, seq } = this.#state;
    for (const entry of this.#expired(this.#waiting, options.requestForwardTimeout)) {
      this.#move(entry, this.#forwarded);
      entry.forwardedAt = now;
      entry.forwardedAtSeq = seq;
      out.forward(leader, entry.request);
      out.report({ type: 'requestForwarded', view, leader, request: entry.request });
    }
    // Forward the request again, because a single lost message must not get an honest leader replaced.
    for (const entry of this.#expired(this.#forwarded, options.requestComplainTimeout / 2)) {
      this.#move(entry, this.#forwardedTwice);
      out.forward(leader, entry.request);
    }
    for (const entry of this.#expired(this.#forwardedTwice, options.requestComplainTimeout / 2)) {
      this.#move(entry, this.#overdue);
      this.#observer?.overdue();
    }
    for (const entry of this.#expired(this.#overdue, options.requestAutoRemoveTimeout)) {
      this.#drop(entry, 'timeout');
    }
  }

  configurationChanged(): void {
    this.#stale = true;
  }

  /** Starts revalidation of the requests that were verified under an earlier configuration. */
  revalidate(): void {
    if (!this.#stale || this.#revalidating) {
      return;
    }
    this.#stale = false;
    const current = this.#state.config.verificationSequence;
    const entries = [...this.#entries.values()].filter((entry) => entry.request.verificationSequence !== current);
    if (entries.length === 0) {
      return;
    }
    this.#revalidating = true;
    const done = (valid: readonly R[]): void => {
      this.#revalidating = false;
      const byId = new Map(valid.map((request) => [request.id, request]));
      for (const entry of entries) {
        if (this.#entries.get(entry.request.id) !== entry) {
          continue;
        }
        const request = byId.get(entry.request.id);
        if (request === undefined || request.bytes.length > this.#state.options.requestMaxBytes) {
          this.#drop(entry, 'revoked');
        } else {
          entry.request = request;
        }
      }
    };
    this.#state.out.start({ kind: 'revalidate', requests: entries.map((entry) => entry.request), done });
  }

  /** Each source has its own allowance, so that a consenter cannot crowd out the requests of clients or of other consenters. */
  #allowance(source: number): number {
    const { options, others } = this.#state;
    return source === NO_NODE
      ? maxPoolBytes(options)
      : Math.max(maxPoolBytes(options) / others.length, maxProposalBytes(options));
  }

  *#expired(stage: Set<Pooled<R>>, timeout: number): Generator<Pooled<R>> {
    for (const entry of stage) {
      if (this.#state.now - entry.stageSince < timeout) {
        return;
      }
      yield entry;
    }
  }

  #move(entry: Pooled<R>, stage: Set<Pooled<R>>): void {
    entry.stageSince = this.#state.now;
    if (entry.stage === stage) {
      return;
    }
    entry.stage.delete(entry);
    entry.stage = stage.add(entry);
  }

  #drop(entry: Pooled<R>, reason: 'timeout' | 'revoked'): void {
    this.#remove(entry);
    this.#state.out.report({ type: 'requestDropped', reason, request: entry.request });
  }

  #remove(entry: Pooled<R>): void {
    this.#observer?.removed(this.#state.now - entry.arrivedAt);
    this.#entries.delete(entry.request.id);
    entry.stage.delete(entry);
    this.#bytes -= entry.bytes;
    if (entry.request.isolated) {
      this.#isolated--;
    }
    const usage = this.#usage.get(entry.source);
    if (usage === undefined) {
      return;
    }
    usage.count--;
    usage.bytes -= entry.bytes;
  }
}
