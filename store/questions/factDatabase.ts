import type { SQLOutputValue } from 'node:sqlite';
import { compareText } from '#base/compareText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { DatabaseSync } from '#base/sqlite.ts';
import { sqliteCodeOf } from '#base/sqliteCode.ts';
import type { Group } from '#ledger/questions/question.ts';
import {
  CALCULATIONS,
  canonical,
  COMPARISONS,
  compareValues,
  listContains,
  periodOf,
  sortKey,
} from '#ledger/questions/values.ts';
import { add, divide, parseDecimal } from '#ledger/tables/decimal.ts';
import type { Omission, OmissionKind } from '#ledger/tables/omission.ts';
import type { CellMembers } from './cellMembers.ts';
import type { Damage, DamagedRows } from './damagedRows.ts';
import { MAX_DATABASE_MB, MAX_QUESTION_MS, tooLarge, tooSlow } from './limits.ts';
import type { VersionChain } from './versionChain.ts';

// In this database, NULL is an unknown value and the empty text an absent one. SQL's three-valued logic then carries "cannot tell" through
// every condition, and NULL equals nothing.

const PAGE_BYTES = 8192;
const SQLITE_FULL = 13;
const CLOSE_US = 1e6;
/** The clock is read at every so many calls of a function. */
const CALLS_PER_LOOK = 4096;
/** A piece has at most this many rows of facts, and fewer if they lead to more than this many calls of functions. */
const MAX_PIECE = 4096;
const CALLS_PER_PIECE = 20_000;

/** The condition that `scratchInPieces` needs. */
export const IN_PIECE = 'fact.rowid > :after AND fact.rowid <= :last';

/** The SQL for the argument of a total: the known and filled values of a group's rows. No number or date contains their separator. */
export const valuesSql = (value: string, filter: string): string =>
  `coalesce(group_concat(nullif(${value}, ''), '|') FILTER (WHERE ${filter}), '')`;

function* valuesIn(values: string): Generator<string> {
  for (let at = 0; at < values.length; ) {
    const end = values.indexOf('|', at) + 1 || values.length + 1;
    yield values.slice(at, end - 1);
    at = end;
  }
}

const sumOf = (values: string) => valuesIn(values).reduce((sum, text) => add(sum, text), '0');

/** A text as an SQL literal. In hex, no text of a user can end it. */
export const literal = (text: string): string => `CAST(x'${Buffer.from(text).toString('hex')}' AS TEXT)`;

/** The name of a field as the argument of a function, which would otherwise get it only up to its first NUL. */
export const nameLiteral = (name: string): string => literal(JSON.stringify(name));

/** The SQL for `canonical`. A text that sorts after all digits is no number, which saves most calls. */
export const canonicalSql = (cell: string): string => `iif(${cell} >= ':', ${cell}, canonical(${cell}))`;

/** The cell of a field that holds an object: the JSON of its filled fields. Without it, the field would count as empty. */
const objectCell = (fields: readonly (readonly [path: string, cell: unknown])[]): string => {
  const filled = fields.filter(([, cell]) => cell !== undefined && cell !== '');
  return filled.length === 0
    ? ''
    : JSON.stringify(Object.fromEntries(filled.toSorted(([a], [b]) => compareText(a, b))));
};

function memberOf(element: Readonly<Record<string, string>>, name: string): string {
  const inner = Object.entries(element).filter(([path]) => path.startsWith(`${name}.`));
  return Object.hasOwn(element, name)
    ? element[name]!
    : objectCell(inner.map(([path, cell]) => [path.slice(name.length + 1), cell]));
}

type Result = string | number | boolean | null;

/** The copy of the facts in memory, with the exact functions that questions use. */
export class FactDatabase {
  readonly sqlite = new DatabaseSync(':memory:');
  /** By the number of a source, what it keeps outside of its tables. */
  readonly sources = new Map<
    number,
    { readonly chain: VersionChain; readonly damaged: DamagedRows; readonly members: CellMembers }
  >();
  /** The codes of rows that the running request reads. */
  #codes: Uint8Array[] = [];
  /** By kind, the damaged rows in which a cell was unknown, or the values that a function could not judge. */
  readonly #unknown = new Map<OmissionKind, Map<number, Set<number>>>();
  #scratchTables: string[] = [];
  #deadline = Infinity;
  #calls = 0;

