import { backoffDelay } from '#base/backoff.ts';
import { type NumberRange, NumberRanges } from '#base/numberRanges.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { readHistory } from '#trace/checkpoints/history.ts';
import { importedPaths } from '#trace/checkpoints/importedPaths.ts';
import type { WholeReader } from '#trace/reader.ts';
import { alteredBlocks } from '#trace/verification/standingFaults.ts';
import { asStored } from './asStored.ts';
import { FileCopies } from './fileCopies.ts';
import type { ReadableCopy } from './readableCopy.ts';
import type { Delivered, VerifierReport } from './verifierApi.ts';

export type VerifiedStore = Pick<WholeReader, 'checkpoints' | 'blockRecords' | 'blockGaps' | 'channels'>;
export type ChannelReport = VerifierReport['channels'][number];

interface Entry {
  readonly copy: ReadableCopy;
  readonly isFile: boolean;
  /** Blocks that were read in vain, or that the copy turned out to lack. */
  readonly spent: NumberRanges;
  failures: number;
  /** By `performance.now`. */
  retryAt: number;
}

export interface Need {
  readonly entry: Entry;
  readonly range: NumberRange;
  /** All blocks of this copy that wait. */
  readonly blocks: number;
}

const RETRY = { firstMs: 1000, maxMs: 60_000 };

/** The blocks that the store has, or had before retention deleted them. */
export async function collectedBlocks(store: VerifiedStore, channel: string): Promise<NumberRanges> {
  const { lastBlock, gaps } = await store.blockGaps(channel);
  const hasGenesis = (await store.blockRecords(channel, [0]))
    .get(0)
    ?.some(({ record }) => record.ftl.point === 'block.header');
  return new NumberRanges([[hasGenesis === true ? 0 : 1, lastBlock]]).without(
    gaps.map((gap) => [gap.firstBlock, gap.lastBlock]),
  );
}

/**
 * Reads blocks again for the verifier: those that were stored without it, as by an earlier release or during a backlog, and those that had to
 * wait for earlier ones. FTL stores no whole blocks, because they hold the contents of transactions.
 */
export class CatchUp implements AsyncDisposable {
  readonly #store: VerifiedStore;
  readonly #paths: readonly string[];
  readonly #reports: ReadonlyMap<string, ChannelReport>;
  readonly #files: FileCopies;
  readonly #entries = new Map<string, Entry>();
  /** What the files were searched for. */
  readonly #sought = new Set<string>();
  #turn = 0;

  /** @param paths files to search besides the imported ones */
  constructor(
    store: VerifiedStore,
    paths: readonly string[],
    reports: ReadonlyMap<string, ChannelReport>,
    signal: AbortSignal,
  ) {
    this.#store = store;
    this.#paths = paths;
    this.#reports = reports;
    this.#files = new FileCopies(signal);
  }

