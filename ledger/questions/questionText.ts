import { COMMA, joined, verbatim } from '#trace/texts/phrases.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { formatDecimal } from '../tables/decimal.ts';
import { omissionText } from '../tables/omissionText.ts';
import type { TableAnswer } from './answers.ts';
import {
  type Column,
  type Comparison,
  comparisonsIn,
  type Computed,
  type Conditions,
  type Group,
  isGrouped,
  type Join,
  type Question,
  type TableName,
  tablesOf,
  type Total,
} from './question.ts';
import { selectorText } from './selectorText.ts';
import { typeOfValue } from './values.ts';

// Puts questions, their tables and columns, and the caveats of their answers into words.

const TABLES = defineTexts('questionTable', {
  records: ['“{name}” records', '“{name}”记录'],
  versions: ['versions of “{name}” records', '“{name}”记录的版本'],
  events: ['“{name}” events', '“{name}”事件'],
  calls: ['calls of “{name}”', '对“{name}”的调用'],
  invalidCalls: ['calls in invalid transactions', '无效交易中的调用'],
  list: ['elements of “{list}” in {table}', '{table}中“{list}”的元素'],
  placed: ['the {table} of {chaincode}', '{chaincode} 的{table}'],
  onChannel: ['the {table} of {chaincode} on {channel}', '通道 {channel} 上 {chaincode} 的{table}'],
});

/** A label of a table, without its chaincode. */
export function tableText({ of, name, list }: Pick<TableName, 'of' | 'name' | 'list'>): Text {
  const table = TABLES[of]({ name });
  return list === undefined ? table : TABLES.list({ list, table });
}

function placedText({ channel, chaincode, ...name }: TableName): Text {
  const table = tableText(name);
  return channel === undefined ? TABLES.placed({ table, chaincode }) : TABLES.onChannel({ table, chaincode, channel });
}

const FIXED_COLUMNS = new Map(
  Object.entries(
    defineTexts('questionColumn', {
      key: ['key', '键'],
      'key.reference': ['key as a reference', '引用形式的键'],
      element: ['element', '元素'],
      'list.position': ['position in the list', '在列表中的位置'],
      'version.change': ['type of change', '变更类型'],
      'version.until': ['client’s timestamp of the next version', '下一版本的客户端时间戳'],
      'tx.time': ['client’s timestamp', '客户端时间戳'],
      'tx.function': ['called function', '调用的函数'],
      'tx.signer': ['signer', '签名者'],
      'tx.organization': ['signer’s organisation', '签名者所属组织'],
      'tx.code': ['validation code', '验证码'],
      'tx.block': ['block', '区块'],
      'tx.id': ['transaction ID', '交易 ID'],
    }),
  ),
);

const PREFIXED_COLUMNS = defineTexts('questionPrefix', {
  key: ['part {name} of the key', '键的第 {name} 部分'],
  element: ['element’s {name}', '元素的 {name}'],
  before: ['earlier {name}', '变更前的 {name}'],
  difference: ['change in {name}', '{name} 的变化量'],
});
const PREFIXED = /^(key(?=\.\d+$)|element|before|difference)\.(.+)$/s;

const COLUMNS = defineTexts('questionLabel', {
  joined: ['{column} of {join}', '{join} 的 {column}'],
  day: ['day (UTC) of {column}', '{column} 的日期（UTC）'],
  month: ['month (UTC) of {column}', '{column} 的月份（UTC）'],
});

/** A label of a column. A field keeps the name that its chaincode gave it. @param by the period by which the column is grouped */
export function columnText(column: Column, by?: Group['by']): Text {
  if (by !== undefined) {
    return COLUMNS[by]({ column: columnText(column) });
  }
  if (typeof column !== 'string') {
    return COLUMNS.joined({ join: column[0], column: columnText(column[1]) });
  }
  const [, prefix, name] = PREFIXED.exec(column) ?? [];
  return name === undefined
    ? (FIXED_COLUMNS.get(column)?.() ?? verbatim(column))
    : PREFIXED_COLUMNS[prefix as keyof typeof PREFIXED_COLUMNS]({ name });
}

const OPERATORS = defineTexts('questionOperator', {
  equals: ['{column} equals {value}', '{column} 等于 {value}'],
  differs: ['{column} differs from {value}', '{column} 不等于 {value}'],
  below: ['{column} is below {value}', '{column} 小于 {value}'],
  atMost: ['{column} is at most {value}', '{column} 不大于 {value}'],
  above: ['{column} is above {value}', '{column} 大于 {value}'],
  atLeast: ['{column} is at least {value}', '{column} 不小于 {value}'],
  contains: ['{column} contains {value}', '{column} 包含 {value}'],
  lacks: ['{column} does not contain {value}', '{column} 不包含 {value}'],
  startsWith: ['{column} starts with {value}', '{column} 以 {value} 开头'],
  exactly: ['{column} is exactly {value}', '{column} 恰为 {value}'],
  within: ['{column} is within {value}', '{column} 在 {value} 之内'],
  empty: ['{column} is empty', '{column} 为空'],
  filled: ['{column} is not empty', '{column} 不为空'],
});

