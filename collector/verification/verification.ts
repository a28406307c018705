import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { type NumberRange, NumberRanges } from '#base/numberRanges.ts';
import { untilTick } from '#base/ticks.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { CHANNEL_ID } from '#fabric/blockFiles/channelId.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import {
  readVerification,
  storedVerifiers,
  verificationKey,
  type VerificationMark,
} from '#trace/checkpoints/verificationMarks.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { type Ledger, LedgerReader } from '../history/ledger.ts';
import type { CheckpointSource } from '../pipeline/batcher.ts';
import { BATCH_BYTES, BlockQueue, type QueueItem } from './blockQueue.ts';
import { CatchUp, type ChannelReport, collectedBlocks, isFailing, type VerifiedStore } from './catchUp.ts';
import { Expiry } from './expiry.ts';
import { ledgerCopy } from './fileCopies.ts';
import type { Delivered, OpenVerifier, Verifier, VerifierReport } from './verifierApi.ts';

export interface VerificationOptions {
  /** The verifier's file; null for one that ends with the process. */
  readonly path: string | null;
  /** Files and folders whose blocks are collected, besides those that were imported earlier. */
  readonly blockPaths?: readonly string[];
}

export interface VerificationModules {
  readonly store: VerifiedStore;
  /** By default, the verifier runs in this thread. */
  readonly openVerifier?: OpenVerifier | undefined;
  /** Stores the records, and with or after them the checkpoints as they are then. */
  readonly save: (records: readonly StoredRecord[], marks: readonly CheckpointSource[]) => Promise<void> | void;
  readonly logger: Logger;
  readonly clock: () => number;
}

const RETRY = { firstMs: 1000, maxMs: MINUTE_MS };
const RETRY_LOOK_MS = 1000;
/** The records of a dropped block may reach the store this much later. */
const STORING_MS = MINUTE_MS;
/** The verifier and its thread end after this long without a block. */
const IDLE_MS = 10 * MINUTE_MS;

const openInThisThread: OpenVerifier = async (setUp, fetch) =>
  (await import('./fileVerifier.ts')).openFileVerifier(setUp, fetch);

/** Hands each collected block to the verifier, and stores what it finds (docs/internals/verification.md). Collecting does not wait for it. */
export class Verification {
  readonly #options: VerificationOptions;
  readonly #modules: VerificationModules;
  readonly #stop = new AbortController();
  readonly #reports = new Map<string, ChannelReport>();
  readonly #catchUp: CatchUp;
  readonly #marks = new Map<string, CheckpointSource>();
  /** The last block that each followed ledger has passed, and how many it has left to the catch-up. */
  readonly #positions = new Map<string, { readonly channel: string; last: number; left: number }>();
  readonly #queue = new BlockQueue();
  readonly #expiry: Expiry;
  #verifier: Verifier | null = null;
  #id = '';
  #usedAt = 0;
  #mayLookAtStore = false;
  /** Null once the store has shown all that it has. */
  #looksAtStoreUntil: number | null = 0;
  #settled: PromiseWithResolvers<void> | undefined;
  #wake = new AbortController();
  #running: Promise<void> | undefined;

  constructor(options: VerificationOptions, modules: VerificationModules) {
    this.#options = options;
    this.#modules = modules;
    this.#catchUp = new CatchUp(modules.store, options.blockPaths ?? [], this.#reports, this.#stop.signal);
    this.#expiry = new Expiry(modules.store, async (before) => this.#store(await (await this.#open()).expire(before)));
  }

  /** Whether nothing waits that can be verified now. */
  get caughtUp(): boolean {
    return this.#settled === undefined;
  }

  /** For a source that can be read again. If the verifier is behind, the block is left to the catch-up. */
  offer(item: Delivered<BlockView>): void {
    const position = this.#positions.get(`${item.channel} ${item.copy}`);
    const isLeft = this.#queue.isFull || (position?.left ?? 0) > 0;
    if (position !== undefined) {
      Object.assign(position, { last: item.block.number, left: position.left + Number(isLeft) });
    }
    if (isLeft) {
      this.#begin(item.channel);
    } else {
      this.#add(item);
    }
  }

  /** Like `offer`, but waits for room. */
  async take(item: QueueItem): Promise<void> {
    while (this.#queue.isFull && !this.#stop.signal.aborted) {
      await this.#queue.room;
    }
    this.#add(item);
  }