  add(copy: ReadableCopy, until: AbortSignal | null): void {
    const key = `${copy.channel} ${copy.copy}`;
    const entry = { copy, isFile: until === null, spent: new NumberRanges(), failures: 0, retryAt: 0 };
    if (until === null ? this.#entries.get(key)?.isFile !== false : !until.aborted) {
      this.#entries.set(key, entry);
    }
    until?.addEventListener('abort', () => this.#entries.get(key) === entry && this.#entries.delete(key), {
      once: true,
    });
  }

  /** For each channel, the copy with the lowest block to read. */
  needs(): Need[] {
    const all = [...this.#entries.values()].flatMap((entry) => this.#needOf(entry) ?? []);
    const sorted = all.toSorted(
      (one, other) => Number(isFailing(one)) - Number(isFailing(other)) || one.range[0] - other.range[0],
    );
    return Array.from(Map.groupBy(sorted, ({ entry }) => entry.copy.channel).values(), ([first]) => first!);
  }

  /** Channels take turns. Null if nothing can be read now. */
  next(): Need | null {
    const due = this.needs().filter(({ entry }) => entry.retryAt <= performance.now());
    return due[this.#turn++ % due.length] ?? null;
  }

  /** Reads the first blocks of a need, and hands them to `verify`. @throws if the copy cannot be read now, and as `verify` */
  async serve(
    { entry, range: [from, to] }: Need,
    maxBytes: number,
    verify: (blocks: Delivered<BlockView>[]) => Promise<void>,
  ) {
    const fail = (error: unknown): never => {
      entry.retryAt = performance.now() + backoffDelay(entry.failures++, RETRY);
      throw error;
    };
    const read = await entry.copy.read(from, to, maxBytes).catch(fail);
    const blocks = await asStored(this.#store, read).catch(fail);
    Object.assign(entry, { failures: 0, retryAt: 0 });
    if (blocks === null) {
      entry.spent.add(0, Infinity);
      return;
    }
    await verify(blocks);
    const last = read.at(-1)?.block.number ?? to;
    this.#waiting(entry)
      .within([[from, last]])
      .ranges.forEach((range) => entry.spent.add(...range));
  }

  /** Looks for files with the blocks that no other copy has. It searches once for each such block. */
  async searchFiles(lacking: ReadonlyMap<string, NumberRanges>): Promise<void> {
    const missing = [...lacking].flatMap(([channel, blocks]) => {
      const offered = this.#of(channel).flatMap(({ copy }) => copy.due());
      return blocks.without(offered).ranges.map(([first]) => `${channel} ${first}`);
    });
    if (missing.every((name) => this.#sought.has(name))) {
      return;
    }
    missing.forEach((name) => this.#sought.add(name));
    const history = await readHistory(this.#store, Date.now());
    for (const copy of await this.#files.find([...this.#paths, ...(await importedPaths(this.#store))])) {
      const leftOut =
        history.find(({ channel }) => channel === copy.channel)?.unread.filter((one) => one.leftOut === 'since') ?? [];
      // A folder may have gained blocks that were never collected.
      const { lastBlock } = await this.#store.blockGaps(copy.channel);
      const last = Math.max(
        lastBlock,
        ...(this.#reports.get(copy.channel)?.results.copies.flatMap(({ examined }) => examined.at(-1)?.[1] ?? 0) ?? []),
      );
      const { ranges } = new NumberRanges(copy.has)
        .within([[0, last]])
        .without(leftOut.map(({ from, to }) => [from, to]));
      this.add({ ...copy, due: () => ranges }, null);
    }
  }

  /** Call it when the verifier has lost blocks, which files may have gained since the last search. */
  forgetSearches(): void {
    this.#sought.clear();
  }

  /** Null if no source can deliver the block now. */
  async fetch(channel: string, number: number): Promise<Delivered<BlockView> | null> {
    const fromKnown = async () => {
      for (const { copy } of this.#of(channel).filter((one) => new NumberRanges(one.copy.has).has(number))) {
        const [found] = (await asStored(this.#store, await copy.read(number, number, 0).catch(() => []))) ?? [];
        if (found !== undefined) {
          return found;
        }
      }
      return null;
    };
    return (
      (await fromKnown()) ??
      (await this.searchFiles(new Map([[channel, new NumberRanges([[number, number]])]])), fromKnown())
    );
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#files[Symbol.asyncDispose]();
  }

  #of(channel: string): Entry[] {
    return [...this.#entries.values()].filter(({ copy }) => copy.channel === channel);
  }

  /** The blocks that the verifier has not seen in this copy, those that it wants next, and those that may have been repaired. */
  #waiting({ copy, isFile, spent }: Entry): NumberRanges {
    const report = this.#reports.get(copy.channel);
    const due = new NumberRanges(copy.due()).without(spent.ranges);
    const waiting = due.without(report?.results.copies.find(({ name }) => name === copy.copy)?.examined ?? []);
    report?.wanted.filter((number) => due.has(number)).forEach((number) => waiting.add(number));
    const altered = isFile || report === undefined ? [] : alteredBlocks(report.results, copy.copy).ranges;
    due.within(altered).ranges.forEach((range) => waiting.add(...range));
    return waiting;
  }

  #needOf(entry: Entry): Need | null {
    const { copy } = entry;
    const waiting = this.#waiting(entry);
    const report = this.#reports.get(copy.channel);
    // A run goes on from a wanted block as far as the copy has blocks.
    for (const number of report?.wanted.filter((one) => waiting.has(one)) ?? []) {
      waiting.add(number, copy.due().find(([from, to]) => from <= number && number <= to)![1]);
    }
    const [range] = waiting.ranges;
    return range === undefined ? null : { entry, range, blocks: waiting.size };
  }
}

/** Like a source, a copy that cannot be read is not waited for. */
export const isFailing = ({ entry }: Need): boolean => entry.failures > 0 && entry.retryAt > performance.now();
