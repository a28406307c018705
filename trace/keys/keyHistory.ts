import { z } from 'zod';
import { PolicyWrite } from './keyPolicy.ts';

export const KeyName = z.object({
  channel: z.string(),
  /** The chaincode that owns the key. */
  namespace: z.string(),
  /** Set for private data. `key` is then the hash of the key in hex. */
  collection: z.string().optional(),
  /** As in traces: unprintable characters as `\u0000`, and a backslash doubled. */
  key: z.string(),
});
export type KeyName = z.infer<typeof KeyName>;

/** A position in a channel. Fabric calls the position of a write the version of the key. */
export const Position = z.object({ block: z.int(), index: z.int() });
export type Position = z.infer<typeof Position>;

/** A transaction that used a key. */
export const KeyTransaction = Position.extend({
  txId: z.string(),
  /** When the transaction started. */
  time: z.string().nullable(),
  /** The chaincode that was called, which may have called the chaincode that owns the key. */
  chaincode: z.string().nullable(),
  function: z.string().nullable(),
  creator: z.string().nullable(),
  endorsers: z.array(z.string()),
  /** Null if no peer's validation code was collected. */
  code: z.string().nullable(),
});
export type KeyTransaction = z.infer<typeof KeyTransaction>;

export const KEY_OUTCOMES = ['applied', 'failed', 'unknown'] as const;
export const KEY_ACTIONS = ['write', 'delete', 'policy', 'read'] as const;

export const KeyEntry = KeyTransaction.extend({
  /** `applied`: a version of the key. `failed`: an invalid transaction. `unknown`: a write in a block without validation codes. */
  outcome: z.enum(KEY_OUTCOMES),
  /** What the transaction did or tried. `policy` means that it set the key's endorsement policy. Only failed attempts can be a `read`. */
  action: z.enum(KEY_ACTIONS),
  /** For the deletion of a private key: the transaction also orders peers to purge the earlier values. */
  isPurge: z.literal(true).optional(),
  /** Absent if the transaction left the key's own endorsement policy as it was, or deleted the key. */
  policy: PolicyWrite.optional(),
  /** For a write of a private key: the SHA-256 of the value. Absent if an earlier release collected the block. */
  valueHash: z.string().optional(),
  /** The version that the transaction read (`block:position`). Null if it found no such key, and absent if it did not read the key. */
  read: z.string().nullable().optional(),
  /** The last known write or deletion before this entry. For a failed attempt, it is the state at validation, not the version read. */
  previous: Position.extend({
    txId: z.string(),
    isDelete: z.boolean(),
    /** That write was to a private key, and had expired before this entry. */
    hasExpired: z.literal(true).optional(),
  }).nullable(),
  /** For a version: whether `previous` is certain to be the state before it, because no gap lies between them. */
  followsPrevious: z.boolean().optional(),
  /** For a read conflict on this key: the last transaction that changed the key after it was read. */
  lostTo: KeyTransaction.optional(),
});
export type KeyEntry = z.infer<typeof KeyEntry>;

export const GAP_KINDS = [
  'version',
  'blocks',
  'retention',
  'truncated',
  'unvalidated',
  'hidden',
  'indexing',
  'attempts',
  'unread',
  'left_out',
] as const;

/**
 * Where versions or failed attempts are or may be missing.
 *
 * - `version`: a transaction (`txId`) read a state that the history lacks. It is the only kind that proves a missing version.
 * - `blocks`: `count` of the blocks from `firstBlock` to `lastBlock` were not collected.
 * - `retention`: the same, for blocks that are older than what retention keeps (`time`).
 * - `unread`, `left_out`: the same, for blocks that the backfill has yet to read, or that `--since` leaves out.
 * - `truncated`: `count` transactions, the last being `txId`, wrote more keys of the chaincode than their records list.
 * - `unvalidated`: `count` transactions, the last being `txId`, wrote the key, but it is unknown whether they are valid.
 * - `hidden`: the account does not see what other organisations wrote.
 * - `indexing`: a write waits for its summary, or the keys of a store of an earlier release are not indexed yet.
 * - `attempts`: `count` invalid transactions, the last being `txId`, used more keys than their records list, and may be missing as failed
 *   attempts. It concerns the whole history and no version, so `after` and `before` are null.
 *
 * Counts of transactions stop at 100.
 */
export const KeyGap = z.object({
  kind: z.enum(GAP_KINDS),
  /** The known versions on either side of the gap. Null before the first version and after the last version. */
  after: Position.nullable(),
  before: Position.nullable(),
  /** For the gap `version`: the missing version. Null if it is a deletion, because reads do not show the position of a deletion. */
  version: z.string().nullable().optional(),
  txId: z.string().optional(),
  firstBlock: z.int().optional(),
  lastBlock: z.int().optional(),
  count: z.int().optional(),
  time: z.string().optional(),
});
export type KeyGap = z.infer<typeof KeyGap>;

export interface KeyHistoryQuery extends KeyName {
  /** The page starts with the entries before this position. The state after block n precedes `{ block: n + 1, index: 0 }`. */
  readonly before?: Position | undefined;
  /** Selects the entries with one outcome: `applied` or `failed`. */
  readonly only?: 'versions' | 'failed' | undefined;
  /** 1 to 1,000; defaults to 50. */
  readonly limit?: number | undefined;
  readonly cursor?: string | undefined;
}

export interface KeyHistory {
  /** The latest first. */
  readonly items: readonly KeyEntry[];
  readonly next: string | null;
  /** The gaps before each version of this page, and on the first page also the gaps after the latest version. The latest first. */
  readonly gaps: readonly KeyGap[];
}

/** A key at one position of its channel. */
export interface KeyState {
  /** The last known write or deletion; null if there is none. */
  readonly version: KeyEntry | null;
  /** The gaps after that version. If there are none, the version is certain to be the key's state. */
  readonly gaps: readonly KeyGap[];
}

/** The state that a page of a history shows. Its version is null if the page has no write or deletion. */
export function stateIn({ items, gaps }: KeyHistory): KeyState {
  const version = items.find(({ outcome, action }) => outcome === 'applied' && action !== 'policy') ?? null;
  const isLater = ({ after }: KeyGap) =>
    version === null || (after !== null && (after.block - version.block || after.index - version.index) >= 0);
  return { version, gaps: gaps.filter((gap) => gap.kind !== 'attempts' && isLater(gap)) };
}

/** Counts are capped at this number. */
export const MAX_KEY_COUNT = 250_000;

export const KeyCounts = z.object({
  versions: z.int(),
  /** Invalid transactions that read or wrote the key, for whatever reason they failed. */
  failed: z.int(),
});
export type KeyCounts = z.infer<typeof KeyCounts>;

export interface KeyListQuery {
  /** Leaves out the keys of system chaincodes. */
  readonly withoutSystem?: boolean | undefined;
  readonly channel?: string | undefined;
  readonly namespace?: string | undefined;
  readonly prefix?: string | undefined;
  /** Selects only the key that equals `prefix`. */
  readonly isWhole?: boolean | undefined;
  readonly limit?: number | undefined;
  readonly cursor?: string | undefined;
}

/** Lists stop counting a key's versions at this number. */
export const MAX_LISTED_VERSIONS = 1000;

export const ListedKey = KeyName.extend({
  /** 0 if the key was written only in blocks without validation codes. */
  versions: z.int(),
  /** The block of the last version, and when its transaction started. */
  lastBlock: z.int().nullable(),
  lastAt: z.string().nullable(),
});
export type ListedKey = z.infer<typeof ListedKey>;
