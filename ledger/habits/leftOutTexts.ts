import { joined } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { formatDecimal } from '../tables/decimal.ts';
import type { BrokenHabit } from './answers.ts';
import { MAX_CASE_KEYS, MAX_HISTORY } from './pastLedger.ts';
import { EVENT_PARTS } from './recordKeys.ts';
import { MAX_RELATED } from './relatedRecords.ts';

// The sentences that say which cases a count leaves out. Without them, a reader would take its total for all calls.

const TEXTS = defineTexts('habitLeftOut', {
  calls: [
    'That leaves out {others} of {total} valid calls, for lack of a known signer.',
    '共 {total} 次有效调用，其中 {others} 次因签名者未知而未计入。',
  ],
  writes: [
    'That leaves out {others} of {total} examined writes: a write counts only if {conditions}.',
    '共检查了 {total} 次写入，其中 {others} 次未计入。计入的条件是：{conditions}。',
  ],
  events: [
    'That leaves out {others} of {total} examined events: an event counts only if {conditions}.',
    '共检查了 {total} 个事件，其中 {others} 个未计入。计入的条件是：{conditions}。',
  ],
  sums: [
    'Only transactions count in which FTL knows that number before and after each write.',
    '只统计 FTL 知道每次写入前后该数值的交易。',
  ],
  issued: [
    'Transactions that changed the total only by creating records do not count.',
    '仅因新建记录而改变总和的交易不计入。',
  ],

  and: [', and ', '，且'],
  related: [
    'FTL could link it to exactly one such record (it follows at most {most} links)',
    'FTL 能将其关联到唯一一条此类记录（最多追踪 {most} 个关联）',
  ],
  known: ['FTL knows whether the record existed', 'FTL 知道该记录此前是否存在'],
  existed: ['the record is known to have existed', '已知该记录此前存在'],
  changed: ['it is known to have changed {field}', '已知其改变了 {field}'],
  history: ['the history is known and has at most {most} writes', '历史已知且不超过 {most} 次写入'],
  neverDeleted: ['the record was never deleted', '该记录从未被删除'],
  smallCase: ['fewer than {limit} keys share the ID', '共用该 ID 的键少于 {limit} 个'],
  values: ['both values are known and comparable', '两个值均已知且可比较'],
  value: ['the value is known', '该值已知'],
  signer: ['the signer and the field’s text are known', '签名者和该字段的文本均已知'],
});

type Habit = Pick<BrokenHabit, 'subject' | 'usual'>;

function conditionsOf({ subject: { type, call, records, related, operands = [] }, usual }: Habit): Text[] {
  const { of, field = '' } = operands[0] ?? {};
  const history = TEXTS.history({ most: MAX_HISTORY });
  const existed = of === 'before' ? [TEXTS.existed()] : [];
  switch (type) {
    case 'effect':
      return [call && !usual.includes('created') ? TEXTS.existed() : TEXTS.known()];
    case 'repeat':
      return [TEXTS.existed(), TEXTS.neverDeleted(), history];
    case 'missing':
      return related ? [history] : [TEXTS.smallCase({ limit: MAX_CASE_KEYS }), history];
    case 'signer':
      return [
        ...(of === 'after' && records!.parts !== EVENT_PARTS ? [TEXTS.changed({ field })] : existed),
        TEXTS.signer(),
      ];
    case 'status':
      return [...existed, TEXTS.value()];
    default:
      return [...(of === 'before' ? [TEXTS.changed({ field })] : []), TEXTS.values()];
  }
}

/** @param total the examined calls, writes or events, of which `counted` are cases */
export function leftOutTexts(habit: Habit, counted: number, total: number): Text[] {
  const { type, call, records, related } = habit.subject;
  // The cases of these two types are transactions and values, so the number of writes says nothing about them.
  if (type === 'sum') {
    return call ? [TEXTS.sums()] : [TEXTS.sums(), TEXTS.issued()];
  }
  if (type === 'unique' || total <= counted) {
    return [];
  }
  const figures = { others: formatDecimal(String(total - counted)), total: formatDecimal(String(total)) };
  if (type === 'caller') {
    return [TEXTS.calls(figures)];
  }
  const list = [...(related ? [TEXTS.related({ most: MAX_RELATED })] : []), ...conditionsOf(habit)];
  return [
    TEXTS[records!.parts === EVENT_PARTS ? 'events' : 'writes']({ ...figures, conditions: joined(list, TEXTS.and()) }),
  ];
}
