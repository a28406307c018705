import { LRUCache } from 'lru-cache';
import { getOrMake } from '#base/getOrMake.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { Condition } from '#trace/search/condition.ts';
import type { Database } from '../database/database.ts';
import { shapeSql, type Sql } from './shapeSql.ts';

/** Shapes per step, which takes up to some 20 ms. */
const STEP = 1000;
/** The memory for all sets. A limited account needs several sets for each channel, and a request may go through all channels. */
const MAX_BYTES = 32 * 2 ** 20;
/** This many sets are kept however large they are. */
const FEWEST_SETS = 64;
/** The estimated size of a set without keys, with its condition. */
const EMPTY_BYTES = 4096;

/** The shapes that meet a condition. Shapes never change and their keys are not used again, so each is tested once. */
export class ShapeSet {
  readonly #db: Database;
  readonly #where: Sql;
  /** The keys, each preceded by a comma. May include deleted shapes. */
  #keys = '';
  #last = 0;

  constructor(db: Database, condition: Condition) {
    this.#db = db;
    this.#where = shapeSql(condition);
  }

  get bytes(): number {
    return EMPTY_BYTES + this.#keys.length;
  }

  /** Tests further shapes. Returns whether there are more. */
  step(): boolean {
    const sql = 'SELECT max(key), count(*) FROM (SELECT key FROM shape WHERE key > ? ORDER BY key LIMIT ?)';
    const [last, count] = this.#db.get(sql, this.#last, STEP) as [number, number];
    if (count > 0) {
      const find = `SELECT ',' || group_concat(key) FROM shape WHERE key > ? AND key <= ? AND ${this.#where.sql}`;
      this.#keys += (this.#db.get(find, this.#last, last, ...this.#where.values)?.[0] as string | null) ?? '';
      this.#last = last;
    }
    return count === STEP;
  }

  /** Returns an SQL query for the keys. It also finds shapes that are added later. */
  select(): Sql & { readonly isEmpty: boolean } {
    while (this.step()) {}
    return {
      sql: `SELECT value AS key FROM json_each(?) UNION ALL SELECT key FROM shape WHERE key > ? AND ${this.#where.sql}`,
      values: [`[${this.#keys.slice(1)}]`, this.#last, ...this.#where.values],
      isEmpty: this.#keys === '',
    };
  }
}

const sizeOf = ({ bytes }: ShapeSet): number => Math.min(bytes, MAX_BYTES / FEWEST_SETS);

/** Keeps the sets of recent conditions, because further pages, counts and statistics repeat them. */
export class ShapeSets {
  readonly #db: Database;
  /** A set only grows, so it is built again each day, without the shapes that retention has deleted. */
  readonly #sets = new LRUCache<string, ShapeSet>({
    maxSize: MAX_BYTES,
    sizeCalculation: sizeOf,
    ttl: DAY_MS,
    ttlResolution: 0,
  });

  constructor(db: Database) {
    this.#db = db;
    // This function is needed because SQLite's own `lower` handles only ASCII.
    db.define('lower_case', (text) => (typeof text === 'string' ? text.toLowerCase() : null));
  }

  of(condition: Condition): ShapeSet {
    return this.#named(JSON.stringify(condition), condition);
  }

  /** Tests all shapes at once, unless the set's steps were performed before. */
  select(condition: Condition): ReturnType<ShapeSet['select']> {
    const name = JSON.stringify(condition);
    const set = this.#named(name, condition);
    const selected = set.select();
    const entry = this.#sets.info(name);
    if (entry !== undefined && entry.size! < sizeOf(set)) {
      // The cache measures an entry only when it is added.
      this.#sets.delete(name);
      this.#sets.set(name, set, { ttl: Math.max(1, entry.ttl!) });
    }
    return selected;
  }

  #named(name: string, condition: Condition): ShapeSet {
    return getOrMake<string, ShapeSet>(this.#sets, name, () => new ShapeSet(this.#db, condition));
  }
}