  /**
   * Adds a ledger that a source follows, until the signal aborts.
   * @param last the last block that the source has passed
   * @param leftOut the blocks that are not to be read
   */
  follow(ledger: Ledger, last: number, leftOut: () => readonly NumberRange[], signal: AbortSignal): void {
    const { name, copy = name, channel, first } = ledger;
    const position = { channel, last, left: 0 };
    this.#positions.set(`${channel} ${copy}`, position);
    const due = () => {
      const until = (this.#queue.firstOf(channel, copy) ?? position.last + 1) - 1;
      return new NumberRanges([[first, until]]).without(leftOut()).ranges;
    };
    this.#catchUp.add(
      { ...ledgerCopy(new LedgerReader(ledger, signal), { copy }), has: [[first, Infinity]], due },
      signal,
    );
    this.#begin(channel);
  }

  /** Also verifies what the store has from earlier. Call it once the sources have opened their ledgers. Resolves when nothing waits. */
  async settle(): Promise<void> {
    this.#mayLookAtStore = true;
    this.wake();
    await this.#settled?.promise;
  }

  /** Call it when more blocks of a ledger may be due. */
  wake(): void {
    if (!this.#stop.signal.aborted) {
      this.#settled ??= Promise.withResolvers();
      this.#wake.abort();
      this.#running ??= this.#run();
    }
  }

  /** What is still waiting is read again by the next run. */
  async stop(): Promise<void> {
    const hasBacklog = !this.caughtUp;
    this.#stop.abort();
    this.#wake.abort();
    this.#queue.drop(0);
    await this.#running;
    await this.#modules.save([], hasBacklog ? [...this.#marks.values()] : []);
    await this.#close();
    await this.#catchUp[Symbol.asyncDispose]();
    this.#settle();
  }

