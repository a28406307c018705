import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Logger } from 'pino';
import { sleep } from '#base/clock.ts';
import { untilTick } from '#base/ticks.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { blockFileKind } from '../blocks/blockFile.ts';
import { ledgerBlockAt } from '../blocks/ledgerFile.ts';
import { FileLedger, ledgersAmong } from '../history/fileLedger.ts';
import type { OpenedLedger } from '../history/history.ts';
import type { FileLag } from '../metrics.ts';
import type { Source } from '../source.ts';
import { FileFeed } from '../verification/fileFeed.ts';
import { archivedBlocks, droppedFiles } from './archivedBlocks.ts';
import { byBlockNumber } from './blockOrder.ts';
import { blocksOfFile, type BlockResult } from './blocksOfFile.ts';
import { hasLedgerFileName, withoutNodeData } from './ledgerFolders.ts';
import { listFiles } from './listFiles.ts';
import { recogniseFile, notFollowedReason } from './recogniseFile.ts';
import { findUnmatched, type UnmatchedPattern } from './unmatched.ts';
import type { CollectorContext } from '../context.ts';

export const BLOCK_KEY_PREFIX = 'block:';

export interface BlockFilesOptions {
  /** Folders, including subfolders, and globs. */
  readonly patterns: readonly string[];
  /** Interval between checks in milliseconds (1,000). */
  readonly pollMs: number;
}

export interface BlockSourceModules extends CollectorContext {
  readonly checkpoints: ReadonlyMap<string, string>;
  readonly logger: Logger;
}

/**
 * Watches for block files. Each file is read once, after its size and time are unchanged between two checks, so that incomplete files are
 * ignored. Its path, size and time are saved together with its records. Ledger files are followed block by block while they grow.
 */
export class BlockFiles implements Source {
  readonly carries = 'blocks';
  readonly #options: BlockFilesOptions;
  readonly #modules: BlockSourceModules;
  readonly #read = new Map<string, Checkpoint>();
  readonly #dropped = new Set<string>();
  /** By folder. */
  readonly #pasts = new Map<string, OpenedLedger['past']>();
  readonly #feed: FileFeed;
  #seen = new Map<string, string>();
  readonly #stop = new AbortController();
  #running: Promise<void> = Promise.resolve();
  #settled = false;
  #looks = 0;
  /** When the current scan began to read files, by `performance.now`. */
  #readingSince: number | null = null;

  constructor(options: BlockFilesOptions, modules: BlockSourceModules) {
    this.#options = options;
    this.#modules = modules;
    this.#feed = new FileFeed(modules.verification);
    for (const [key, state] of modules.checkpoints) {
      const path = key.slice(BLOCK_KEY_PREFIX.length);
      const checkpoint = checkpointOf(state);
      // Ignore the checkpoints of ledger files from earlier releases, which skipped these files but saved them as read.
      if (checkpoint.last !== undefined || isPassed(checkpoint) || !hasLedgerFileName(path)) {
        this.#read.set(path, checkpoint);
      }
    }
  }

  start(): void {
    this.#running = this.#loop();
  }

  /** Whether all current files have been read. */
  get caughtUp(): boolean {
    return this.#settled;
  }

