import type { Readable } from 'node:stream';
import type { Logger } from 'pino';
import type { Registry } from 'prom-client';
import type { Round } from '#base/round.ts';
import type { Inbox } from '#store/inbox.ts';
import type { Summaries } from '#store/summaryLoop.ts';
import type { Platform } from './containers/platform.ts';
import type { ContentsOptions } from './contents/contentsSettings.ts';
import type { StreamFormat } from './decoders/registry.ts';
import type { HistoryOptions } from './history/historyOptions.ts';
import type { LinesOptions } from './lines/lineKeeper.ts';
import type { RecordStore } from './pipeline/storeWriter.ts';
import type { ImportProgress } from './sources/importFiles.ts';
import type { VerificationOptions } from './verification/verification.ts';
import type { OpenVerifier } from './verification/verifierApi.ts';

/** The options that `startCollector` and `importAll` share. */
export interface CommonOptions {
  /** Content of `nodes.yaml` (see `parseNodes`). */
  readonly nodes?: unknown;
  /** Log format (default: `auto`). */
  readonly format?: StreamFormat;
  /** Records per batch (5,000). */
  readonly batchRecords?: number;
  /** Maximum number of queued batches (2). */
  readonly queueBatches?: number;
  /** Delay before the first retry of a failed write, in milliseconds (100). It doubles with each retry, up to 10 s. */
  readonly retryMs?: number;
  /** Maximum line length in bytes (16 MiB). Longer lines become dead letters. */
  readonly maxLineBytes?: number;
  /** Read buffer size in bytes (256 KiB). */
  readonly readBytes?: number;
  /** The dead-letter file. Without it, dead letters are only counted. */
  readonly deadLetters?: {
    readonly path: string;
    /** Maximum size per file (64 MiB). */
    readonly maxBytes?: number;
    /** Number of files to keep (5). */
    readonly keep?: number;
  };
  /** Where raw logs are kept. If this is not set, they are not kept. */
  readonly lines?: LinesOptions;
  /** Whether to verify the numbers, hashes and seals in FTL's records (default: true). */
  readonly checkRecords?: boolean;
  /** Which blocks of ledgers come first, and which are left out. */
  readonly history?: Partial<HistoryOptions>;
  /** Without it, blocks are not verified. It needs a store that also answers questions about blocks. */
  readonly verification?: VerificationOptions;
  /** Without it, the contents of transactions are not collected. */
  readonly contents?: ContentsOptions;
  /** Masks that are set although no contents are collected. They still hide the values of differing endorsements. */
  readonly masksWithoutContents?: readonly string[];
}

export interface ImportOptions extends CommonOptions {
  /** Log and block files, detected by content: files, globs, and folders including subfolders. */
  readonly paths: readonly string[];
  /** Time after which the import fails if the store does not accept records or summaries, in milliseconds (60,000). */
  readonly giveUpMs?: number;
  readonly onProgress?: (progress: ImportProgress) => void;
  readonly signal?: AbortSignal;
}

export interface CollectorModules {
  readonly store: RecordStore;
  /** Decides when the collector reads and writes. By default, it has quick rounds of its own. */
  readonly round?: Round;
  /** Refreshes the store's summaries. By default, the collector runs a loop of its own. */
  readonly summaries?: Summaries;
  /** When the collector that this collector replaces began, in milliseconds since 1970. */
  readonly followedSince?: number;
  readonly registry: Registry;
  readonly logger: Logger;
  /** Returns milliseconds since 1970 (default: `Date.now`). */
  readonly clock?: () => number;
  readonly openVerifier?: OpenVerifier;
  /** The store's inbox, if the collector is to read it. */
  readonly inbox?: Inbox;
  /** Input for `-` in `logs` (default: `process.stdin`). */
  readonly stdin?: Readable;
  /** Takes the place of the Docker engine or the cluster that the options name. */
  readonly platform?: Platform;
}

/** Returns an object with the named options, leaving out unset options. */
export function pick<T extends object, K extends keyof T>(options: T, keys: readonly K[]) {
  const entries = keys.filter((key) => options[key] !== undefined).map((key) => [key, options[key]]);
  return Object.fromEntries(entries) as { [P in K]?: Exclude<T[P], undefined> };
}
