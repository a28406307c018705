import type { PlacedTable } from '#ledger/questions/answers.ts';
import type { Column, Join, Question } from '#ledger/questions/question.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Expression, formulaOf, type Scope, singleValue, whereSql } from './expressions.ts';
import { canonicalSql, type FactDatabase, IN_PIECE } from './factDatabase.ts';
import type { FactTable } from './factTable.ts';
import { LIMIT_TEXTS, MAX_ROWS, MAX_SQL_LENGTH, QuestionRefusal } from './limits.ts';
import { unknownName } from './unknownName.ts';

const TEXTS = defineTexts('questionJoins', {
  taken: ['The name “{name}” is already in use. Choose another `as`.', '名称“{name}”已被使用。请选择其他 `as`。'],
  asItWas: ['`asItWas` needs a table of records.', '`asItWas` 只能用于记录表。'],
  nested: ['The computed columns are nested too deeply.', '计算列的嵌套层次过深。'],
});

/** A formula repeats the SQL of the computed columns that it uses, which could grow exponentially. */
const MAX_FORMULA_LENGTH = 50_000;

export type OpenTable = (name: PlacedTable) => FactTable;

export const nameIsTaken = (name: string) => new QuestionRefusal(TEXTS.taken({ name }));

function checkSqlLength(length: number): void {
  if (length > MAX_SQL_LENGTH) {
    throw new QuestionRefusal(LIMIT_TEXTS.complex());
  }
}

/** A table of a question. Only the columns that the question uses are read, so only they can add omissions. */
class UsedTable {
  readonly table: FactTable;
  readonly alias: string;
  readonly columns: string[] = [];
  readonly omissions: readonly Omission[];
  readonly #withHistory: boolean;

  constructor(table: FactTable, alias: string, { asItWas = false, keep = 'matched', on }: Partial<Join> = {}) {
    [this.table, this.alias, this.#withHistory] = [table, alias, asItWas];
    this.omissions = table.omissions(asItWas, keep === 'matched' ? undefined : on?.map(({ equals }) => equals));
  }

  use(name: string): Expression {
    const { type } = this.table.column(name);
    if (!this.columns.includes(name)) {
      this.columns.push(name);
    }
    return { sql: `${this.alias}.c${this.columns.indexOf(name)}`, type };
  }

  selectPiece(): string {
    return `${this.table.select(this.columns, this.#withHistory)} AND ${IN_PIECE}`;
  }
}

/** A join of a question. Its SQL depends on whether the joined table has unknown keys, so it is written in two steps. */
interface PlannedJoin {
  readonly join: Join;
  readonly used: UsedTable;
  readonly keys: readonly { readonly own: string; readonly other: string }[];
  /** What a row with equal keys must also meet. */
  readonly condition: string;
  /** 1, 0, or NULL if FTL cannot tell whether the row has a match. */
  readonly isMatched: string;
}

/** The rows of a question after its joins and conditions. Ask `scope` for all columns before you call `save`. */
export class JoinedRows {
  readonly #db: FactDatabase;
  readonly #from: UsedTable;
  readonly #joins: PlannedJoin[] = [];
  readonly #computed = new Map<string, Expression>();
  readonly #where: string;
  #usedSqlLength = 0;

  constructor(db: FactDatabase, open: OpenTable, question: Question) {
    this.#db = db;
    this.#from = new UsedTable(open(question.from as PlacedTable), 't0');
    for (const join of question.joins ?? []) {
      this.#joins.push(this.#plan(join, open(join.table as PlacedTable)));
    }
    for (const computed of question.computed ?? []) {
      if (this.#computed.has(computed.as) || this.from.columns.has(computed.as)) {
        throw nameIsTaken(computed.as);
      }
      const formula = formulaOf(this.scope, computed);
      if (formula.sql.length > MAX_FORMULA_LENGTH) {
        throw new QuestionRefusal(TEXTS.nested());
      }
      this.#computed.set(computed.as, formula);
    }
    this.#where = whereSql(this.scope, question.where);
  }

  get from(): FactTable {
    return this.#from.table;
  }

  /** The tables whose columns the rows have, by the names of their joins. */
  get joined(): ReadonlyMap<string, FactTable> {
    return new Map(
      this.#joins.filter(({ join }) => join.keep !== 'unmatched').map(({ join, used }) => [join.as, used.table]),
    );
  }

