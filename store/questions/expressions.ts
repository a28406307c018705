import type { ColumnType } from '#ledger/questions/answers.ts';
import { spelt } from '#ledger/questions/cells.ts';
import type { Column, Comparison, Computed, Conditions } from '#ledger/questions/question.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { literal } from './factDatabase.ts';
import { QuestionRefusal } from './limits.ts';

// Translates the conditions and formulas of a question into SQL.

const TEXTS = defineTexts('questionExpressions', {
  operand: [
    'A condition with “{operator}” needs either `value` or `other`. Only “empty” and “filled” take neither.',
    '使用“{operator}”的条件需要 `value` 或 `other` 之一。只有“empty”和“filled”两者都不需要。',
  ],
  list: [
    '“{column}” is a list. Ask about its elements, by naming it as the `list` of its table.',
    '“{column}”是列表。请将其指定为所在表的 `list`，以查询其中的元素。',
  ],
  twoDates: ['“daysBetween” takes two dates.', '“daysBetween”需要两个日期。'],
});

export interface Expression {
  readonly sql: string;
  readonly type: ColumnType;
}

/** @throws QuestionRefusal for an unknown column */
export type Scope = (column: Column) => Expression;

const valueSql = (value: string | number | boolean): string => literal(spelt(String(value)));

/** The JSON of a list would silently differ from each of its elements. */
export function singleValue(scope: Scope, column: Column): string {
  const { sql, type } = scope(column);
  if (type === 'list') {
    throw new QuestionRefusal(TEXTS.list({ column: [column].flat().join('.') }));
  }
  return sql;
}

export function comparisonSql(scope: Scope, { column, is, value, other }: Comparison): string {
  const isTest = is === 'empty' || is === 'filled';
  if (Number(value !== undefined) + Number(other !== undefined) !== Number(!isTest)) {
    throw new QuestionRefusal(TEXTS.operand({ operator: is }));
  }
  if (isTest) {
    return `(${scope(column).sql} ${is === 'empty' ? '=' : '<>'} '')`;
  }
  const areLists = other !== undefined && [column, other].every((one) => scope(one).type === 'list');
  if (areLists && (is === 'equals' || is === 'differs')) {
    return `is_${is}(${scope(column).sql}, ${scope(other).sql})`;
  }
  const operand = other === undefined ? valueSql(value!) : singleValue(scope, other);
  return scope(column).type === 'list' && (is === 'contains' || is === 'lacks')
    ? `(${is === 'lacks' ? 'NOT ' : ''}list_contains(${scope(column).sql}, ${operand}))`
    : `is_${is}(${singleValue(scope, column)}, ${operand})`;
}

/** 1, 0, or NULL if FTL cannot tell. */
export function conditionsSql(conditions: Conditions | undefined, sqlOf: (comparison: Comparison) => string): string {
  const parts = (conditions ?? []).map((one) => ('any' in one ? `(${one.any.map(sqlOf).join(' OR ')})` : sqlOf(one)));
  return `(${parts.join(' AND ') || '1'})`;
}

export const whereSql = (scope: Scope, conditions: Conditions | undefined): string =>
  conditionsSql(conditions, (one) => comparisonSql(scope, one));

export function formulaOf(scope: Scope, { formula, of }: Computed): Expression {
  const operands = of.map((one) => ('column' in one ? singleValue(scope, one.column) : valueSql(one.value)));
  if (formula === 'firstFilled') {
    const [first] = of;
    // An unknown value may be filled, so it ends the search too.
    const sql = `CASE ${operands.map((one) => `WHEN ${one} IS NOT '' THEN ${one}`).join(' ')} ELSE '' END`;
    return { sql, type: 'column' in first! ? scope(first.column).type : 'text' };
  }
  if (formula === 'daysBetween' && operands.length !== 2) {
    throw new QuestionRefusal(TEXTS.twoDates());
  }
  return { sql: operands.reduce((a, b) => `to_${formula}(${a}, ${b})`), type: 'number' };
}
