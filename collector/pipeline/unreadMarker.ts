import { readUnreadMarks, type UnreadMark, unreadMarkKey } from '#trace/checkpoints/unreadMarks.ts';
import { BEHIND_MS } from '#trace/lag.ts';
import type { FileLag } from '../metrics.ts';
import type { CheckpointSource } from './batcher.ts';
import type { ReadMarkerOptions } from './readMark.ts';

interface UnreadMarkerOptions extends Pick<ReadMarkerOptions, 'id' | 'clock' | 'write'> {
  /** The heartbeat checkpoints at the start. */
  readonly heartbeats: ReadonlyMap<string, string>;
  /** Whether this collector replaces another collector of the same process without a gap. */
  readonly isRelief: boolean;
  readonly lags: () => Iterable<Pick<FileLag, 'bytes' | 'seconds'>>;
  /** Whether blocks that existed at the start are still being read. */
  readonly hasOldBlocks: () => boolean;
}

export const UNREAD_MARK_MS = 1000;
/** Unread blocks count as lag only after this time. Even a few blocks take this long, because a file is read only once it is stable. */
const BLOCKS_MS = 3000;

/** Saves in the store how far the collector is behind, so that every server can show it. It writes nothing while the collector keeps up. */
export class UnreadMarker implements CheckpointSource {
  readonly #options: UnreadMarkerOptions;
  #mark: UnreadMark | null = null;
  /**
   * The start time, until the collector has caught up once. Until then, the store may lack hours of records, however short its own delay
   * is.
   */
  #startedAt: number | null;
  #mustClear: boolean;
  /** Whether the previous run ended while it was behind. That lag lasts until this run has read the old blocks too. */
  readonly #wasBehind: boolean;

  constructor(options: UnreadMarkerOptions) {
    const { id, heartbeats, isRelief, clock } = options;
    const earlier = heartbeats.get(unreadMarkKey(id)) ?? '';
    this.#options = options;
    this.#mustClear = earlier !== '';
    this.#wasBehind = earlier !== '';
    const [mark] = readUnreadMarks(new Map([[unreadMarkKey(id), earlier]]), clock());
    this.#startedAt = isRelief ? (mark?.behindSince ?? null) : clock();
  }

  tick(): void {
    const { lags, hasOldBlocks, clock, write } = this.#options;
    const at = clock();
    let [bytes, behindMs] = [0, 0];
    for (const lag of lags()) {
      bytes += lag.bytes;
      behindMs = Math.max(behindMs, lag.seconds * 1000);
    }
    const hasUnreadLogs = behindMs >= (this.#startedAt === null ? BEHIND_MS : UNREAD_MARK_MS / 2);
    if (!hasUnreadLogs && !hasOldBlocks()) {
      this.#startedAt = null;
    }
    const isBehind =
      hasUnreadLogs || (this.#startedAt !== null && (this.#wasBehind || at - this.#startedAt >= BLOCKS_MS));
    this.#mark = isBehind ? { at, behindSince: this.#startedAt ?? at - behindMs, bytes } : null;
    if (this.#mark !== null || this.#mustClear) {
      write(this);
    }
    this.#mustClear = this.#mark !== null;
  }

  checkpoint(): readonly [key: string, value: string] {
    return [unreadMarkKey(this.#options.id), this.#mark === null ? '' : JSON.stringify(this.#mark)];
  }
}