/** A time is neither before nor after the day that contains it, so these words say that the day itself is included. */
const DATE_ORDERS = new Map(
  Object.entries(
    defineTexts('questionDateOrder', {
      below: ['{column} is before {value}', '{column} 早于 {value}'],
      atMost: ['{column} is up to and including {value}', '{column} 不晚于 {value}'],
      above: ['{column} is after {value}', '{column} 晚于 {value}'],
      atLeast: ['{column} is from {value} on', '{column} 不早于 {value}'],
    }),
  ),
);

const FORMULAS = defineTexts('questionFormula', {
  add: [' + ', ' + '],
  subtract: [' − ', ' − '],
  multiply: [' × ', ' × '],
  divide: [' ÷ ', ' ÷ '],
  daysBetween: ['the number of days from {first} to {second}', '从 {first} 到 {second} 的天数'],
  firstFilled: ['the first of {operands} that is not empty', '{operands} 中第一个非空的值'],
});

const TOTALS = defineTexts('questionTotal', {
  rows: ['the number of rows', '行数'],
  count: ['the number of rows with {column}', '{column} 不为空的行数'],
  distinct: ['the number of different values of {column}', '{column} 的不同值个数'],
  sum: ['the sum of {column}', '{column} 的总和'],
  average: ['the average of {column}', '{column} 的平均值'],
  min: ['the minimum of {column}', '{column} 的最小值'],
  max: ['the maximum of {column}', '{column} 的最大值'],
  named: ['{total} as “{name}”', '{total}（记为“{name}”）'],
  limited: ['{total} (only where {conditions})', '{total}（仅计 {conditions} 的行）'],
});

const JOINS = defineTexts('questionJoin', {
  matched: ['joined with {table} as “{name}” ({conditions})', '关联 {table}（记为“{name}”，{conditions}）'],
  all: [
    'joined with {table} as “{name}” if there is a match ({conditions})',
    '如有匹配则关联 {table}（记为“{name}”，{conditions}）',
  ],
  unmatched: [
    'without a match in {table} as “{name}” ({conditions})',
    '只保留在 {table}中没有匹配的行（记为“{name}”，{conditions}）',
  ],
  asItWas: ['{table}, as they were just before the row’s transaction,', '{table}（取该行交易之前的状态）'],
});

const CLAUSES = defineTexts('questionClause', {
  list: ['List {clauses}.', '列出 {clauses}。'],
  totals: ['For {clauses}, calculate {totals}{rest}.', '对于 {clauses}，计算 {totals}{rest}。'],
  groups: ['For {clauses}, list the groups{rest}.', '对于 {clauses}，列出各分组{rest}。'],
  block: ['as of block {block}', '截至区块 {block}'],
  time: ['as of {time}', '截至 {time}'],
  where: ['where {conditions}', '其中 {conditions}'],
  groupBy: ['grouped by {columns}', '按 {columns} 分组'],
  having: ['keeping the groups where {conditions}', '只保留 {conditions} 的分组'],
  asc: ['sorted by {column}', '按 {column} 升序排列'],
  desc: ['sorted by {column} in descending order', '按 {column} 降序排列'],
  computed: ['“{name}” is {formula}.', '“{name}”是 {formula}。'],
  undecided: [
    'Show only the rows or groups for which FTL cannot tell whether they belong to the answer.',
    '只显示 FTL 无法判断是否属于结果的行或分组。',
  ],
  and: [' and ', ' 且 '],
  or: [' or ', ' 或 '],
  any: ['({conditions})', '（{conditions}）'],
  quoted: ['“{value}”', '“{value}”'],
});

/** Stands for a part that an unfinished question lacks. */
const MISSING = '…';

const valueText = (value: Comparison['value']): TextValue =>
  typeof value === 'string' ? CLAUSES.quoted({ value }) : String(value ?? MISSING);

function comparisonText({ column, is, value, other }: Comparison): Text {
  const isDate = other === undefined && typeOfValue(String(value)) === 'date';
  const words = (isDate ? DATE_ORDERS.get(is) : undefined) ?? OPERATORS[is];
  return words({ column: columnText(column), value: other === undefined ? valueText(value) : columnText(other) });
}

const conditionsText = (conditions: Conditions): TextValue =>
  joined(
    conditions.map((one) =>
      'any' in one
        ? CLAUSES.any({ conditions: joined(one.any.map(comparisonText), CLAUSES.or()) })
        : comparisonText(one),
    ),
    CLAUSES.and(),
  );

