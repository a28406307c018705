import { open, readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import pLimit from 'p-limit';
import { syncFolder } from '#base/durableFile.ts';
import { BACKGROUND_CLOCK, type Clock, type Timer } from '#base/clock.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import type { MemoryStateDatabase } from './memoryStateDatabase.ts';
import { writeStateCheckpoint } from './stateCheckpoint.ts';

const INTERVAL_MS = 60_000;
/** A pause lasts at least this many times as long as the last write, so checkpoints take at most a tenth of the time. */
const PAUSE_FACTOR = 9;

export type CheckpointResult = { readonly block: number; readonly durationMs: number } | { readonly error: unknown };

export interface CheckpointOptions {
  /** Time from the first change after a checkpoint to the next one. Default one minute. */
  readonly intervalMs?: number;
  readonly clock?: Clock;
  /** Called for each checkpoint that is written in the background. A failed one is tried again after the interval. */
  readonly onCheckpoint?: (channelId: string, result: CheckpointResult) => void;
}

/** Writes checkpoints of a state in memory while blocks are committed, so that a restart after a crash replays only later blocks. */
export class CheckpointSchedule {
  readonly #state: MemoryStateDatabase;
  readonly #file: string;
  /** The file with the numbers of blocks that got late private data, one per line. Channel IDs contain no underscore. */
  readonly #lateFile: string;
  readonly #channelId: string;
  readonly #options: CheckpointOptions;
  readonly #clock: Clock;
  #height: number;
  #pauseMs = 0;
  #isChanged = false;
  #isClosed = false;
  #timer: Timer | null = null;
  #writing: Promise<void> | null = null;
  #lateChanges = 0;
  readonly #changeLateFile = pLimit(1);

  /** @param height the first block that the file lacks */
  constructor(
    { channelId, file, height }: { readonly channelId: string; readonly file: string; readonly height: number },
    state: MemoryStateDatabase,
    options: CheckpointOptions = {},
  ) {
    this.#state = state;
    this.#file = file;
    this.#lateFile = `${file}_late`;
    this.#channelId = channelId;
    this.#options = options;
    this.#clock = options.clock ?? BACKGROUND_CLOCK;
    this.#height = height;
  }

  /** The first block that a restart after a crash would replay. */
  get height(): number {
    return this.#height;
  }

  /** Call this when the state has changed. @param delayMs until the checkpoint, unless one is already planned */
  changed(delayMs = Math.max(this.#options.intervalMs ?? INTERVAL_MS, this.#pauseMs)): void {
    this.#isChanged = true;
    if (this.#timer === null && this.#writing === null && !this.#isClosed) {
      this.#timer = this.#clock.after(delayMs, () => {
        this.#timer = null;
        this.#writing = this.#writeInBackground();
      });
    }
  }

  /** Records durably that private data of these earlier blocks has changed the state, because a replay of later blocks would miss it. */
  changedByLateData(blocks: readonly number[]): Promise<void> {
    this.#lateChanges++;
    this.changed();
    return this.#changeLateFile(async () => {
      await using handle = await open(this.#lateFile, 'a');
      // Start with a line break, which ends a line that a crash may have left incomplete.
      await handle.writeFile(`\n${blocks.join('\n')}\n`);
      await handle.sync();
      await syncFolder(dirname(this.#lateFile));
    });
  }

  /** The blocks of {@link changedByLateData} whose data the checkpoint may lack. */
  async lateBlocks(): Promise<readonly number[]> {
    const text = (await readFile(this.#lateFile, 'utf8').catch(nullIfMissing)) ?? '';
    return [...new Set(text.match(/\d+/g))].map(Number);
  }

  /** Writes a last checkpoint. @throws StateError `io` */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    await this.#writing;
    if (this.#isChanged) {
      await this.#write();
    }
  }

  /** Never rejects. */
  async #writeInBackground(): Promise<void> {
    const start = this.#clock.now();
    let result: CheckpointResult;
    try {
      await this.#write();
      result = { block: this.#height - 1, durationMs: this.#clock.now() - start };
      this.#pauseMs = result.durationMs * PAUSE_FACTOR;
    } catch (error) {
      this.#isChanged = true;
      result = { error };
    }
    this.#writing = null;
    if (this.#isChanged) {
      this.changed();
    }
    this.#options.onCheckpoint?.(this.#channelId, result);
  }

  async #write(): Promise<void> {
    const lateChanges = this.#lateChanges;
    this.#isChanged = false;
    const savepoint = await writeStateCheckpoint(this.#state, this.#file);
    this.#height = savepoint === null ? 0 : savepoint.block + 1;
    await this.#changeLateFile(async () => {
      if (lateChanges === this.#lateChanges) {
        await rm(this.#lateFile, { force: true });
      }
    });
  }
}
