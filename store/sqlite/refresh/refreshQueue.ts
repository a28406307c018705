import type { SQLInputValue } from 'node:sqlite';
import { PRESENT_US } from '../../core/present.ts';
import { readCounter, writeCounter } from '../database/counters.ts';
import { type Database, IN_LIST } from '../database/database.ts';

// The refresh queue (table `dirty`) lists the transactions that refresh must summarise. This file decides their order, and which of them
// are postponed under load because more of their records will probably arrive.

/**
 * An entry of the refresh queue: a transaction whose summary is missing or outdated. `since` is the time of the first change that waits.
 * `marked` is the time of the last change and grows with each change, so a refresh that has assembled a trace without the write lock can
 * tell whether the trace has changed since. Times are in microseconds, by the store's clock.
 */
export type QueueEntry = readonly [tx: number, since: number, marked: number];

/**
 * Priority of an old transaction, which is more than `PRESENT_US` older than the newest summary. All others are called recent. Its `since`
 * is its own time, so old transactions are summarised newest first.
 */
const OLD = -2;
const RECENT_ENTRIES = `dirty WHERE priority > ${OLD}`;
/** Priority of a shortened ID. The full ID's trace usually replaces its provisional trace, and that refresh removes this entry too. */
export const PROVISIONAL = -1;
export const NORMAL = 0;
/** Priority of a transaction with a record of a failure. */
export const FAILED = 1;

/** With up to this many recent entries nothing is postponed, because summarising a trace again at each record then costs little. */
const FEW = 50;
/** A transaction is postponed for at most this many quiet periods, and a shortened ID for at most this long. */
const MAX_QUIET_PERIODS = 10;
const MAX_PROVISIONAL_US = 60_000_000;
/** The announcement that shortened IDs are postponed (`announceHold`) expires after this time, unless refresh renews it. */
const HOLD_VALID_US = 10_000_000;
/** The fraction of each chunk that goes to the longest-waiting entries of each priority, so that no entry waits forever. */
const OLDEST_FRACTION = 1 / 8;
/** A queue with at least this many entries is counted again only after a tenth of them were removed. */
const MANY = 20_000;
/** `waiting` reuses a count of many entries for this long per entry, so counting takes less than a hundredth of the time. */
const COUNT_VALID_US = 10;

/** Refresh does not wait for the commit of a peer that is this many blocks behind, because the peer is probably down. */
const MAX_LAG = 100;

/** For each channel's key, the highest block that all peers have committed, as JSON. */
const COMMITTED = `SELECT json_group_object('c' || channel, lowest) FROM (
  SELECT channel, min(block) AS lowest FROM (SELECT channel, block, max(block) OVER (PARTITION BY channel) AS highest FROM height)
  WHERE block > highest - ${MAX_LAG} GROUP BY channel)`;
const IS_COMMITTED = `EXISTS (SELECT 1 FROM member CROSS JOIN block ON block.key = member.block
  WHERE member.tx = dirty.tx AND number <= coalesce((${COMMITTED}) ->> ('c' || block.channel), number))`;

/**
 * Adds transactions to the refresh queue, or notes another change of those that are in it. Requires a write transaction.
 * @param keys a query for keys of `tx`. It may use the parameters ?1 to ?3
 */
export function enqueueSelected(
  db: Database,
  now: number,
  priority: number,
  keys: string,
  ...values: SQLInputValue[]
): void {
  // Age is measured from the newest summary rather than from the clock, because the verdict about an old recording refers to its end.
  const recentSince = db.number('SELECT max(started) FROM summary WHERE started <= ?', now) - PRESENT_US;
  const raise = priority === FAILED ? `, priority = iif(priority = ${OLD}, priority, ?5)` : '';
  const sql = `WITH selected (key) AS (${keys}) INSERT OR FAIL INTO dirty (tx, since, marked, priority)
    SELECT tx.key, iif(base < ?6, base, ?4), ?4, iif(base < ?6, ${OLD}, ?5) FROM selected CROSS JOIN tx ON tx.key = selected.key WHERE true
    ON CONFLICT DO UPDATE SET marked = max(?4, marked + 1)${raise}`;
  db.run(sql, values[0] ?? null, values[1] ?? null, values[2] ?? null, now, priority, recentSince);
}

/** Takes entries from the refresh queue, removes them, and counts them. */
export class RefreshQueue {
  readonly #db: Database;
  /** The last count, and how many entries this connection has removed since. */
  #counted = { entries: 0, removed: 0 };
  readonly #estimates = new Map<string, { readonly entries: number; readonly at: number }>();
  /** The age of the oldest shortened ID in the last chunk that resolved any. This is about as long as commits take. */
  latency = 0;
  /** Whether the last `next` returned all recent transactions that were due. */
  #wasExhausted = true;
  /** How long the last `next` postponed shortened IDs, if that was longer than for other entries. */
  #hold: number | null = null;

  constructor(db: Database) {
    this.#db = db;
  }

  /**
   * Returns the number of entries. A large number is an estimate, because counting for each chunk would make a backlog's cost quadratic.
   */
  count(): number {
    const { entries, removed } = this.#counted;
    if (entries < MANY || removed * 10 > entries || !this.#hasMoreThan(MANY / 2)) {
      this.#counted = { entries: this.#db.number('SELECT count(*) FROM dirty'), removed: 0 };
    }
    return this.#counted.entries - this.#counted.removed;
  }

