import { getOrMake } from '#base/getOrMake.ts';
import { selectorBeside, type SuggestedJoin } from '#ledger/questions/answers.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactTable } from './factTable.ts';
import { joinColumns, mayName, type SampledColumn } from './joinColumns.ts';
import { JoinedRows, type OpenTable } from './joinedRows.ts';

/** A higher share would lose exactly the joins that an irregularity breaks. */
const MIN_SHARE = 0.5;
/** Each suggestion costs a join, to count its matches. */
const MAX_SUGGESTIONS = 10;

interface Reference extends SampledColumn {
  /** The identifier of the other table that it seems to name. */
  readonly key: string;
  /** From 0 to 1: the share of its values that are such keys, times how nearly each of these names one record. */
  readonly weight: number;
}

/** The columns of some tables whose sampled values are mostly the identifiers of a target. */
function referencesTo(db: FactDatabase, target: FactTable, tables: readonly FactTable[]): Reference[] {
  const candidates = tables.flatMap((table) => joinColumns(table).all);
  const all = JSON.stringify([...new Set(candidates.flatMap(({ values }) => Array.from(values)))]);
  return db.apart(() => {
    const sought = db.scratch(`SELECT '' AS value WHERE 0`);
    db.sqlite.prepare(`INSERT INTO ${sought} SELECT value FROM json_each(?)`).run(all);
    return joinColumns(target).identifiers.flatMap((identifier) => {
      const { column: key } = identifier;
      const counts = new Map(
        db.rows<[string, number]>(
          `SELECT c0, count(*) FROM (${target.select([key])}) WHERE c0 IN ${sought} GROUP BY c0`,
        ),
      );
      return candidates
        .filter((one) => mayName(one, identifier))
        .flatMap(({ table, column, values }) => {
          const found = [...values].flatMap((value) => counts.get(value) ?? []);
          const weight = found.reduce((sum, count) => sum + 1 / count, 0) / values.size;
          return found.length >= MIN_SHARE * values.size ? { table, column, values, key, weight } : [];
        });
    });
  });
}

interface Candidate {
  readonly table: FactTable;
  readonly column: string;
  readonly equals: string;
  weight: number;
}

/** Finds the tables of records that a table names, and those that name it. The best evidence comes first. */
export function suggestJoins(
  db: FactDatabase,
  open: OpenTable,
  from: FactTable,
  records: readonly FactTable[],
): SuggestedJoin[] {
  const isOwnKind = ({ name: { channel, chaincode, name } }: FactTable) =>
    from.name.channel === channel && from.name.chaincode === chaincode && from.name.name === name;
  const found = new Map<string, Candidate>();
  const add = (table: FactTable, column: string, equals: string, weight: number) => {
    if (!isOwnKind(table) || column !== equals) {
      const id = JSON.stringify([table.name, column, equals]);
      // Keys that name each other count twice.
      getOrMake(found, id, () => ({ table, column, equals, weight: 0 })).weight += weight;
    }
  };
  for (const target of records) {
    referencesTo(db, target, [from]).forEach(({ column, key, weight }) => add(target, column, key, weight));
  }
  referencesTo(db, from, records).forEach(({ table, column, key, weight }) => add(table, key, column, weight));
  const isNear = ({ table: { name } }: Candidate) =>
    Number(name.channel === from.name.channel && name.chaincode === from.name.chaincode);
  const ranked = [...found.values()].toSorted((a, b) => b.weight - a.weight || isNear(b) - isNear(a));
  // The best join of each table comes before all others, so that a table with many matching columns hides no other table.
  const best = Array.from(Map.groupBy(ranked, ({ table }) => table).values(), ([first]) => first!);
  const count = db.number(`SELECT count(*) FROM (${from.select([])})`);
  return [...new Set([...best, ...ranked])]
    .slice(0, MAX_SUGGESTIONS)
    .map(({ table: { name: table }, column, equals }) =>
      db.apart(() => {
        const on = [{ column, equals }];
        const others = new JoinedRows(db, open, {
          from: from.name,
          joins: [{ as: 'other', table, on, keep: 'unmatched' }],
        });
        return {
          ...selectorBeside(table),
          on,
          matched: count - db.number(`SELECT count(*) FROM ${others.save([])}`),
          count,
        };
      }),
    )
    .filter(({ matched }) => matched > 0);
}
