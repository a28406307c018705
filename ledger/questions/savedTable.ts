import { z } from 'zod';
import { Saved } from '../assets/answers.ts';
import { type Clause, type Match, Selector, selectorId } from '../tables/selector.ts';
import { type Column, mapColumns, type Question, type TableName, withTables } from './question.ts';

// Tables that users have defined or named, and the names that they gave to columns.

export const SAVED_TYPES = ['records', 'events', 'calls'] as const;

const GivenName = z
  .string()
  .trim()
  .min(1)
  .max(100)
  .regex(/^\P{Cc}*$/u);

export const TableDefinition = z.strictObject({
  of: z.enum(SAVED_TYPES).describe('A table of `records` also defines that of their versions'),
  name: GivenName,
  select: Selector,
  columns: z
    .array(z.strictObject({ column: z.string().min(1).max(512), name: GivenName }))
    .max(100)
    .describe('Names for its fields, its arguments and the parts of its key')
    .optional(),
});
export type TableDefinition = z.infer<typeof TableDefinition>;

export const SavedTable = z.object({ ...TableDefinition.shape, saved: Saved });
export type SavedTable = z.infer<typeof SavedTable>;

/** Invalid calls have one table, which nobody defines. */
export const savedTypeOf = (of: TableName['of']): TableDefinition['of'] | null =>
  of === 'versions' ? 'records' : of === 'invalidCalls' ? null : of;

/** The definition that applies to a table: the one with the same selector, or for a table without a selector, with the same name. */
export function definitionOf<Definition extends TableDefinition>(
  saved: readonly Definition[],
  { of, name, select }: Pick<TableName, 'of' | 'name' | 'select'>,
): Definition | undefined {
  const isMeant = (one: Definition) =>
    select === undefined ? one.name === name : selectorId(one.select) === selectorId(select);
  return saved.find((one) => one.of === savedTypeOf(of) && isMeant(one));
}

const DERIVED = /^(?:before|difference)\./;

function translated(pairs: readonly (readonly [from: string, to: string])[], column: string): string {
  const prefix = DERIVED.exec(column)?.[0] ?? '';
  const found = pairs.find(([from]) => prefix + from === column);
  return found === undefined ? column : prefix + found[1];
}

/** What users call a column. The earlier value of a named field, and its difference, follow that name. */
export const givenName = (definition: TableDefinition | undefined, column: string): string =>
  translated(definition?.columns?.map((one) => [one.column, one.name]) ?? [], column);

/** The reverse of `givenName`. */
export const namedColumn = (definition: TableDefinition | undefined, name: string): string =>
  translated(definition?.columns?.map((one) => [one.name, one.column]) ?? [], name);

/** The saved tables of a table's chaincode. */
export type SavedTablesOf = (table: TableName) => readonly TableDefinition[];

/** A column of a question or of its answer, under the name that users gave it. */
export function shownColumn(question: Question, savedOf: SavedTablesOf, column: Column): Column {
  const { from, joins = [], computed = [] } = question;
  const nameIn = (table: TableName | undefined, name: string) =>
    table === undefined ? name : givenName(definitionOf(savedOf(table), table), name);
  if (typeof column === 'string') {
    return computed.some(({ as }) => as === column) ? column : nameIn(from, column);
  }
  return [column[0], nameIn(joins.find(({ as }) => as === column[0])?.table, column[1])];
}

/** A table under the names that users gave to it and its columns, to put it into words. */
export function shownTable(table: TableName, definition: TableDefinition | undefined): TableName {
  const { name, list, select } = table;
  const named = (column: string) => givenName(definition, column);
  const inMatch = <Part extends Match>({ has, equals, ...match }: Part) => ({
    ...match,
    ...(has && { has: has.map(named) }),
    ...(equals && { equals: equals.map(({ field, value }) => ({ field: named(field), value })) }),
  });
  const inClause = (clause: Clause): Clause => ({ ...inMatch(clause), except: clause.except?.map(inMatch) });
  return { ...table, name: definition?.name ?? name, list: list && named(list), select: select?.map(inClause) };
}

/** Like `shownTable`, for a question. */
export const shownQuestion = (question: Question, savedOf: SavedTablesOf): Question =>
  withTables(
    mapColumns(question, (column) => shownColumn(question, savedOf, column)),
    (table) => shownTable(table, definitionOf(savedOf(table), table)),
  );