  unmatched(): Promise<UnmatchedPattern[]> {
    return findUnmatched(this.#options.patterns, { recursive: true });
  }

  /** True during the first two scans, because a file is read only when a second scan finds it unchanged. */
  get hasOldBlocks(): boolean {
    return !this.#settled && this.#looks < 2;
  }

  get hasBacklog(): boolean {
    return this.hasOldBlocks;
  }

  /** The lag is the time spent on the files of the current scan, and 0 between scans. Bytes are not counted. */
  lags(): Omit<FileLag, 'file'>[] {
    return [{ bytes: 0, seconds: this.#readingSince === null ? 0 : (performance.now() - this.#readingSince) / 1000 }];
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  async #loop(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        this.#settled = await this.#look();
      } catch (error) {
        this.#modules.metrics.sourceErrors.inc();
        this.#modules.logger.warn({ err: error }, 'failed to list block files, retrying');
      }
      this.#looks++;
      this.#readingSince = null;
      await sleep(this.#settled ? untilTick(this.#options.pollMs) : this.#options.pollMs, signal);
    }
  }

  async #look(): Promise<boolean> {
    const paths = await listFiles(this.#options.patterns, { recursive: true });
    await this.#reportDropped(paths);
    const files = withoutNodeData(paths);
    for (const [folder, own] of ledgersAmong(files)) {
      if (!this.#pasts.has(folder) && !this.#stop.signal.aborted) {
        // If this fails, the ledger's files are read in their order, as far as possible.
        await this.#openLedger(folder, own).catch(() => this.#modules.metrics.sourceErrors.inc());
      }
    }
    const seen = new Map<string, string>();
    let settled = true;
    for (const path of files.toSorted(byBlockNumber)) {
      if (this.#stop.signal.aborted) {
        return false;
      }
      const state = await stateOf(path);
      const known = this.#read.get(path);
      if (state === null || known?.state === state || known?.state === passedState(state)) {
        continue;
      }
      seen.set(path, state);
      // Read ledger files without waiting for them to stop changing, because the file of a busy node always grows.
      if (this.#seen.get(path) === state || known?.last !== undefined || hasLedgerFileName(path)) {
        this.#readingSince ??= performance.now();
        await this.#take(path, state);
      } else {
        settled = false;
      }
    }
    this.#seen = seen;
    return settled;
  }

  /** Moves the position to the newest blocks if many are unread. */
  async #openLedger(folder: string, paths: readonly string[]): Promise<void> {
    const ledger = await FileLedger.open(folder, paths);
    if (ledger === null) {
      return;
    }
    const current = paths.findLastIndex((path) => this.#read.get(path)?.last !== undefined);
    const last = current < 0 ? undefined : (await this.#resumeAt(paths[current]!))?.number;
    if (last === undefined) {
      paths.filter((path) => isPassed(this.#read.get(path))).forEach((path) => this.#save(path, [], { state: '' }));
    }
    const isInOrder = current >= 0 && last === undefined;
    const { past, passed } = await this.#modules.history.open(ledger, { last, isInOrder }, this.#stop.signal);
    if (passed !== undefined) {
      const { file, offset } = await ledger.placeOf(passed.number);
      const earlier = paths.slice(Math.max(0, current), file);
      const states = await Promise.all(earlier.map(stateOf));
      this.#save(paths[file]!, [], { state: '', last: { offset, hash: hashOf(passed) } });
      earlier.forEach((path, index) => this.#save(path, [], { state: passedState(states[index] ?? '') }));
    }
    this.#pasts.set(folder, past);
  }

  /** Reports once each file that a peer has moved to object storage before it was read to its end. */
  async #reportDropped(paths: readonly string[]): Promise<void> {
    const dropped = droppedFiles(paths).filter((path) => !this.#dropped.has(path));
    dropped.forEach((path) => this.#dropped.add(path));
    const wasRead = (path: string, size: number): boolean =>
      this.#read.get(path)?.state.startsWith(`${size} `) === true;
    for (const { folder, reason } of await archivedBlocks(dropped, wasRead)) {
      this.#modules.logger.warn({ path: folder, reason }, 'skipped blocks in object storage');
      this.#modules.deadLetters.add({ origin: { file: folder }, code: 'archived_blocks', reason, line: '' });
    }
  }

  async #take(path: string, state: string): Promise<void> {
    const { pipeline, metrics } = this.#modules;
    await pipeline.room();
    try {
      const kind = await blockFileKind(path);
      if (kind === null) {
        await this.#complain(path);
        this.#save(path, [], { state });
      } else {
        await this.#takeBlocks(path, kind, state);
      }
    } catch {
      // The file cannot be read now. The next check tries again.
      metrics.sourceErrors.inc();
    }
  }

  async #takeBlocks(path: string, kind: 'block' | 'ledger', state: string): Promise<void> {
    const { pipeline, blocks, metrics } = this.#modules;
    const past = hasLedgerFileName(path) ? this.#pasts.get(dirname(path)) : undefined;
    let last: Checkpoint['last'] = kind === 'ledger' ? await this.#resumeAt(path) : undefined;
    for await (const result of blocksOfFile(path, kind, blocks, last?.offset)) {
      const { place } = result;
      if ('failure' in result && result.failure.code === 'unreadable') {
        // Retry later. Other errors are permanent.
        metrics.sourceErrors.inc();
        return;
      }
      if (place !== undefined && place.offset === last?.offset) {
        continue;
      }
      last = place === undefined ? last : { offset: place.offset, hash: hashOf(place.block) };
      if (!isBeingWritten(result)) {
        await this.#feed.add(path, result, past !== undefined);
      }
      const records = this.#recordsOf(path, result);
      this.#save(path, place && past ? past.notice(place.block, records) : records, { state: '', last });
      await pipeline.room();
      if (this.#stop.signal.aborted) {
        return;
      }
    }
    this.#save(path, [], { state, last });
  }

  /** Returns the last block that was read, unless the file was replaced, for example by the file of a new network. */
  async #resumeAt(path: string): Promise<(Checkpoint['last'] & { readonly number: number }) | undefined> {
    const last = this.#read.get(path)?.last;
    const block = last === undefined ? null : await ledgerBlockAt(path, last.offset);
    return block !== null && hashOf(block) === last?.hash ? { ...last, number: block.number } : undefined;
  }

  #recordsOf(path: string, result: BlockResult): readonly StoredRecord[] {
    const { deadLetters, metrics } = this.#modules;
    if ('records' in result) {
      metrics.blockFiles.inc();
      return result.records;
    }
    if (!isBeingWritten(result)) {
      deadLetters.add({ origin: { file: path, offset: result.place?.offset }, ...result.failure, line: '' });
    }
    return [];
  }

  #save(path: string, records: readonly StoredRecord[], checkpoint: Checkpoint): void {
    this.#modules.pipeline.addRecords(records, [BLOCK_KEY_PREFIX + path, textOf(checkpoint)]);
    this.#read.set(path, checkpoint);
  }

  /** Warns about logs and explicitly named files. Other files in the folder are ignored. */
  async #complain(path: string): Promise<void> {
    const found = await recogniseFile(path);
    const isNamed = this.#options.patterns.some((pattern) => resolve(pattern) === path);
    const reason = notFollowedReason(found, 'block') ?? (isNamed ? 'not a block' : null);
    if (reason !== null && (isNamed || found.kind === 'log')) {
      this.#modules.logger.warn({ path, reason }, 'skipped file, not a block');
    }
  }
}

/** The node is writing the block. It is read when the file has grown. */
const isBeingWritten = (result: BlockResult): boolean => 'failure' in result && result.failure.code === 'torn_block';

/** The progress in a file. It is saved as `SIZE TIME`, for a ledger file followed by `@OFFSET HASH`. */
interface Checkpoint {
  /** Size and time of the file when it was read to its end; empty before. */
  readonly state: string;
  /** The last block that was read from a ledger file. */
  readonly last?: { readonly offset: number; readonly hash: string } | undefined;
}

/** The state of a full ledger file that is left to `History`. It has no time, so that a restored copy is not read again from its start. */
const passedState = (state: string): string => `${state.split(' ')[0]} passed`;
const isPassed = (checkpoint: Checkpoint | undefined): boolean => checkpoint?.state.endsWith(' passed') === true;

function checkpointOf(text: string): Checkpoint {
  const [, state = text, offset, hash] = /^(.*)@(\d+) (\w+)$/.exec(text) ?? [];
  return { state, last: hash === undefined ? undefined : { offset: Number(offset), hash } };
}

function textOf({ state, last }: Checkpoint): string {
  return last === undefined ? state : `${state}@${last.offset} ${last.hash}`;
}

const hashOf = (block: BlockView): string => Buffer.from(block.hash).toString('hex');

async function stateOf(path: string): Promise<string | null> {
  const stats = await stat(path, { bigint: true }).catch(() => null);
  return stats === null ? null : `${stats.size} ${stats.mtimeNs}`;
}
