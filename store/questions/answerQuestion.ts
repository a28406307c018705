import { isDeepStrictEqual } from 'node:util';
import type { AnswerRow, TableAnswer } from '#ledger/questions/answers.ts';
import { CODE } from '#ledger/questions/cells.ts';
import { type Column, isGrouped, isSameColumn, type Question } from '#ledger/questions/question.ts';
import { addOmissions } from '#ledger/tables/omission.ts';
import type { FactDatabase } from './factDatabase.ts';
import type { FactTable } from './factTable.ts';
import { groupedRows } from './groupedRows.ts';
import { JoinedRows, type OpenTable } from './joinedRows.ts';
import { QuestionRefusal } from './limits.ts';
import { orderSql, type Paging, pageSql } from './paging.ts';

/** Without `show`, an answer has at most this many fields of each table. */
const SHOWN_FIELDS = 30;

/** @param question each of its tables names its channel @throws QuestionRefusal */
export function answerQuestion(db: FactDatabase, open: OpenTable, question: Question, paging: Paging): TableAnswer {
  const answer = answerOnce(db, open, question, paging);
  const { of } = question.from;
  if (!isGrouped(question) || question.undecided === true || (of !== 'records' && of !== 'versions')) {
    return answer;
  }
  // Whether a figure should count each record once or each of its versions depends on the application, so the reader gets both.
  const otherOf = of === 'records' ? 'versions' : 'records';
  try {
    const { rows, count, cannotTell, undecidedGroups, omissions } = answerOnce(
      db,
      open,
      { ...question, from: { ...question.from, of: otherOf } },
      paging,
    );
    const isSame = count === answer.count && isDeepStrictEqual(rows, answer.rows);
    return isSame ? answer : { ...answer, other: { of: otherOf, rows, count, cannotTell, undecidedGroups, omissions } };
  } catch (error) {
    // The question uses a column that only versions have, or the versions exceed a limit.
    if (error instanceof QuestionRefusal) {
      return answer;
    }
    throw error;
  }
}

export function answerOnce(db: FactDatabase, open: OpenTable, question: Question, paging: Paging): TableAnswer {
  return db.apart(() => {
    const joined = new JoinedRows(db, open, question);
    const listsRows = !isGrouped(question) || (question.undecided === true && (question.having ?? []).length === 0);
    const answer = (listsRows ? listedRows : groupedRows)(db, joined, question, paging);
    return { ...answer, omissions: addOmissions(...joined.omissions, db.omissions) };
  });
}

function usualColumns(table: FactTable): string[] {
  const of = (...origins: string[]) =>
    [...table.columns.values()].filter(({ origin }) => origins.includes(origin)).map(({ name }) => name);
  const fields = of('field').filter((name) => name !== table.name.list);
  return [
    ...(table.columns.has(CODE) ? ['tx.function', CODE] : []),
    ...of('key').slice(0, 1),
    ...of('element').slice(0, SHOWN_FIELDS),
    ...fields.slice(0, SHOWN_FIELDS),
    ...of('version').slice(0, 1),
  ];
}

function listedRows(
  db: FactDatabase,
  joined: JoinedRows,
  question: Question,
  paging: Paging,
): Omit<TableAnswer, 'omissions'> {
  const { computed = [], groupBy = [], undecided = false } = question;
  const usual = (): Column[] => [
    ...usualColumns(joined.from),
    ...[...joined.joined].flatMap(([name, table]) => usualColumns(table).map((column): Column => [name, column])),
    ...computed.map(({ as }) => as),
    'tx.time',
    'tx.signer',
  ];
  const shown = question.show ?? usual();
  // The sorting of a grouped question is about its groups.
  const sort = isGrouped(question) ? undefined : question.sort;
  const all =
    sort === undefined || shown.some((one) => isSameColumn(one, sort.column)) ? shown : [...shown, sort.column];
  const expressions = all.map(joined.scope);
  const keys = groupBy.map(({ column, by }) =>
    by === undefined ? joined.scope(column).sql : `period(${joined.scope(column).sql}, '${by}')`,
  );
  const table = joined.save([...expressions.map(({ sql }) => sql), ...keys]);
  const isUndecided = ['verdict', ...keys.map((_, n) => `v${all.length + n}`)]
    .map((name) => `${name} IS NULL`)
    .join(' OR ');
  const cannotTell = db.number(`SELECT count(*) FROM ${table} WHERE ${isUndecided}`);
  const selection = `FROM ${table} AS answer WHERE ${undecided ? isUndecided : 'verdict'}`;
  const sorted = sort && orderSql(`v${all.findIndex((one) => isSameColumn(one, sort.column))}`, sort.order);
  const page = `SELECT * ${selection} ORDER BY ${sorted === undefined ? '' : `${sorted}, `}place, answer.rowid ${pageSql(paging)}`;
  const found = db.rows<[string, ...(string | null)[]]>(
    `SELECT ${joined.from.transactionAt('page.place', 'id')}, ${shown.map((_, n) => `v${n}`).join(', ')} FROM (${page}) AS page`,
  );
  return {
    columns: shown.map((column, n) => ({ column, type: expressions[n]!.type, isTotal: false })),
    rows: Array.from(found, ([txId, ...cells]): AnswerRow => ({ cells, txId })),
    count: db.number(`SELECT count(*) ${selection}`),
    cannotTell,
    undecidedGroups: 0,
  };
}
