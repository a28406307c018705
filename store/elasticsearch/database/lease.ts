import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { StoreError } from '../../errors.ts';
import { type Cluster, versionOf, type WireHit } from './cluster.ts';
import type { LeaseDocument } from './documents.ts';

/** Time without progress after which the holder of the lease is considered dead. */
export const LEASE_MS = 5000;
/** Interval at which the holder renews the lease during a long step. */
const RENEW_MS = 1500;
/** How long a process waits for the holder to release the lease, and how often it checks. */
const WAIT_MS = 500;
export const POLL_MS = 50;

type Change<D> = Partial<Omit<D, 'kind' | 'schemaVersion' | 'turn'>> | Partial<Omit<LeaseDocument, 'turn'>>;

/**
 * Ensures that only one process at a time leads a batch, works on a share, or reads the inbox. The holder changes the lease's document
 * with every step, and each change succeeds only if no other process has changed it. Each change also raises the fencing token `turn`.
 * Clocks are not compared: a process takes over the lease if the document has not changed for `LEASE_MS` by its own clock.
 */
export class Lease<D extends LeaseDocument> {
  readonly #cluster: Cluster;
  readonly #id: string;
  #me = randomUUID();
  #document: D | null = null;
  #version = versionOf({});
  /** Time since which this process has seen the document unchanged. */
  #since = 0;
  /** Serialises writes to the lease, because a renewal and the holder's own change must not overtake each other. */
  #changing: Promise<unknown> = Promise.resolve();

  /** @param id of the document in `state` */
  constructor(cluster: Cluster, id: string) {
    this.#cluster = cluster;
    this.#id = id;
  }

  /** The name under which this process holds the lease. */
  get me(): string {
    return this.#me;
  }

  /** The document as last read or written. */
  get document(): D {
    if (this.#document === null) {
      throw new StoreError('not_a_store', `The store lacks its ${this.#id} document.`);
    }
    return this.#document;
  }

  get isKnown(): boolean {
    return this.#document !== null;
  }

  get isMine(): boolean {
    return this.#document?.holder === this.#me;
  }

  /** Whether no other process holds the lease. */
  get isFree(): boolean {
    return this.isMine || this.#document?.holder === null;
  }

  /** Whether another process holds the lease and has renewed it in time, as of the last call of `reload`. */
  get isTaken(): boolean {
    return !this.isFree && performance.now() - this.#since <= LEASE_MS;
  }

  /** Reads the document again. Returns whether it is unchanged. */
  async reload(): Promise<boolean> {
    const isSame = await this.#read();
    if (this.#document === null) {
      throw new StoreError('not_a_store', `${this.#cluster.connection.location} no longer contains a store.`);
    }
    return isSame;
  }

  /** Takes the lease only if its document exists and nobody holds it. */
  async claim(): Promise<boolean> {
    await this.#read();
    return this.isFree && this.change({ holder: this.#me });
  }

  async #read(): Promise<boolean> {
    const { document, version } = await this.#cluster.stateDocument<D>(this.#id);
    const isSame = isDeepStrictEqual(version, this.#version);
    if (!isSame) {
      this.#since = performance.now();
    }
    this.#document = document;
    this.#version = version;
    return isSame;
  }

  /**
   * Must be called after `reload`. Waits briefly for another holder, and takes over from a dead one. Returns whether this process now holds
   * the lease.
   * @param meanwhile runs while another process holds the lease, and ends the wait by returning true
   */
  async take(meanwhile?: () => Promise<boolean>): Promise<boolean> {
    const deadline = performance.now() + WAIT_MS;
    for (;;) {
      if (this.isFree) {
        if (await this.change({ holder: this.#me })) {
          return true;
        }
      } else if (!this.isTaken) {
        if (await this.change({ holder: this.#me, unclean: true })) {
          return true;
        }
      } else if ((await meanwhile?.()) === true || performance.now() > deadline) {
        return false;
      }
      await delay(POLL_MS);
      await this.reload();
    }
  }

  /** Runs a step and renews the lease meanwhile. If the lease is lost by the end, the step's work is discarded. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const done = new AbortController();
    const renewing = this.#keepRenewing(done.signal);
    try {
      return await work();
    } finally {
      done.abort();
      await renewing;
    }
  }

  async #keepRenewing(signal: AbortSignal): Promise<void> {
    for (;;) {
      try {
        await delay(RENEW_MS, undefined, { signal, ref: false });
        if (!(await this.change({}))) {
          return;
        }
      } catch {
        // Stop renewing. Either the step is done, or the cluster does not respond, in which case the step itself fails.
        return;
      }
    }
  }

  /**
   * Writes the document with these changes and the next fencing token, which also renews the lease. Returns false if another write has
   * changed the document in the meantime. This process has then lost the lease.
   */
  async change(change: Change<D>): Promise<boolean> {
    const changed = this.#changing.then(async () => this.#change(change));
    this.#changing = changed.catch(() => undefined);
    return changed;
  }

  async #change(change: Change<D>): Promise<boolean> {
    // The lease was lost, so the cached lease document belongs to another process.
    if (!this.isMine && !('holder' in change && change.holder === this.#me)) {
      return false;
    }
    const { names } = this.#cluster;
    const next: D = { ...this.document, ...change, turn: this.document.turn + 1 };
    const { status, body } = await this.#cluster.send<WireHit>({
      method: 'PUT',
      path: `/${names.state}/_doc/${this.#id}`,
      query: this.#version,
      body: next,
      accept: [409],
    });
    if (status === 409) {
      await this.#read();
      // The response to an earlier attempt of this very request may have been lost. The holder and `turn` do not prove that, because
      // another write can have them too: one whose request failed although it was applied, or one of `updateRefreshState`.
      if (isDeepStrictEqual(this.#document, JSON.parse(JSON.stringify(next)))) {
        return true;
      }
      if (this.isMine) {
        // The step's progress was not saved. Under a new name, this process recovers the lease like that of any interrupted holder.
        this.#me = randomUUID();
      }
      return false;
    }
    this.#document = next;
    this.#version = versionOf(body);
    this.#since = performance.now();
    return true;
  }
}
