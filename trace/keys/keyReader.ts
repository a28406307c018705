import type { Page, TraceKey } from '../search/traceQuery.ts';
import type { View } from '../search/view.ts';
import type {
  KeyCounts,
  KeyHistory,
  KeyHistoryQuery,
  KeyListQuery,
  KeyName,
  KeyState,
  ListedKey,
  Position,
} from './keyHistory.ts';
import type { KeyPolicy } from './keyPolicy.ts';
import type { KeyInChannel, KeySet } from './keySet.ts';
import type { Direction, Provenance } from './provenance.ts';

export interface BlockGaps {
  /** The last collected block, or 0. If retention has deleted it, it is in the last gap. */
  readonly lastBlock: number;
  /** The uncollected ranges from block 1 on, ascending. Beyond about 100 they are merged, and then include collected blocks. */
  readonly gaps: readonly {
    readonly kind: 'blocks' | 'retention';
    readonly firstBlock: number;
    readonly lastBlock: number;
  }[];
}

export interface KeySetReader {
  /**
   * Returns the reads and writes of at most `MAX_KEY_SETS` transactions, in the order of `keys`. It leaves out transactions without known
   * keys, and for a limited user the transactions that other organisations started.
   */
  keySets(keys: readonly TraceKey[], view?: View): Promise<readonly KeySet[]>;
}

/**
 * The keys of the ledger, from the summarised transactions. A view shows only the transactions that its organisations started. A limited
 * reader applies its own view.
 */
export interface KeyReader extends KeySetReader {
  /** The keys that were written, sorted by key, channel and namespace. */
  keys(query: KeyListQuery, view?: View): Promise<Page<ListedKey>>;
  keyHistory(query: KeyHistoryQuery, view?: View): Promise<KeyHistory>;
  /** The key just before a position, or now. With a transaction's own position, this is the state that it changed. */
  keyState(name: KeyName, before?: Position, view?: View): Promise<KeyState>;
  /**
   * The own endorsement policies of at most `MAX_KEY_POLICIES` keys, in the order of `keys`. They apply to a transaction at the position,
   * or without one to the next transaction.
   */
  keyPolicies(
    channel: string,
    keys: readonly KeyInChannel[],
    at?: Position,
    view?: View,
  ): Promise<readonly KeyPolicy[]>;
  /** Which blocks of a channel are missing, so that their writes are unknown. */
  blockGaps(channel: string): Promise<BlockGaps>;
  /** False until an upgraded store has indexed the earlier transactions. Until then, a search may miss purges. */
  arePurgesIndexed(): Promise<boolean>;
  /** Counts the uses of a key. Each count stops at `MAX_KEY_COUNT`. */
  keyCounts(name: KeyName, view?: View): Promise<KeyCounts>;
  /** Null if the keys of the transaction are unknown or hidden. */
  provenance(key: TraceKey, direction: Direction, view?: View): Promise<Provenance | null>;
}