  constructor() {
    const pages = (MAX_DATABASE_MB << 20) / PAGE_BYTES;
    // Contents must not spill to disk, where no retention would reach them.
    this.sqlite.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA max_page_count = ${pages}; PRAGMA temp_store = MEMORY`);
    Object.entries(COMPARISONS).forEach(([name, compare]) => this.#define(`is_${name}`, compare, 'uncompared'));
    Object.entries(CALCULATIONS).forEach(([name, compute]) => this.#define(`to_${name}`, compute, 'unreadable'));
    this.#define('list_contains', listContains);
    this.#define('canonical', canonical);
    this.#define('sort_key', sortKey);
    this.#define('in_time', () => true);
    this.#define('period', (text, by) => periodOf(text, by as NonNullable<Group['by']>), 'unreadable');
    this.#define('number', (text) => (text === '' ? '' : parseDecimal(text)), 'unreadable');
    this.#define('ordered', (text) => (text === '' || compareValues(text, text) === 0 ? text : null), 'unreadable');
    this.#define('difference', (a, b) => (a + b === '' ? '' : CALCULATIONS.subtract(a || '0', b || '0')), 'unreadable');
    this.#define('unknown_earlier', (source, row) => this.note('earlier_version', Number(source), Number(row)) || null);
    this.#define('unknown_shape', (source, row) => this.note('unreadable', Number(source), Number(row)) || null);
    // Clients and nodes dated these blocks, so nothing says which of two close ones came first.
    this.#define(
      'is_earlier',
      (a, b) => (Math.abs(Number(a) - Number(b)) < CLOSE_US ? null : Number(a) < Number(b)),
      'undated',
    );
    this.#define('member', (json, name) => memberOf(JSON.parse(json), JSON.parse(name)));
    this.#define('object_cell', (source, json, column) => {
      const start = `${JSON.parse(column) as string}.`;
      const cells = [...this.sources.get(Number(source))!.members.read(json)];
      return objectCell(
        cells.flatMap(([name, cell]) => (name.startsWith(start) ? [[name.slice(start.length), cell]] : [])),
      );
    });
    this.sqlite.function('row_code', (codes, row) => this.#codes[codes as number]![row as number]!);
    this.#define('is_known', (source, row, damage: Damage, column, isWhole) => {
      const reason = this.sources.get(Number(source))!.damaged.unknown(damage, column, Boolean(isWhole));
      return reason === null || this.note(reason, Number(source), Number(row));
    });
    this.sqlite.function('later_row', (source, row, last) => {
      const later = this.sources.get(source as number)!.chain.laterThan(row as number);
      return later === 0 || later > (last as number) ? null : later;
    });
    this.#defineTotals();
  }

  /** A function is unknown if one of its arguments is. @param reason why it cannot judge known values */
  #define(name: string, compute: (...texts: string[]) => Result, reason?: OmissionKind): void {
    this.sqlite.function(name, { varargs: true }, (...values) => {
      if (++this.#calls % CALLS_PER_LOOK === 0 && performance.now() > this.#deadline) {
        throw tooSlow();
      }
      if (values.includes(null)) {
        return null;
      }
      const result = compute(...(values as string[]));
      if (result === null && reason !== undefined) {
        this.note(reason);
      }
      return typeof result === 'boolean' ? Number(result) : result;
    });
  }

  /** Each takes the values of a group as `valuesSql` joins them. An aggregate in JavaScript would need a call for each row. */
  #defineTotals(): void {
    this.#define('total_sum', sumOf);
    this.#define('total_average', (values) => {
      const count = valuesIn(values).reduce((all) => all + 1, 0);
      return count === 0 ? '' : divide(sumOf(values), String(count));
    });
    for (const [name, sign] of Object.entries({ min: -1, max: 1 })) {
      const extreme = (values: string) => {
        let best = '';
        for (const text of valuesIn(values)) {
          // Numbers and dates have no common order.
          if (best !== '' && compareValues(best, text) === null) {
            return null;
          }
          best = best === '' || sortKey(text) > sortKey(best) === sign > 0 ? text : best;
        }
        return best;
      };
      this.#define(`total_${name}`, extreme, 'uncompared');
    }
  }

  /** The SQL for the code that the row `fact` has in a list, until the request ends. */
  codeSql(codes: Uint8Array): string {
    const known = this.#codes.indexOf(codes);
    return `row_code(${known >= 0 ? known : this.#codes.push(codes) - 1}, fact.rowid)`;
  }

  /** Notes that the running question has met something unknown. A source and a row of its facts are given if rows are counted. */
  note(kind: OmissionKind, source?: number, row?: number): false {
    const bySource = getOrMake(this.#unknown, kind, () => new Map());
    if (source !== undefined && row !== undefined) {
      getOrMake(bySource, source, () => new Set()).add(row);
    }
    return false;
  }

  /** What the running question has met. */
  get omissions(): Omission[] {
    return Array.from(this.#unknown, ([kind, bySource]) => {
      const count = bySource.values().reduce((all, { size }) => all + size, 0);
      return count === 0 ? { kind } : { kind, count };
    });
  }

  /** Saves the rows of a query in a table that ends with the request, and returns its name. */
  scratch(select: string): string {
    const name = `scratch${this.#scratchTables.length}`;
    this.sqlite.exec(`CREATE TABLE ${name} AS ${select}`);
    this.#scratchTables.push(name);
    return name;
  }

  /**
   * Like `scratch`, for a query that reads facts `IN_PIECE`. Node keeps the arguments of all calls of JavaScript functions until their
   * statement ends, so one statement over many rows would slow down, and fill the heap.
   * @param facts the name of their table
   * @param maxRows it stops soon after this many rows
   */
  scratchInPieces(select: string, facts: string, maxRows = 2 ** 31): string {
    const name = this.scratch(`${select} LIMIT 0`);
    const insert = this.sqlite.prepare(`INSERT INTO ${name} ${select} LIMIT :room`);
    const end = this.number(`SELECT max(rowid) FROM ${facts}`);
    for (let [after, size, room] = [0, 1, maxRows + 1]; after < end && room > 0; ) {
      const calls = this.#calls;
      room -= Number(insert.run({ after, last: after + size, room }).changes);
      after += size;
      size = this.#calls - calls > CALLS_PER_PIECE ? Math.ceil(size / 2) : Math.min(2 * size, MAX_PIECE);
    }
    return name;
  }

  rows<Row extends SQLOutputValue[]>(select: string): Row[] {
    const statement = this.sqlite.prepare(select);
    statement.setReturnArrays(true);
    return statement.all() as unknown as Row[];
  }

  number(select: string): number {
    return Number(this.rows(select)[0]?.[0] ?? 0);
  }

  /** Runs work whose scratch tables and omissions end with it. */
  apart<T>(work: () => T): T {
    const [earlier, kept] = [[...this.#unknown], this.#scratchTables.length];
    this.#unknown.clear();
    try {
      return work();
    } finally {
      this.#scratchTables.splice(kept).forEach((name) => this.sqlite.exec(`DROP TABLE ${name}`));
      this.#unknown.clear();
      earlier.forEach(([kind, rows]) => this.#unknown.set(kind, rows));
    }
  }

  /** Runs one request within the limits. @throws QuestionRefusal */
  limited<T>(work: () => T): T {
    this.#deadline = performance.now() + MAX_QUESTION_MS;
    try {
      return this.apart(work);
    } catch (error) {
      throw sqliteCodeOf(error) === SQLITE_FULL ? tooLarge() : error;
    } finally {
      this.#codes = [];
    }
  }
}