function joinText({ as: name, table, on, keep = 'matched', where = [], asItWas }: Join): Text {
  const keys = on.map(({ column, equals }): Comparison => ({ column, is: 'equals', other: [name, equals] }));
  return JOINS[keep]({
    name,
    table: asItWas === true ? JOINS.asItWas({ table: placedText(table) }) : placedText(table),
    conditions: conditionsText([...keys, ...where]),
  });
}

function formulaText({ formula, of }: Computed): TextValue {
  const operands = of.map((one) => ('column' in one ? columnText(one.column) : valueText(one.value)));
  const [first = MISSING, second = MISSING] = operands;
  if (formula === 'daysBetween') {
    return FORMULAS.daysBetween({ first, second });
  }
  return formula === 'firstFilled'
    ? FORMULAS.firstFilled({ operands: { list: operands } })
    : joined(operands, FORMULAS[formula]());
}

function totalText({ as: name, total, column, where = [] }: Total): Text {
  const whole =
    total === 'count' && column === undefined
      ? TOTALS.rows()
      : TOTALS[total]({ column: column === undefined ? MISSING : columnText(column) });
  return TOTALS.named({
    name,
    total: where.length === 0 ? whole : TOTALS.limited({ total: whole, conditions: conditionsText(where) }),
  });
}

/** The question as one sentence. Each computed column is explained in a sentence of its own. */
export function questionText(question: Question): Text {
  const {
    from,
    block,
    time,
    joins = [],
    computed = [],
    where = [],
    groupBy = [],
    totals = [],
    having = [],
    sort,
  } = question;
  const rows = [
    placedText(from),
    ...(block === undefined ? [] : [CLAUSES.block({ block })]),
    ...(time === undefined ? [] : [CLAUSES.time({ time })]),
    ...joins.map(joinText),
    ...(where.length === 0 ? [] : [CLAUSES.where({ conditions: conditionsText(where) })]),
  ];
  const sorted = sort === undefined ? [] : [CLAUSES[sort.order ?? 'asc']({ column: columnText(sort.column) })];
  const columns = { list: groupBy.map(({ column, by }) => columnText(column, by)) };
  const grouped = {
    clauses: joined([...rows, ...(groupBy.length === 0 ? [] : [CLAUSES.groupBy({ columns })])], COMMA),
    totals: { list: totals.map(totalText) },
    rest: joined(
      ['', ...(having.length === 0 ? [] : [CLAUSES.having({ conditions: conditionsText(having) })]), ...sorted],
      COMMA,
    ),
  };
  return paragraph(
    isGrouped(question)
      ? CLAUSES[totals.length === 0 ? 'groups' : 'totals'](grouped)
      : CLAUSES.list({ clauses: joined([...rows, ...sorted], COMMA) }),
    ...computed.map((one) => CLAUSES.computed({ name: one.as, formula: formulaText(one) })),
    question.undecided === true ? CLAUSES.undecided() : null,
  );
}

const ROWS = defineTexts('questionRow', {
  records: ['one “{name}” record in its last version', '一条“{name}”记录的最后版本'],
  versions: ['one write or deletion of a record of the kind “{name}”', '对“{name}”记录的一次写入或删除'],
  events: ['one “{name}” event of a valid transaction', '有效交易的一个“{name}”事件'],
  calls: ['one call of “{name}” in a valid transaction', '有效交易中对“{name}”的一次调用'],
  invalidCalls: [
    'one call in an invalid transaction, which changed nothing in the ledger’s state',
    '无效交易中的一次调用（未改变账本状态）',
  ],
  list: ['one element of “{list}” in {row}', '{row}中“{list}”的一个元素'],
  listed: ['A row is {row}.', '每行是{row}。'],
  counted: ['Each row that is grouped or counted is {row}.', '参与分组或合计的每行是{row}。'],
  combined: ['{row}, combined with one match in {joins}', '{row}与 {joins} 中一个匹配项的组合'],
  deleted: ['Deleted records are left out.', '不含已删除的记录。'],
  rewritten: ['A record that was written several times has several rows.', '多次写入的记录有多行。'],
  wholeVersions: [
    'A sum adds the whole value of each version, so a raised amount counts in full again. The column “change in …” has only the rise.',
    '总和计入每个版本的完整数值，因此金额提高后会再次全额计入。“… 的变化量”列只含增量。',
  ],
  wholeRecords: [
    'A record counts with its whole value at the time of its last write. That is not the amount that was added in a period.',
    '每条记录按其完整数值计入最后一次写入的时间，这不是某一时段内新增的金额。',
  ],
  repeated: [
    'Several matches give several rows, so a count or a sum can include the same record several times.',
    '多个匹配项会产生多行，因此计数或总和可能多次计入同一条记录。',
  ],
});

