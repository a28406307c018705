import { getOrMake } from '#base/getOrMake.ts';
import type { ChaincodeEffects } from '#ledger/assets/applyMapping.ts';
import { shapesOf } from '#ledger/assets/chooseMapping.ts';
import { wholeJson } from '#trace/contents/flatten.ts';
import { MAX_PARTS_AT_ONCE } from '#trace/record/contentLimits.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { Database } from '../sqlite/database/database.ts';
import { blockOf, startOf } from './indexDatabase.ts';

// The table `shape` of the ledger index. Here a shape is a label for what a transaction's call and writes look like, such as the name of a
// shipped mapping that fits them. FTL guesses a chaincode's mapping from its shapes. They are unrelated to the shapes of summaries.

/** The name of the extra row that counts a block's valid transactions with writes. No real shape has this name. */
const WRITING = '#writing';
/** Likewise for those that wrote private data. */
const PRIVATE = '#private';

/** Each comma may begin a member or an element. */
function partsOf(value: ContentValue | null | undefined): number {
  const text = value ? (wholeJson(value) ?? value.text) : '';
  return text.length - text.replaceAll(',', '').length;
}

/** Counts the shapes of one block's transactions, by chaincode. */
export class BlockShapes {
  readonly #counts = new Map<string, Map<string, number>>();
  /** By chaincode, so that one cannot keep the mapping of another from being guessed. */
  readonly #partsRead = new Map<string, number>();

  /** @param attempt reads the values. Without their shapes, a transaction only fails to suggest a mapping */
  add(effects: ChaincodeEffects, isValid: boolean, attempt: (read: () => string[]) => string[] | null): void {
    const counts = getOrMake(this.#counts, effects.chaincode, () => new Map<string, number>());
    const shapes = (this.#admits(effects) ? attempt(() => shapesOf(effects, counts)) : null) ?? [''];
    for (const shape of [...shapes, ...(isValid && effects.writes.length > 0 ? [WRITING] : [])]) {
      counts.set(shape, (counts.get(shape) ?? 0) + 1);
    }
  }

  addPrivate(chaincode: string): void {
    const counts = getOrMake(this.#counts, chaincode, () => new Map<string, number>());
    counts.set(PRIVATE, (counts.get(PRIVATE) ?? 0) + 1);
  }

  /** A block is copied in one step, during which the server answers nobody. So the guess reads only a part of a very large block. */
  #admits({ chaincode, call, writes }: ChaincodeEffects): boolean {
    const values = [...writes.map(({ value }) => value), ...(call?.arguments ?? []), call?.event?.payload];
    const parts = values.reduce<number>((sum, value) => sum + partsOf(value), this.#partsRead.get(chaincode) ?? 0);
    if (parts <= MAX_PARTS_AT_ONCE) {
      this.#partsRead.set(chaincode, parts);
    }
    return parts <= MAX_PARTS_AT_ONCE;
  }

  save(db: Database, block: number): void {
    for (const [chaincode, counts] of this.#counts) {
      for (const [shape, count] of counts) {
        db.run('INSERT INTO shape VALUES (?, ?, ?, ?)', startOf(block) + 1, chaincode, shape, count);
      }
    }
  }
}

/** Jumps from each value of a column to the next, because a long ledger has many rows for each. */
function distinct(next: (after: string | null) => unknown): string[] {
  const found: string[] = [];
  for (let value = next(null); typeof value === 'string'; value = next(value)) {
    found.push(value);
  }
  return found;
}

/** The chaincodes with stored contents before a place, sorted. */
export const chaincodesBefore = (db: Database, end: number): string[] =>
  distinct((after) => db.get('SELECT min(chaincode) FROM shape WHERE chaincode > ?', after ?? '')?.[0]).filter(
    (chaincode) => shapesBefore(db, chaincode, end).length > 0,
  );

/** The results of `shapesOf` for a chaincode's transactions before a place. */
export function shapesBefore(db: Database, chaincode: string, end: number): string[] {
  const first = 'SELECT min(name) FROM shape WHERE chaincode = ?';
  const occurs = 'SELECT 1 FROM shape WHERE chaincode = ? AND name = ? AND place < ?';
  return distinct(
    (after) => db.get(`${first} AND name ${after === null ? '>=' : '>'} ?`, chaincode, after ?? '')?.[0],
  ).filter((shape) => shape !== WRITING && shape !== PRIVATE && db.get(occurs, chaincode, shape, end) !== undefined);
}

const counter =
  (name: string) =>
  (db: Database, chaincode: string, end: number): number =>
    db.number('SELECT sum(count) FROM shape WHERE chaincode = ? AND name = ? AND place < ?', chaincode, name, end);

export const countWriting = counter(WRITING);
export const countPrivate = counter(PRIVATE);

/** The first or the last block of a range in which a valid transaction wrote keys of the chaincode. */
export function nextWritingBlock(
  db: Database,
  chaincode: string,
  first: number,
  last: number,
  order: 'asc' | 'desc',
): number | null {
  const sql = `SELECT place FROM shape WHERE chaincode = ? AND name = ? AND place BETWEEN ? AND ? ORDER BY place ${order} LIMIT 1`;
  const place = db.number(sql, chaincode, WRITING, startOf(first), startOf(last + 1));
  return place === 0 ? null : blockOf(place);
}