  /** Counts the recent and the old entries, and returns the time of the newest old transaction. Large counts are estimates. */
  waiting(now: number): { readonly recent: number; readonly old: number; readonly oldUntil: number | null } {
    const [oldUntil] = this.#db.get(`SELECT max(since) FROM dirty WHERE priority = ${OLD}`) as [number | null];
    // Count the whole table and subtract, because SQLite counts a whole table by its pages, which is much faster.
    const all = this.#estimate('dirty', now);
    const recent = oldUntil === null ? all : this.#estimate(RECENT_ENTRIES, now);
    return { recent, old: oldUntil === null ? 0 : Math.max(1, all - recent), oldUntil };
  }

  #estimate(rows: string, now: number): number {
    const { entries = 0, at = 0 } = this.#estimates.get(rows) ?? {};
    if (entries >= MANY && Math.abs(now - at) < entries * COUNT_VALID_US && this.#hasMoreThan(MANY / 2, rows)) {
      return entries;
    }
    const counted = this.#db.number(`SELECT count(*) FROM ${rows}`);
    this.#estimates.set(rows, { entries: counted, at: now });
    return counted;
  }

  /**
   * Returns the entries to summarise next: some that have waited longest, then failed transactions, then the newest entries, and old
   * transactions if there is room.
   * @param quiet the quiet period in microseconds, or 0 to postpone nothing. Under load, a transaction is postponed until it has
   * failed or all peers have committed it. A round has then read its other records too. A shortened ID is postponed until its full ID should
   * have been committed
   */
  next(limit: number, now: number, quiet: number): QueueEntry[] {
    const patience = MAX_QUIET_PERIODS * quiet;
    const isPostponing = quiet > 0 && this.#hasMoreThan(FEW, RECENT_ENTRIES);
    const wait = Math.min(Math.max(patience, 1.5 * this.latency), MAX_PROVISIONAL_US);
    this.#hold = isPostponing && wait > patience ? wait : null;
    const entries = new Map<number, QueueEntry>();
    const take = (condition: string, order: string, most: number, ...values: number[]) => {
      const room = limit - entries.size;
      const sql = `${condition} ORDER BY since ${order}, tx ${order} LIMIT ?`;
      for (const entry of room === 0 ? [] : this.#select(sql, ...values, most)) {
        if (entries.size < limit) {
          entries.set(entry[0], entry);
        }
      }
    };
    for (const [order, most] of [
      ['ASC', Math.floor(limit * OLDEST_FRACTION)],
      ['DESC', limit],
    ] as const) {
      for (const priority of [FAILED, NORMAL, PROVISIONAL]) {
        const ofPriority = `priority = ${priority}`;
        if (!isPostponing) {
          take(ofPriority, order, most);
        } else if (priority === PROVISIONAL) {
          take(`${ofPriority} AND since < ?`, order, most, now - wait);
          // Also take entries that lie in the future, which happens after the clock was set back.
          take(`${ofPriority} AND since > ?`, order, most, now + quiet);
        } else {
          const isFinal = priority === FAILED ? 'true' : IS_COMMITTED;
          const isDue = `+since NOT BETWEEN ? AND ? OR ${isFinal}`;
          take(`${ofPriority} AND (${isDue})`, order, most, now - patience, now + quiet);
        }
      }
    }
    this.#wasExhausted = entries.size < limit;
    take(`priority = ${OLD}`, 'DESC', limit - entries.size);
    return [...entries.values()];
  }

  /** Whether further entries would delay only old transactions and transactions that are postponed anyway. */
  get hasRoom(): boolean {
    return this.#wasExhausted || !this.#hasMoreThan(FEW, RECENT_ENTRIES);
  }

  /** Returns the entries of these keys of `tx`. A transaction that is not in the queue has none. */
  of(keys: readonly number[]): QueueEntry[] {
    return keys.length === 0 ? [] : this.#select(`tx ${IN_LIST}`, JSON.stringify(keys));
  }

  remove(keys: readonly number[]): void {
    this.#counted.removed += this.#db.run(`DELETE FROM dirty WHERE tx ${IN_LIST}`, JSON.stringify(keys));
  }

  /** Tells all connections that shortened IDs are postponed on purpose, so that they do not report the wait as lag. */
  announceHold(now: number): void {
    const hold = this.#hold;
    if (hold !== null && Math.abs(now - readCounter(this.#db, 'heldAt')) > HOLD_VALID_US / 10) {
      this.#db.write(() => {
        writeCounter(this.#db, 'hold', Math.ceil(hold));
        writeCounter(this.#db, 'heldAt', now);
      });
    }
  }

  /** The time since which the longest-waiting recent entry has been due. Deliberate postponement of shortened IDs does not count. */
  oldest(now: number): number | null {
    const hold = now - readCounter(this.#db, 'heldAt') < HOLD_VALID_US ? readCounter(this.#db, 'hold') : 0;
    const sql = 'SELECT min(since) + ?2 FROM dirty WHERE priority = ?1 AND since <= ?3 - ?2';
    const times = [FAILED, NORMAL, PROVISIONAL]
      .map((priority) => this.#db.number(sql, priority, priority === PROVISIONAL ? hold : 0, now))
      .filter((time) => time > 0);
    return times.length === 0 ? null : Math.min(...times);
  }

  #hasMoreThan(entries: number, rows = 'dirty'): boolean {
    return this.#db.get(`SELECT 1 FROM ${rows} LIMIT 1 OFFSET +?`, entries) !== undefined;
  }

  #select(where: string, ...values: SQLInputValue[]): QueueEntry[] {
    const sql = `SELECT json_group_array(json_array(tx, since, marked)) FROM (SELECT * FROM dirty WHERE ${where})`;
    return JSON.parse(this.#db.get(sql, ...values)?.[0] as string) as QueueEntry[];
  }
}
