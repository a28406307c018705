import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import type { CollectorContext } from '../context.ts';
import type { CollectorModules, CommonOptions } from '../options.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';
import { BLOCK_KEY_PREFIX } from '../sources/blockFiles.ts';
import type { Platform } from './platform.ts';

export const CONTAINER_KEY_PREFIX = 'container:';
/** Containers' ledger positions share the prefix of other ledger files, because those positions reveal a recreated network. */
export const LEDGER_KEY_PREFIX = BLOCK_KEY_PREFIX + CONTAINER_KEY_PREFIX;

export interface ContainerOptions extends Pick<CommonOptions, 'contents' | 'history'> {
  /** A log that is silent for this long has been read to its end. Also the first delay of retries. */
  readonly pollMs: number;
  /** Interval between checks of the ledgers. */
  readonly discoverMs: number;
  readonly maxLineBytes: number;
  readonly start: 'beginning' | 'end';
  readonly useNodeKeys?: boolean;
  readonly wallet?: string;
  /** The label of the identity in the wallet. */
  readonly identity?: string;
}

export interface ContainerModules extends CollectorContext, Pick<CollectorModules, 'followedSince'> {
  readonly logger: Logger;
  readonly store: Pick<RecordStore, 'checkpoints' | 'contents'>;
  readonly checkpoints: ReadonlyMap<string, string>;
}

/** What the parts of a `ContainerSource` share. */
export interface ContainerContext extends ContainerModules {
  readonly options: ContainerOptions;
  readonly platform: Platform;
  /** When the source started. */
  readonly startedAt: number;
}

export const retryDelay = (retry: number, { pollMs }: ContainerOptions): number =>
  backoffDelay(retry, { firstMs: pollMs, maxMs: 20 * pollMs });
