import type {
  Column,
  Comparison,
  Computed,
  Conditions,
  Question,
  TableName,
  Total,
} from '#ledger/questions/question.ts';
import { partsOf, valueText } from '../reference/generator/application.ts';
import type { TrueTransaction } from '../reference/generator/trueLedger.ts';

// Answers questions about the shop with plain loops over the true ledger. Its numbers are exact in floating point.

/** By the names of columns. An absent value has no entry. */
type Row = Readonly<Record<string, string>>;

const nameOf = (column: Column): string => [column].flat().join('/');
const cell = (row: Row, column: Column): string => row[nameOf(column)] ?? '';
const isNumber = (text: string): boolean => /^-?\d+(?:\.\d+)?$/.test(text);

/** Equal numbers get equal texts. */
export const plain = (text: string): string => (isNumber(text) ? String(Number(Number(text).toFixed(8))) : text);

function fieldsOf(json: unknown, path: string): Row {
  if (json === null || Array.isArray(json)) {
    return {};
  }
  return typeof json === 'object'
    ? Object.assign(
        {},
        ...Object.entries(json).map(([name, value]) => fieldsOf(value, path === '' ? name : `${path}.${name}`)),
      )
    : { [path]: plain(typeof json === 'string' ? json : JSON.stringify(json)) };
}

/** @param ledger the transactions so far */
function rowsOf(ledger: readonly TrueTransaction[], { of, name, list }: TableName): Row[] {
  const rows: Row[] = [];
  const state = new Map<string, { fields: Row; rows: Row[] }>();
  for (const one of ledger.filter(({ isValid }) => isValid === (of !== 'invalidCalls'))) {
    const tx = {
      'tx.id': one.id,
      'tx.block': String(one.block),
      'tx.function': one.function,
      'tx.code': one.isValid ? '' : 'ENDORSEMENT_POLICY_FAILURE',
    };
    if (of === 'events' && one.event?.name === name) {
      rows.push({ ...tx, ...fieldsOf(one.event.payload, '') });
    } else if (of === 'invalidCalls' || (of === 'calls' && one.function === name)) {
      rows.push({ ...tx, arg1: one.arguments![0]!, ...fieldsOf(JSON.parse(one.arguments![1]!), 'arg2') });
    }
    for (const [key, value] of one.writes.filter(([written]) => written.replace('\0', '').startsWith(name))) {
      const json = value === null ? null : (JSON.parse(valueText(value)) as Record<string, unknown[]>);
      const [fields, before] = [fieldsOf(json, ''), state.get(key)?.fields];
      const row = { ...tx, ...fields, key, 'key.1': partsOf(key)[1] ?? '' };
      if (of === 'versions') {
        const [now, earlier] = [fields['amount'] ?? '', before?.['amount'] ?? ''];
        rows.push({
          ...row,
          ...fieldsOf(before ?? null, 'before'),
          'difference.amount': now + earlier === '' ? '' : String(Number(now) - Number(earlier)),
          'version.change': json === null ? 'deleted' : before === undefined ? 'created' : 'changed',
        });
      }
      if (json === null) {
        state.delete(key);
      } else {
        const elements = Array.from(json[list ?? ''] ?? [], (element, n) => ({
          ...row,
          ...fieldsOf(element, 'element'),
          'list.position': String(n + 1),
        }));
        state.set(key, { fields, rows: list === undefined ? [row] : elements });
      }
    }
  }
  return of === 'records' ? [...state.values()].flatMap((one) => one.rows) : rows;
}

function compares(row: Row, { column, is, value, other }: Comparison): boolean {
  const [a, b] = [cell(row, column), other === undefined ? plain(String(value)) : cell(row, other)];
  const order = a === '' || b === '' ? NaN : isNumber(a) ? Number(a) - Number(b) : Date.parse(a) - Date.parse(b);
  const position = b === '' ? -1 : a.toLowerCase().indexOf(b.toLowerCase());
  return {
    empty: a === '',
    filled: a !== '',
    equals: a === b,
    differs: a !== b,
    below: order < 0,
    atMost: order <= 0,
    above: order > 0,
    atLeast: order >= 0,
    contains: position >= 0,
    lacks: position < 0,
    startsWith: position === 0,
    exactly: a === b,
    within: position === 0,
  }[is];
}

const meets = (row: Row, conditions: Conditions = []): boolean =>
  conditions.every((one) => ('any' in one ? one.any : [one]).some((comparison) => compares(row, comparison)));

function compute(row: Row, { formula, of }: Computed): string {
  const [a = '', b = ''] = of.map((one) => ('column' in one ? cell(row, one.column) : String(one.value)));
  if (formula === 'firstFilled') {
    return a || b;
  }
  const [x, y] = [Number(a), Number(b)];
  return a === '' || b === ''
    ? ''
    : String({ add: x + y, subtract: x - y, multiply: x * y, divide: x / y, daysBetween: NaN }[formula]);
}

function totalOf(rows: readonly Row[], { total, column, where }: Total): string {
  const counted = rows.filter((row) => meets(row, where));
  const values = counted.map((row) => (column === undefined ? '1' : cell(row, column))).filter((text) => text !== '');
  const numbers = values.map(Number);
  const sum = numbers.reduce((a, b) => a + b, 0);
  const [count, distinct] = [values.length, new Set(values).size];
  const figure = { count, distinct, sum, average: sum / count, min: Math.min(...numbers), max: Math.max(...numbers) }[
    total
  ];
  return Number.isFinite(figure) ? plain(String(figure)) : '';
}

const joined = (row: Row, as: string, other: Row): Row => ({
  ...row,
  ...Object.fromEntries(Object.entries(other).map(([name, text]) => [`${as}/${name}`, text])),
});

/** The cells of the answer's rows or groups. */
export function naiveAnswer(all: readonly TrueTransaction[], question: Question): string[][] {
  const { block = Infinity, joins = [], computed = [], groupBy = [], totals = [], show } = question;
  const ledger = all.filter((one) => one.block <= block);
  let rows = rowsOf(ledger, question.from);
  for (const { as, table, on, keep, where, asItWas } of joins) {
    const current = rowsOf(ledger, table);
    rows = rows.flatMap((row) => {
      const position = ledger.findIndex(({ id }) => id === row['tx.id']);
      const matches = (asItWas === true ? rowsOf(ledger.slice(0, position), table) : current)
        .filter((other) =>
          on.every(({ column, equals }) => cell(row, column) !== '' && cell(row, column) === cell(other, equals)),
        )
        .map((other) => joined(row, as, other))
        .filter((both) => meets(both, where));
      return matches.length === 0 ? (keep === 'matched' ? [] : [row]) : keep === 'unmatched' ? [] : matches;
    });
  }
  for (const one of computed) {
    rows = Array.from(rows, (row) => ({ ...row, [one.as]: compute(row, one) }));
  }
  rows = rows.filter((row) => meets(row, question.where));
  if (show !== undefined) {
    return rows.map((row) => show.map((column) => plain(cell(row, column))));
  }
  const keyOf = (row: Row) => JSON.stringify(groupBy.map(({ column, by }) => cell(row, column).slice(0, by && 7)));
  const groups = groupBy.length === 0 ? new Map([['[]', rows]]) : Map.groupBy(rows, keyOf);
  return [...groups].flatMap(([key, own]) => {
    const figures = Object.fromEntries(totals.map((total) => [total.as, totalOf(own, total)]));
    return meets(figures, question.having)
      ? [[...(JSON.parse(key) as string[]).map(plain), ...Object.values(figures)]]
      : [];
  });
}
