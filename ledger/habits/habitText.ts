import { joined, verbatim } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { formatDecimal } from '../tables/decimal.ts';
import type { BrokenHabit, HabitCount } from './answers.ts';
import { functionWords, groupWords, operandWords, relatedWords, valueWords } from './habitWords.ts';
import { leftOutTexts } from './leftOutTexts.ts';
import { EVENT_PARTS } from './recordKeys.ts';

// The sentence that states a habit as a count.

const TEXTS = defineTexts('habit', {
  or: [' or ', ' 或 '],
  caller: [
    '{some} of {all} valid calls of {called} were signed by {usual}.',
    '{called} 的 {all} 次有效调用中，有 {some} 次由 {usual} 签名。',
  ],
  unique: [
    '{some} of {all} values that {field} got in {record} were new. Only values count that look like an ID (a text or a long number), other than the record’s own ID and its earlier values.',
    '{record} 的 {field} 共获得 {all} 个值，其中 {some} 个此前未出现过。只统计形似 ID 的值（文本或长数字），不含记录自身的 ID 及其先前的值。',
  ],
  cases: [
    'In {some} of {all} cases in which {scope}, {claim}.',
    '在 {scope} 的 {all} 次情形中，有 {some} 次 {claim}。',
  ],

  wrote: ['{called} wrote {record}', '{called} 写入 {record}'],
  emitted: ['{called} announced {record}', '{called} 发出 {record}'],
  updated: ['{called} wrote {record} that had existed before', '{called} 写入此前已有的 {record}'],
  set: ['{called} set {field} in {record}', '{called} 设置 {record} 的 {field}'],
  changed: ['{called} changed {field} in {record}', '{called} 修改 {record} 的 {field}'],
  anyCall: ['a transaction', '交易'],

  signer: ['{operand} named the signer or the signer’s organisation', '{operand} 指的是签名者或其所属组织'],
  created: ['the record was new', '该记录是新建的'],
  remained: ['the record was neither deleted nor created again', '该记录既未被删除，也未被重新创建'],
  kept: ['the total over the written records stayed the same', '所写记录的总和保持不变'],
  status: ['{operand} was {usual}', '{operand} 为 {usual}'],
  first: ['it had not written that record before', '该函数此前未写入过这条记录'],
  stepInCase: [
    '{step} had already written that record or one with the same ID',
    '{step} 此前已写入该记录或 ID 相同的记录',
  ],
  step: ['{step} had already written {record}', '{step} 此前已写入 {record}'],
  equal: ['{left} was the same as {right}', '{left} 与 {right} 相同'],
  different: ['{left} differed from {right}', '{left} 与 {right} 不同'],
  atMost: ['{left} was at most {right}', '{left} 不大于 {right}'],
  atLeast: ['{left} was at least {right}', '{left} 不小于 {right}'],
  notLater: ['{left} was not later than {right}', '{left} 不晚于 {right}'],
  notEarlier: ['{left} was not earlier than {right}', '{left} 不早于 {right}'],

  ledger: ['That includes the time before this period.', '此计数包含本时段之前的交易。'],
  grown: [
    'That was in the previous period. In this period, {exceptions} of {all} are exceptions.',
    '这是上一时段的情况。本时段的 {all} 次中有 {exceptions} 次例外。',
  ],
  previous: [
    'In the previous period, there were {exceptions} exceptions in {all} cases.',
    '上一时段的 {all} 次中有 {exceptions} 次例外。',
    'In the previous period, there was 1 exception in {all} cases.',
  ],
  latest: [
    'This period has {exceptions} exceptions, and the latest follows.',
    '本时段共有 {exceptions} 次例外，下面是最近的一次。',
  ],
});

type Counted = Pick<BrokenHabit, 'subject' | 'usual' | 'basis' | 'period' | 'ledger' | 'previous'>;

const figure = (count: number): string => formatDecimal(String(count));
const sentences = (...all: Text[]): Text => (all.length === 1 ? all[0]! : verbatim({ sentences: all }));

const figuresOf = ({ conforming, exceptions }: HabitCount) => ({
  some: figure(conforming),
  exceptions: figure(exceptions),
  all: figure(conforming + exceptions),
  count: exceptions,
});

/** Which cases were counted. */
function scopeOf({ subject: { type, call, records, operands }, usual }: Counted): Text {
  const [first] = operands ?? [];
  const called = call ? functionWords(call.function) : TEXTS.anyCall();
  const values = { called, record: groupWords(records!), field: first?.field ?? '' };
  if (records!.parts === EVENT_PARTS) {
    return TEXTS.emitted(values);
  }
  if (type === 'sum' || (type === 'pair' && first?.of === 'before')) {
    return TEXTS.changed(values);
  }
  if (type === 'signer' && first?.of === 'after') {
    return TEXTS.set(values);
  }
  const existed = type === 'repeat' || first?.of === 'before' || (type === 'effect' && !usual.includes('created'));
  return existed ? TEXTS.updated(values) : TEXTS.wrote(values);
}

function claimOf({ subject, usual }: Counted): TextValue {
  const record = relatedWords(subject);
  const [left = '', right = ''] = subject.operands?.map((one) => operandWords(one, record)) ?? [];
  const step = functionWords(subject.step);
  switch (subject.type) {
    case 'signer':
      return TEXTS.signer({ operand: left });
    case 'effect':
      return usual.includes('changed') ? TEXTS.remained() : TEXTS.created();
    case 'sum':
      return TEXTS.kept();
    case 'status':
      return TEXTS.status({ operand: left, usual: joined(usual.map(valueWords), TEXTS.or()) });
    case 'repeat':
      return TEXTS.first();
    case 'missing':
      return subject.related ? TEXTS.step({ step, record }) : TEXTS.stepInCase({ step });
    default: {
      const [less, more] =
        subject.compares === 'date' ? [TEXTS.notLater, TEXTS.notEarlier] : [TEXTS.atMost, TEXTS.atLeast];
      const same = usual.includes('=') ? TEXTS.equal : TEXTS.different;
      return (usual.includes('<') ? less : usual.includes('>') ? more : same)({ left, right });
    }
  }
}

function statement(habit: Counted): Text {
  const { type, call, records, operands } = habit.subject;
  const { some, all } = figuresOf(habit[habit.basis]!);
  if (type === 'caller') {
    return TEXTS.caller({ some, all, called: functionWords(call!.function), usual: joined(habit.usual, TEXTS.or()) });
  }
  return type === 'unique'
    ? TEXTS.unique({ some, all, field: operands![0]!.field, record: groupWords(records!) })
    : TEXTS.cases({ some, all, scope: scopeOf(habit), claim: claimOf(habit) });
}

/** @param total the examined calls, writes or events in the time of the basis */
export function countText(habit: Counted, total: number): Text {
  const remarks = { period: [], ledger: [TEXTS.ledger()], previous: [TEXTS.grown(figuresOf(habit.period))] };
  const { conforming, exceptions } = habit[habit.basis]!;
  return sentences(statement(habit), ...leftOutTexts(habit, conforming + exceptions, total), ...remarks[habit.basis]);
}

export const comparisonText = ({ basis, previous }: Counted): Text | null =>
  basis === 'previous' || previous === null || previous.conforming + previous.exceptions === 0
    ? null
    : TEXTS.previous(figuresOf(previous));

export const summaryText = ({ text, period, exceptions }: BrokenHabit): Text =>
  sentences(text, ...(period.exceptions > 1 ? [TEXTS.latest(figuresOf(period))] : []), exceptions[0]!.text);
