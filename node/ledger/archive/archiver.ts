import { backoffDelay } from '#base/backoff.ts';
import { type Clock, sleep } from '#base/clock.ts';
import { type StoreHealth, STORE } from '../storeHealth.ts';
import type { Holding, Holdings } from './holdings.ts';
import type { Archive } from './objectKeys.ts';

const PASS_MS = 1000;
const FAILED_PASS_MS = 3000;
/** Interval of probes of the object store, so that a failure is noticed before the next file is closed. */
const PROBE_MS = 30_000;
/** The pause after the failure of one file. Other files are archived meanwhile. */
const RETRY = { firstMs: PASS_MS, maxMs: 10 * 60_000 };

/** The block files or the snapshots of one channel. */
export interface ChannelHoldings {
  readonly channelId: string;
  readonly kind: 'blocks' | 'snapshots';
  readonly list: Holdings;
}

export interface ArchiverModules {
  readonly archive: Archive;
  readonly holdings: () => readonly ChannelHoldings[];
  readonly health: StoreHealth;
  readonly clock: Clock;
  readonly onDone: (step: 'uploaded' | 'dropped', holding: Holding, of: ChannelHoldings) => void;
  /** Bytes on the disk, and how many of them have no verified copy. */
  readonly onSizes: (sizes: { readonly local: number; readonly pending: number }, of: ChannelHoldings) => void;
}

/**
 * Copies closed block files and snapshots into object storage, one at a time and in the background, so commits never wait. Above
 * `localBytes`, it deletes the oldest local files, each right after its copy was read back in full.
 */
export class Archiver {
  readonly #localBytes: number;
  readonly #modules: ArchiverModules;
  readonly #stop = new AbortController();
  /** By path. */
  readonly #retries = new Map<string, { readonly at: number; readonly failures: number }>();
  #probedAt = -Infinity;
  #running: Promise<void> = Promise.resolve();

  constructor(options: { readonly localBytes: number }, modules: ArchiverModules) {
    this.#localBytes = options.localBytes;
    this.#modules = modules;
  }

  start(): void {
    this.#running = this.#run();
  }

  /** Stops the archiver. Close the store at the same time, to abort a running upload. */
  stop(): Promise<void> {
    this.#stop.abort();
    return this.#running;
  }

  /** Runs all due uploads and deletions, up to the first failure. Never rejects. @returns whether nothing failed */
  async pass(): Promise<boolean> {
    const { archive, holdings, health, clock } = this.#modules;
    let works = true;
    if (health.fails(STORE) || clock.now() - this.#probedAt >= PROBE_MS) {
      this.#probedAt = clock.now();
      works = await this.#attempt(STORE, () => archive.store.probe(archive.prefix));
    }
    const present = new Set<string>();
    for (const of of holdings()) {
      await this.#attempt(`${of.kind} of ${of.channelId}`, async () => {
        const all = await this.#measured(of);
        all.forEach(({ path }) => present.add(path));
        if (works) {
          works = await this.#archive(all, of);
          await this.#measured(of);
        }
      });
    }
    // Forget the retries of files that are gone, because an operator may remove a snapshot that cannot be uploaded.
    for (const path of this.#retries.keys().filter((one) => !present.has(one))) {
      this.#retries.delete(path);
      health.works(path);
    }
    return works;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      await sleep((await this.pass()) ? PASS_MS : FAILED_PASS_MS, signal, this.#modules.clock);
    }
  }

  async #measured(of: ChannelHoldings): Promise<readonly Holding[]> {
    const all = await of.list();
    this.#modules.onSizes({ local: sizeOf(all), pending: sizeOf(all.filter(({ isStored }) => !isStored)) }, of);
    return all;
  }

  async #archive(all: readonly Holding[], of: ChannelHoldings): Promise<boolean> {
    const { clock, onDone } = this.#modules;
    let excess = sizeOf(all) - this.#localBytes;
    for (const holding of all) {
      const { path, isStored } = holding;
      const retry = this.#retries.get(path);
      const isDue = !isStored || (excess > 0 && holding.mayDrop);
      if (!isDue || (retry?.at ?? 0) > clock.now()) {
        continue;
      }
      const works = await this.#attempt(path, async () => {
        // Also store a file that was stored earlier, because the object may have been lost since.
        await holding.store();
        if (!isStored) {
          onDone('uploaded', holding, of);
        }
        if (excess > 0 && holding.mayDrop) {
          await holding.drop();
          excess -= holding.size;
          onDone('dropped', holding, of);
        }
      });
      if (!works) {
        const failures = (retry?.failures ?? 0) + 1;
        this.#retries.set(path, { at: clock.now() + backoffDelay(failures, RETRY), failures });
        this.#probedAt = -Infinity;
        return false;
      }
      this.#retries.delete(path);
    }
    return true;
  }

  async #attempt(subject: string, run: () => Promise<void>): Promise<boolean> {
    const { signal } = this.#stop;
    try {
      signal.throwIfAborted();
      await run();
      this.#modules.health.works(subject);
      return true;
    } catch (error) {
      if (!signal.aborted) {
        this.#modules.health.failed(subject, error);
      }
      return false;
    }
  }
}

const sizeOf = (all: readonly Holding[]): number => all.reduce((sum, { size }) => sum + size, 0);
