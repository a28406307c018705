import type { Column, Comparison, Conditions, Join, Question, TableName, Total } from '#ledger/questions/question.ts';
import type { Dice } from '../../simulation/dice.ts';
import { AMOUNTS, DAYS, FIRMS, STAGES } from './shop.ts';

/** Columns of the same sort can be compared and joined. */
const VALUES = {
  firm: FIRMS,
  stage: STAGES,
  number: AMOUNTS,
  day: DAYS,
  order: ['order1', 'order2'],
  word: ['Bern', 'created', 'deleted', 'Amend', 'e', 'ENDORSEMENT_POLICY_FAILURE'],
} as const;
type Sort = keyof typeof VALUES;
type Columns = Readonly<Record<string, Sort>>;
type Typed = readonly [Column, Sort];

const ORDER: Columns = { key: 'order', firm: 'firm', stage: 'stage', amount: 'number', due: 'day' };
const FIRM: Columns = { 'key.1': 'firm', stage: 'stage', amount: 'number', 'site.city': 'word' };
const ITEM: Columns = { 'element.firm': 'firm', 'element.price': 'number', 'list.position': 'number' };
const VERSION: Columns = { 'before.stage': 'stage', 'difference.amount': 'number', 'version.change': 'word' };

const TABLES: readonly (readonly [Omit<TableName, 'chaincode'>, Columns])[] = [
  [{ of: 'records', name: 'order' }, ORDER],
  [{ of: 'records', name: 'firm' }, FIRM],
  [
    { of: 'records', name: 'order', list: 'items' },
    { ...ORDER, ...ITEM },
  ],
  [
    { of: 'versions', name: 'order' },
    { ...ORDER, ...VERSION },
  ],
  [
    { of: 'versions', name: 'firm' },
    { ...FIRM, ...VERSION, 'before.site.city': 'word' },
  ],
  [
    { of: 'events', name: 'Paid' },
    { order: 'order', firm: 'firm', amount: 'number' },
  ],
  [
    { of: 'calls', name: 'Order' },
    { arg1: 'order', 'arg2.firm': 'firm', 'arg2.amount': 'number' },
  ],
  [
    { of: 'invalidCalls', name: 'all' },
    { arg1: 'order', 'arg2.firm': 'firm', 'arg2.amount': 'number', 'tx.code': 'word' },
  ],
];

function drawTable(dice: Dice, as?: string): { table: TableName; columns: Typed[] } {
  const [table, own] = dice.pick(TABLES);
  const all: Columns = { ...own, 'tx.block': 'number', 'tx.function': 'word' };
  return {
    table: { chaincode: 'shop', ...table },
    columns: Object.entries(all).map(([name, sort]) => [as === undefined ? name : [as, name], sort]),
  };
}

const some = <T>(count: number, draw: (n: number) => T): T[] => Array.from({ length: count }, (_, n) => draw(n));
const ofSort = (columns: readonly Typed[], wanted: Sort) =>
  columns.filter(([, sort]) => sort === wanted).map(([one]) => one);

function drawComparison(dice: Dice, columns: readonly Typed[]): Comparison {
  const [column, sort] = dice.pick(columns);
  if (dice.chance(0.2)) {
    return { column, is: dice.pick(['empty', 'filled'] as const) };
  }
  const special =
    sort === 'number' || sort === 'day'
      ? (['below', 'atMost', 'above', 'atLeast'] as const)
      : (['contains', 'lacks', 'startsWith'] as const);
  const is = dice.pick(['equals', 'differs', 'differs', ...special] as const);
  return dice.chance(0.3)
    ? { column, is, other: dice.pick(ofSort(columns, sort)) }
    : { column, is, value: dice.pick<string | number>(VALUES[sort]) };
}

const drawConditions = (dice: Dice, columns: readonly Typed[]): Conditions =>
  some(dice.pick([0, 0, 1, 1, 2]), () =>
    dice.chance(0.25) ? { any: some(2, () => drawComparison(dice, columns)) } : drawComparison(dice, columns),
  );

/** A question about the shop. None uses the field `note`. */
export function drawQuestion(dice: Dice, lastBlock: number): Question {
  const { table: from, columns } = drawTable(dice);
  const joins = some(dice.pick([0, 1, 1, 1, 2]), (n): Join => {
    const as = `j${n}`;
    const { table, columns: other } = drawTable(dice, as);
    const shared = other.filter(([, sort]) => ofSort(columns, sort).length > 0);
    const on = some(dice.pick([1, 1, 1, 2]), () => {
      const [[, equals], sort] = dice.pick(shared);
      return { column: dice.pick(ofSort(columns, sort)), equals: equals! };
    });
    const keep = dice.pick(['matched', 'unmatched', 'all'] as const);
    const where = drawConditions(dice, [...other, ...other, ...columns]);
    columns.push(...(keep === 'unmatched' ? [] : other));
    return { as, table, on, keep, where, asItWas: table.of === 'records' && dice.chance(0.4) };
  });
  const operand = (sort: Sort) => ({ column: dice.pick(ofSort(columns, sort)) });
  const computed = some(dice.pick([0, 0, 1, 2]), (n) => {
    const formula = dice.pick(['add', 'subtract', 'multiply', 'divide', 'firstFilled'] as const);
    const of = [operand('number'), formula === 'divide' ? { value: 4 } : operand('number')];
    columns.push([`c${n}`, 'number']);
    return { as: `c${n}`, formula, of };
  });
  const common = {
    from,
    joins,
    computed,
    where: drawConditions(dice, columns),
    ...(dice.chance(0.25) && { block: dice.below(lastBlock + 1) }),
  };
  if (dice.chance(0.5)) {
    return { ...common, show: ['tx.id', ...some(3, () => dice.pick(columns)[0])] };
  }
  const totals = some(1 + dice.below(3), (n): Total => {
    const total = dice.pick(['count', 'count', 'distinct', 'sum', 'sum', 'average', 'min', 'max'] as const);
    const column = total === 'count' || total === 'distinct' ? dice.pick(columns)[0] : operand('number').column;
    const where = dice.chance(0.4) ? drawConditions(dice, columns) : [];
    return { as: `t${n}`, total, where, ...((total !== 'count' || dice.chance(0.3)) && { column }) };
  });
  const groupBy = some(dice.pick([0, 1, 1, 2]), () => {
    const [column, sort] = dice.pick(columns);
    return { column, ...(sort === 'day' && dice.chance(0.5) && { by: 'month' as const }) };
  });
  const having = dice.chance(0.4)
    ? drawConditions(
        dice,
        totals.map(({ as }) => [as, 'number']),
      )
    : [];
  return { ...common, groupBy, totals, having };
}
