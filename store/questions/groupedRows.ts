import type { AnswerRow, TableAnswer } from '#ledger/questions/answers.ts';
import { type Column, type Comparison, isSameColumn, type Question, type Total } from '#ledger/questions/question.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { comparisonSql, conditionsSql, type Expression, type Scope, singleValue, whereSql } from './expressions.ts';
import { canonicalSql, type FactDatabase, valuesSql } from './factDatabase.ts';
import { type JoinedRows, nameIsTaken } from './joinedRows.ts';
import { QuestionRefusal } from './limits.ts';
import { orderSql, type Paging, pageSql } from './paging.ts';
import { unknownName } from './unknownName.ts';

const TEXTS = defineTexts('questionGroups', {
  column: ['The total “{name}” needs a `column`.', '合计“{name}”需要指定 `column`。'],
});

const label = (column: Column): string => [column].flat().join('.');

const isCount = ({ total }: Total): boolean => total === 'count' || total === 'distinct';

/** What a row adds to a total: a value, the empty text for nothing, or NULL if that is unknown. */
function contributionOf(scope: Scope, { as, total, column, where }: Total): Expression {
  if (column === undefined && total !== 'count') {
    throw new QuestionRefusal(TEXTS.column({ name: as }));
  }
  const read = { count: '', distinct: 'canonical', sum: 'number', average: 'number', min: 'ordered', max: 'ordered' }[
    total
  ];
  const value =
    column === undefined ? `'1'` : `${read}(${total === 'count' ? scope(column).sql : singleValue(scope, column)})`;
  const type = read === 'ordered' ? scope(column!).type : 'number';
  return { sql: `CASE ${whereSql(scope, where)} WHEN 1 THEN ${value} WHEN 0 THEN '' END`, type };
}

function totalSql(total: Total, value: string): string {
  const counted = `CAST(count(${total.total === 'distinct' ? 'DISTINCT ' : ''}nullif(${value}, '')) FILTER (WHERE verdict) AS TEXT)`;
  return isCount(total) ? counted : `total_${total.total}(${valuesSql(value, 'verdict')})`;
}

/** The groups of a question with their totals. In their table, `g0` is a grouped column, `f0` a figure, and `p0` says that it is partial. */
export function groupedRows(
  db: FactDatabase,
  joined: JoinedRows,
  question: Question,
  paging: Paging,
): Omit<TableAnswer, 'omissions'> {
  const { groupBy = [], totals = [], having = [], sort, undecided = false } = question;
  const keys = groupBy.map(
    ({ column, by }): Expression =>
      by === undefined
        ? joined.scope(column)
        : { sql: `period(${singleValue(joined.scope, column)}, '${by}')`, type: 'date' },
  );
  const contributions = totals.map((total) => contributionOf(joined.scope, total));
  const columns = [
    ...groupBy.map(({ column, by }, n) => ({ column, ...(by && { by }), type: keys[n]!.type, isTotal: false })),
    ...totals.map(({ as }, n) => ({ column: as, type: contributions[n]!.type, isTotal: true })),
  ];
  const positionOf = (column: Column) => columns.findIndex((one) => isSameColumn(one.column, column));
  const taken = totals.find(({ as }, n) => positionOf(as) !== groupBy.length + n);
  if (taken !== undefined) {
    throw nameIsTaken(taken.as);
  }
  const names = [...groupBy.map((_, n) => `g${n}`), ...totals.map((_, n) => `f${n}`)];
  const scope: Scope = (column) => {
    const { type } =
      columns[positionOf(column)] ??
      unknownName(
        'column',
        label(column),
        columns.map((one) => label(one.column)),
      );
    return { sql: names[positionOf(column)]!, type };
  };
  /** A partial total decides nothing, except that a count can only grow. */
  const decided = (comparison: Comparison): string => {
    const { column, other, is } = comparison;
    const sql = comparisonSql(scope, comparison);
    const used = [column, ...(other === undefined ? [] : [other])]
      .map((one) => positionOf(one) - groupBy.length)
      .filter((n) => n >= 0);
    const onlyGrows =
      other === undefined && used.every((n) => isCount(totals[n]!)) && (is === 'above' || is === 'atLeast');
    return used.length === 0
      ? sql
      : `iif(${used.map((n) => `p${n}`).join(' OR ')}, ${onlyGrows ? `nullif(${sql}, 0)` : 'NULL'}, ${sql})`;
  };
  const verdict = conditionsSql(having, decided);
  const order = [
    ...(sort === undefined ? [] : [orderSql(scope(sort.column).sql, sort.order)]),
    ...groupBy.map((_, n) => orderSql(`g${n}`)),
    'rowid',
  ];

  const rows = joined.save([...keys, ...contributions].map(({ sql }) => sql));
  // Unknown values equal nothing, so they form no group. Such a row may belong to any group.
  const hasNoGroup = ['0', ...keys.map((_, n) => `v${n} IS NULL`)].join(' OR ');
  const mayLackRows =
    joined.omissions.length > 0 || db.number(`SELECT EXISTS (SELECT 1 FROM ${rows} WHERE ${hasNoGroup})`) === 1;
  const figures = totals.map((total, n) => {
    const value = `v${keys.length + n}`;
    const isPartial = `(${Number(mayLackRows)} OR count(*) FILTER (WHERE iif(verdict, ${value} IS NULL, ${value} IS NOT '')) > 0)`;
    // If nothing is known about a partial total, it is unknown, and not zero.
    const isUnknown = `${isPartial} AND count(*) FILTER (WHERE verdict AND ${value} <> '') = 0`;
    return `, iif(${isUnknown}, NULL, ${totalSql(total, value)}) AS f${n}, ${isPartial} AS p${n}`;
  });
  const grouping =
    keys.length === 0
      ? ''
      : `GROUP BY ${keys.map((_, n) => canonicalSql(`v${n}`)).join(', ')} HAVING count(verdict) > 0`;
  const groups = db.scratch(`SELECT *, ${verdict} AS verdict FROM (
    SELECT count(*) AS size ${keys.map((_, n) => `, min(v${n}) FILTER (WHERE verdict) AS g${n}`).join('')} ${figures.join('')}
    FROM ${rows} WHERE NOT (${hasNoGroup}) ${grouping})`);
  const selection = `FROM ${groups} WHERE verdict IS ${undecided ? 'NULL' : '1'}`;
  const flags = totals.map((_, n) => `, p${n}`).join('');
  const found = db.rows<(string | null)[]>(
    `SELECT ${names.join(', ')} ${flags} ${selection} ORDER BY ${order.join(', ')} ${pageSql(paging)}`,
  );
  return {
    columns,
    rows: Array.from(found, (row): AnswerRow => {
      const partial = totals.flatMap((_, n) => (row[names.length + n] ? groupBy.length + n : []));
      return { cells: row.slice(0, names.length), ...(partial.length > 0 && { partial }) };
    }),
    count: db.number(`SELECT count(*) ${selection}`),
    cannotTell: db.number(`SELECT count(*) FROM ${rows} WHERE verdict IS NULL OR ${hasNoGroup}`),
    undecidedGroups: db.number(`SELECT count(*) FROM ${groups} WHERE verdict IS NULL`),
  };
}
