import type { Inventory } from '#trace/checkpoints/inventory.ts';
import type { Route } from './deliver/targets.ts';
import type { FileLag } from './metrics.ts';
import type { UnmatchedPattern } from './sources/unmatched.ts';

/**
 * A source of records. It hands each position to the pipeline together with the records that it covers, so a restart loses and repeats
 * nothing. `openSources.ts` lists all sources, and each passes `source.compliance.ts`.
 */
export interface Source {
  /** `blocks` also for a source of both logs and blocks. */
  readonly carries: 'logs' | 'blocks' | 'spans' | 'probes';
  /** Identifies what the source reads, if its options do not. It separates the heartbeats of collectors on one host. */
  readonly scope?: string;
  /**
   * Discovers its input, including input that appears later, and resumes from the stored positions. After the start, it retries failures.
   */
  start(): Promise<void> | void;
  /** Resolves when it adds no more records. Also called if its start failed. */
  stop(): Promise<void>;
  /** Returns the configured patterns that match nothing yet. */
  unmatched?(): Promise<UnmatchedPattern[]>;
  /** Returns the nodes that the source has discovered; null until its first search has ended. */
  inventories?(): readonly Inventory[] | null;
  /** Returns how the source reaches nodes, and with which identities. Probing calls it every second. */
  routes?(): readonly Route[];
  /** The number of routes that `routes` has begun to look up, and does not return yet. */
  readonly pendingRoutes?: number;
  /** Looks for new input now, ahead of its interval. */
  readAll?(): void;
  /** Resolves at the end of the input. Set only for finite input. */
  readonly ended?: Promise<void>;

  /** Whether the source has read all input that it has found. */
  readonly caughtUp: boolean;
  /**
   * Whether input that existed at the start may still be unread. Only the first `false` counts. A source that fails must not stay true, and
   * a source that cannot tell leaves it out, because transactions with an unknown outcome stay in progress meanwhile.
   */
  readonly hasBacklog?: boolean;
  /** How far the source is behind. Entries with a `file` also become metrics. */
  lags?(): Iterable<FileLag | Omit<FileLag, 'file'>>;
  /** Time up to which its logs have been read, in milliseconds; null before it has reached their end; undefined if it cannot tell. */
  readonly readUntil?: number | null | undefined;
  /** Whether blocks that existed at the start are still being read. */
  readonly hasOldBlocks?: boolean;
  /** Whether blocks arrive as they are committed. */
  readonly hasLiveBlocks?: boolean;
}

/** The earliest `readUntil` of the sources; `otherwise` if no source has one. */
export function earliestRead(sources: readonly Pick<Source, 'readUntil'>[], otherwise: number | null): number | null {
  const times = sources.map((source) => source.readUntil).filter((time) => time !== undefined);
  return times.length === 0 ? otherwise : times.every((time) => time !== null) ? Math.min(...times) : null;
}