  /** Why the tables may lack rows. A reason that two tables of one chaincode share counts once. */
  get omissions(): Omission[][] {
    const all = [this.#from, ...this.#joins.map(({ used }) => used)];
    const byReason = all.flatMap(({ table: { name }, omissions }) =>
      omissions.map((one) => [JSON.stringify([name.channel, name.chaincode, one]), [one]] as [string, Omission[]]),
    );
    return [...new Map(byReason).values()];
  }

  /** Each use of a joined column repeats the keys and conditions of its join, so the SQL grows exponentially along a chain of joins. */
  readonly scope: Scope = (column: Column) => {
    const expression = this.#expressionOf(column);
    this.#usedSqlLength += expression.sql.length;
    checkSqlLength(this.#usedSqlLength);
    return expression;
  };

  #expressionOf(column: Column): Expression {
    if (typeof column === 'string') {
      return this.#computed.get(column) ?? this.#from.use(column);
    }
    const [name, own] = column;
    const planned =
      this.#joins.find(({ join }) => join.as === name && join.keep !== 'unmatched') ??
      unknownName('join', name, [...this.joined.keys()]);
    const { used, isMatched } = planned;
    const { sql, type } = used.use(own);
    // If a doubtful match is none, `all` keeps the row with empty cells.
    return planned.join.keep === 'all'
      ? { sql: `CASE ${isMatched} WHEN 1 THEN ${sql} WHEN 0 THEN '' END`, type }
      : { sql: `CASE WHEN ${used.alias}.rowid NOT NULL THEN ${sql} WHEN ${isMatched} = 0 THEN '' END`, type };
  }

  #plan(join: Join, table: FactTable): PlannedJoin {
    if (this.#joins.some((other) => other.join.as === join.as)) {
      throw nameIsTaken(join.as);
    }
    if (join.asItWas === true && join.table.of !== 'records') {
      throw new QuestionRefusal(TEXTS.asItWas());
    }
    const used = new UsedTable(table, `t${this.#joins.length + 1}`, join);
    const { alias } = used;
    const inner: Scope = (column) =>
      Array.isArray(column) && column[0] === join.as ? used.use(column[1]) : this.scope(column);
    const keys = join.on.map(({ column, equals }) => ({
      own: singleValue(this.scope, column),
      other: singleValue(inner, [join.as, equals]),
    }));
    const condition = [...(join.asItWas === true ? [this.#wasValid(used)] : []), whereSql(inner, join.where)].join(
      ' AND ',
    );
    // An empty key matches nothing, whatever the other table lacks.
    const withoutMatch = `CASE WHEN ${keys.map(({ own }) => `${own} IS ''`).join(' OR ')} THEN 0
      WHEN ${keys.map(({ own }) => `${own} IS NULL`).join(' OR ')} OR doubt.${alias} THEN NULL ELSE 0 END`;
    const candidate = (truth: string) => candidateSql({ used, keys, condition }, truth);
    const isMatched =
      join.keep === 'unmatched'
        ? `CASE WHEN ${candidate('1')} THEN 1 WHEN ${candidate('NULL')} THEN NULL ELSE ${withoutMatch} END`
        : `iif(${alias}.rowid IS NULL, ${withoutMatch}, ${condition})`;
    return { join, used, keys, condition, isMatched };
  }

  /** Whether a version was the current one just before the transaction of the first table's row. Only times relate two channels. */
  #wasValid({ table, alias }: UsedTable): string {
    if (table.name.channel === this.from.name.channel) {
      return `${alias}.place < t0.place AND (${alias}.until_place IS NULL OR ${alias}.until_place >= t0.place)`;
    }
    const time = this.from.transactionAt('t0.place', 'block_time');
    return `is_earlier(${alias}.since, ${time}) AND (${alias}.until_place IS NULL OR is_earlier(${time}, ${alias}.until))`;
  }

  /**
   * Saves the rows that belong to the answer or may do so, and returns the name of their table. It has the columns `place`, `v0`, `v1` and
   * so on, and `verdict`, which is NULL if FTL cannot tell whether the row belongs to it.
   */
  save(values: readonly string[]): string {
    const db = this.#db;
    const saved = this.#joins.map((planned) => ({ ...planned, ...this.#saveJoined(planned) }));
    const tables = [
      `t0 AS (${this.#from.selectPiece()})`,
      ...saved.map(({ used, name }) => `${used.alias} AS NOT MATERIALIZED (SELECT rowid, * FROM ${name})`),
    ];
    const doubts = saved.map(({ used, mayLackMatches }) => `, ${Number(mayLackMatches)} AS ${used.alias}`).join('');
    const joins = saved
      .filter(({ join }) => join.keep !== 'unmatched')
      .map(({ used: { alias }, keys, condition, mayHaveMore }) => {
        const on = `${keysSql(alias, keys)} AND (${condition}) IS NOT 0`;
        // One undecided row with unknown cells stands for all further matches.
        return mayHaveMore === null
          ? `LEFT JOIN ${alias} ON ${on}`
          : `CROSS JOIN (SELECT 0 AS is_further UNION ALL SELECT 1) AS ${alias}_match ON NOT ${alias}_match.is_further OR (${mayHaveMore})
             LEFT JOIN ${alias} ON NOT ${alias}_match.is_further AND ${on}`;
      });
    const kept = saved.map(({ join: { keep = 'matched' }, used: { alias }, isMatched, mayHaveMore }) =>
      keep === 'all'
        ? `iif(${alias}.rowid IS NULL, ${mayHaveMore === null ? '1' : `nullif(NOT ${alias}_match.is_further, 0)`}, ${isMatched})`
        : `${keep === 'unmatched' ? 'NOT ' : ''}(${isMatched})`,
    );
    // With a test for each part, SQLite drops a row as early as it can.
    const parts = [...kept, this.#where];
    const select = `WITH ${tables.join(', ')}
      SELECT t0.place AS place, ${parts.join(' AND ')} AS verdict ${values.map((sql, n) => `, ${sql} AS v${n}`).join('')}
      FROM (SELECT 1 ${doubts}) AS doubt CROSS JOIN t0 ${joins.join(' ')} 
      WHERE ${parts.map((part) => `(${part}) IS NOT 0`).join(' AND ')}`;
    checkSqlLength(select.length);
    const name = db.scratchInPieces(select, this.from.facts, MAX_ROWS);
    if (db.number(`SELECT max(rowid) FROM ${name}`) > MAX_ROWS) {
      throw new QuestionRefusal(LIMIT_TEXTS.rows({ count: MAX_ROWS }));
    }
    return name;
  }

  /** Without the index, a join would take quadratic time. */
  #saveJoined(planned: PlannedJoin) {
    const { used, keys } = planned;
    const db = this.#db;
    const names = keys.map((_, n) => `k${n}`);
    const cells = keys.map(({ other }, n) => `nullif(${canonicalSql(other)}, '') AS ${names[n]}`);
    const name = db.scratchInPieces(
      `SELECT *, ${cells.join(', ')} FROM (${used.selectPiece()}) AS ${used.alias}`,
      used.table.facts,
    );
    db.sqlite.exec(`CREATE INDEX ${name}_key ON ${name} (${names.join(', ')})`);
    const isUnknown = keys.map(({ other }) => `${other} IS NULL`).join(' OR ');
    const hasUnknownKey = db.number(`SELECT EXISTS (SELECT 1 FROM ${name} AS ${used.alias} WHERE ${isUnknown})`) === 1;
    const mayLackMatches = hasUnknownKey || used.omissions.length > 0;
    return { name, mayLackMatches, mayHaveMore: furtherMatchesSql(planned, hasUnknownKey) };
  }
}

/** Whether a row with equal keys exists for which the condition of the join is `truth`. */
function candidateSql({ used, keys, condition }: Omit<PlannedJoin, 'join' | 'isMatched'>, truth: string): string {
  return `EXISTS (SELECT 1 FROM ${used.alias} WHERE ${keysSql(used.alias, keys)} AND (${condition}) IS ${truth})`;
}

/** Whether unknown keys may hide further matches of a row that the join keeps. Null if that is so for no row. */
function furtherMatchesSql(planned: PlannedJoin, hasUnknownKey: boolean): string | null {
  const { table, on, keep = 'matched' } = planned.join;
  if (table.of === 'records' && table.list === undefined && on.some(({ equals }) => equals === 'key')) {
    return null;
  }
  if (keep !== 'all') {
    return hasUnknownKey ? candidateSql(planned, 'NOT 0') : null;
  }
  const anyKeyIs = (value: string) => `(${planned.keys.map(({ own }) => `${own} IS ${value}`).join(' OR ')})`;
  return `${hasUnknownKey ? '1' : anyKeyIs('NULL')} AND NOT ${anyKeyIs("''")}`;
}

/** `in_time` lets the time limit end a join that compares many pairs. A call for each pair would slow down every join. */
const keysSql = (alias: string, keys: PlannedJoin['keys']): string =>
  [
    ...keys.map(({ own }, n) => `${alias}.k${n} = ${canonicalSql(own)}`),
    `(${alias}.rowid % 7 OR in_time(${alias}.rowid))`,
  ].join(' AND ');