  /** A damaged block may name any text as its channel. */
  #add(item: QueueItem): void {
    if (CHANNEL_ID.test(item.channel)) {
      this.#queue.add(item, this.#modules.clock());
      this.#begin(item.channel);
    }
  }

  /** Readers learn of the backlog together with the block's records. */
  #begin(channel: string): void {
    void this.#modules.save([], [this.#markOf(channel)]);
    this.wake();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    for (let failures = 0; !signal.aborted; ) {
      this.#wake = new AbortController();
      try {
        if (!(await this.#step()) && !this.#wake.signal.aborted) {
          this.#settle();
          await sleep(untilTick(this.#catchUp.needs().length > 0 ? RETRY_LOOK_MS : MINUTE_MS), this.#wake.signal);
        }
        failures = 0;
      } catch (error) {
        if (failures === 0 && !signal.aborted) {
          this.#modules.logger.warn({ reason: textOfError(error) }, 'failed to verify blocks, retrying');
        }
        await this.#close();
        await this.#pause(backoffDelay(failures++, RETRY));
      }
    }
  }

  /** Sources must not wait for a verifier that fails, so a full queue is dropped, and its blocks are read again afterwards. */
  async #pause(ms: number): Promise<void> {
    for (const until = performance.now() + ms; performance.now() < until && !this.#stop.signal.aborted; ) {
      this.#wake = new AbortController();
      if (this.#queue.isFull) {
        this.#queue.drop();
      }
      this.#settle();
      await sleep(until - performance.now(), this.#wake.signal);
    }
    this.#looksAtStoreUntil = performance.now() + STORING_MS;
    this.#catchUp.forgetSearches();
  }

  /** Returns whether it has done anything. */
  async #step(): Promise<boolean> {
    if (!this.#queue.isEmpty) {
      const batch = this.#queue.batch();
      await this.#verify(batch, batch.length);
    } else if (this.#id === '' && this.#catchUp.needs().length > 0) {
      await this.#verify([]);
    }
    await this.#tidy();
    // New blocks and earlier ones take turns, so that neither keeps the other waiting.
    const need = this.#id === '' ? null : this.#catchUp.next();
    if (need !== null) {
      await this.#catchUp
        .serve(need, BATCH_BYTES, (blocks) => this.#verify(blocks))
        .catch((error: unknown) => {
          if (!isFailing(need)) {
            throw error;
          }
          this.#modules.logger.debug(
            { source: need.entry.copy.copy, reason: textOfError(error) },
            'failed to read blocks again',
          );
        });
      return true;
    }
    if (this.#queue.isEmpty) {
      this.#positions.forEach((position) => (position.left = 0));
      await this.#searchFiles();
    }
    return !this.#queue.isEmpty || this.#catchUp.needs().some((one) => !isFailing(one));
  }

  async #searchFiles(): Promise<void> {
    const { store } = this.#modules;
    const lacking = new Map(
      Array.from(this.#reports, ([name, { wanted }]) => [name, new NumberRanges(wanted.map((one) => [one, one]))]),
    );
    if (this.#mayLookAtStore && this.#looksAtStoreUntil !== null) {
      const stored = await readVerification(store);
      for (const { channel } of await store.channels()) {
        const { copies = [], runs = [] } =
          this.#reports.get(channel)?.results ?? stored.find((one) => one.channel === channel) ?? {};
        const unexamined = (await collectedBlocks(store, channel)).without(copies.flatMap(({ examined }) => examined));
        const adjoining = runs.filter(({ first }) => runs.some(({ last }) => last === first - 1));
        const blocks = getOrMake(lacking, channel, () => new NumberRanges());
        [...unexamined.ranges, ...adjoining.map(({ first }): NumberRange => [first, first])].forEach((range) =>
          blocks.add(...range),
        );
      }
      this.#looksAtStoreUntil = performance.now() < this.#looksAtStoreUntil ? this.#looksAtStoreUntil : null;
    }
    await this.#catchUp.searchFiles(lacking);
  }

  async #tidy(): Promise<void> {
    const { clock } = this.#modules;
    if (this.#mayLookAtStore || this.#id !== '') {
      await this.#expiry.follow(clock());
    }
    if (clock() - this.#usedAt > IDLE_MS && this.#options.path !== null) {
      await this.#close();
    }
  }

  async #verify(items: readonly QueueItem[], queued = 0): Promise<void> {
    const report = await (await this.#open()).take(items);
    this.#queue.drop(queued);
    this.#usedAt = this.#modules.clock();
    this.#expiry.noteVerified();
    await this.#store(report);
  }

  async #open(): Promise<Verifier> {
    const { store, openVerifier = openInThisThread } = this.#modules;
    return (this.#verifier ??= await openVerifier(
      { path: this.#options.path, stored: await storedVerifiers(store) },
      (channel, number) => this.#catchUp.fetch(channel, number),
    ));
  }

  async #close(): Promise<void> {
    const verifier = this.#verifier;
    this.#verifier = null;
    await verifier?.close().catch(() => {});
  }

  async #store({ id, channels, faults, lastFault }: VerifierReport): Promise<void> {
    const isNew = id !== this.#id;
    if (isNew) {
      this.#id = id;
      this.#reports.clear();
    }
    channels.forEach((report) => this.#reports.set(report.name, report));
    const own: CheckpointSource = { checkpoint: () => [verificationKey('', id), String(lastFault)] };
    await this.#modules.save(faults, [
      ...(isNew || faults.length > 0 ? [own] : []),
      ...channels.map(({ name }) => this.#markOf(name)),
    ]);
  }

  #markOf(channel: string): CheckpointSource {
    return getOrMake(this.#marks, channel, () => ({
      checkpoint: () => {
        const results = this.#reports.get(channel)?.results;
        const mark =
          results &&
          ({ ...results, backlog: this.#backlogOf(channel), at: this.#modules.clock() } satisfies VerificationMark);
        return mark ? [verificationKey(channel, this.#id), JSON.stringify(mark)] : null;
      },
    }));
  }

  #backlogOf(channel: string): VerificationMark['backlog'] {
    const queued = this.#queue.of(channel);
    const need = this.#catchUp.needs().find((one) => one.entry.copy.channel === channel && !isFailing(one));
    const left = [...this.#positions.values()].filter((one) => one.channel === channel).map((one) => one.left);
    const earlier = need?.blocks ?? (queued.length === 0 ? 0 : Math.max(0, ...left));
    const blocks = queued.length + earlier;
    return blocks === 0 || this.#stop.signal.aborted ? null : { blocks, since: earlier === 0 ? queued[0]!.at : 0 };
  }

  #settle(): void {
    this.#settled?.resolve();
    this.#settled = undefined;
  }
}
