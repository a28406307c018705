import type { SQLInputValue } from 'node:sqlite';
import type { Database } from './database.ts';

/** Rows per statement. A call into SQLite costs more than inserting a row. */
const SIZES = [64, 8, 1] as const;

/** Collects rows for one table and inserts many of them with each statement. */
export class RowBuffer {
  readonly #db: Pick<Database, 'prepare'>;
  readonly #width: number;
  readonly #statements: readonly (readonly [rows: number, sql: string])[];
  #values: SQLInputValue[] = [];

  /**
   * @param insert the statement up to `VALUES`, with its list of columns
   * @param placeholders those of one row, if SQL converts some of its values
   */
  constructor(db: Pick<Database, 'prepare'>, insert: string, onConflict = '', placeholders?: string) {
    this.#db = db;
    this.#width = insert.split(',').length;
    const row = `(${placeholders ?? `${'?,'.repeat(this.#width - 1)}?`})`;
    this.#statements = SIZES.map((rows) => [
      rows,
      `${insert} VALUES ${`${row},`.repeat(rows - 1)}${row} ${onConflict}`,
    ]);
  }

  /** Byte strings must not change until `flush`. */
  add(...row: SQLInputValue[]): void {
    this.#values.push(...row);
  }

  /**
   * Inserts the rows in their order and returns how many were new. Requires a write transaction.
   * @param onAdded gets the positions of the rows of each statement that added any. SQLite does not report which of them were new.
   */
  flush(onAdded?: (first: number, end: number) => void): number {
    const values = this.#values;
    this.#values = [];
    const width = this.#width;
    let added = 0;
    let at = 0;
    for (const [rows, sql] of this.#statements) {
      for (; (at + rows) * width <= values.length; at += rows) {
        const statement = this.#db.prepare(sql);
        const changes = Number(statement.run(...values.slice(at * width, (at + rows) * width)).changes);
        added += changes;
        if (changes > 0) {
          onAdded?.(at, at + rows);
        }
      }
    }
    return added;
  }
}