const isWriteTime = (column: Column): boolean => column === 'tx.time' || column === 'tx.block';

/** Keeps a sum of whole values from being read as the amount of a period. */
function wholeValuesText({ from: { of }, totals = [], groupBy = [], where = [] }: Question): Text | null {
  const sums = totals.filter(({ total, column }) => total === 'sum' && !String(column).startsWith('difference.'));
  const selecting = [...groupBy, ...comparisonsIn([...where, ...sums.flatMap((one) => one.where ?? [])])];
  if (sums.length > 0 && of === 'versions') {
    return ROWS.wholeVersions();
  }
  const isOfPeriod = selecting.some(({ column }) => isWriteTime(column));
  return sums.length > 0 && of === 'records' && isOfPeriod ? ROWS.wholeRecords() : null;
}

const COUNTS_REPEATS: ReadonlySet<Total['total']> = new Set(['count', 'sum', 'average']);

/** What one row is, before the rows are grouped, and which rows the tables have. */
export function rowText(question: Question): Text {
  const { of, name, list } = question.from;
  const whole = ROWS[of]({ name });
  const own = list === undefined ? whole : ROWS.list({ list, row: whole });
  const joins = (question.joins ?? []).filter(({ keep }) => keep !== 'unmatched');
  const names = { list: joins.map(({ as }) => CLAUSES.quoted({ value: as })) };
  return paragraph(
    ROWS[isGrouped(question) ? 'counted' : 'listed']({
      row: joins.length === 0 ? own : ROWS.combined({ row: own, joins: names }),
    }),
    of === 'records' ? ROWS.deleted() : of === 'versions' ? ROWS.rewritten() : null,
    wholeValuesText(question),
    joins.length > 0 && question.totals?.some(({ total }) => COUNTS_REPEATS.has(total)) ? ROWS.repeated() : null,
    ...new Map(tablesOf(question).map((one) => [JSON.stringify([one.name, one.select]), selectorText(one)])).values(),
  );
}

const CAVEATS = defineTexts('questionCaveat', {
  rows: [
    'FTL cannot tell for {number} rows, because they depend on something unknown. The answer leaves them out.',
    '有 {number} 行取决于未知的内容，FTL 无法判断，结果中未包含这些行。',
    'FTL cannot tell for 1 row, because it depends on something unknown. The answer leaves it out.',
  ],
  groups: [
    'FTL cannot tell whether {number} groups meet the conditions on totals. The answer leaves them out.',
    'FTL 无法判断 {number} 个分组是否满足合计条件，结果中未包含这些分组。',
    'FTL cannot tell whether 1 group meets the conditions on totals. The answer leaves it out.',
  ],
  undecided: [
    'These rows prove nothing: each may or may not belong to the answer.',
    '这些行不能证明任何结论：每一行都可能属于结果，也可能不属于。',
  ],
  partial: [
    'A partial total covers only the rows that FTL can judge. The true figure may differ.',
    '不完整的合计只包含 FTL 能够判断的行，真实数字可能不同。',
  ],
  empty: [
    'The answer is empty, but that does not prove that the ledger has no such rows.',
    '结果为空，但这不能证明账本中没有这样的行。',
  ],
  omission: ['May be incomplete: {reason}', '可能不完整：{reason}'],
  records: [
    'These figures use every version of a record. Using only the last version of each existing record gives different figures.',
    '这些数字使用了记录的每个版本。若只使用每条现存记录的最后版本，得到的数字不同。',
  ],
  versions: [
    'These figures use only the last version of each existing record. Using every version gives different figures.',
    '这些数字只使用了每条现存记录的最后版本。若使用每个版本，得到的数字不同。',
  ],
});

const counted = (count: number) => ({ count, number: formatDecimal(String(count)) });

/** What a reader must know before trusting an answer. Pass an answer's `other` to get the caveats of those figures. */
export function answerCaveats(answer: Omit<TableAnswer, 'columns'> & { readonly question?: Question }): Text[] {
  const { rows, count, cannotTell, undecidedGroups, omissions, other } = answer;
  const isUndecided = answer.question?.undecided === true;
  const isExact = cannotTell + undecidedGroups + omissions.length === 0;
  return [
    isUndecided && count > 0 && CAVEATS.undecided(),
    !isUndecided && count === 0 && !isExact && CAVEATS.empty(),
    !isUndecided && cannotTell > 0 && CAVEATS.rows(counted(cannotTell)),
    !isUndecided && undecidedGroups > 0 && CAVEATS.groups(counted(undecidedGroups)),
    rows.some(({ partial }) => partial !== undefined) && CAVEATS.partial(),
    ...omissions.map((one) => CAVEATS.omission({ reason: omissionText(one) })),
    other !== undefined && CAVEATS[other.of](),
  ].filter((one) => one !== false);
}
