import { AND, joined } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { listOf } from './wording.ts';

const TEXTS = defineTexts('timeZoneUnknown', {
  one: [
    '{nodes} prints times in {zones}, which can mean several time zones.',
    '{nodes} 以 {zones} 记录时间，这可能对应多个时区。',
  ],
  several: [
    '{nodes} print times in {zones}, which can mean several time zones.',
    '{nodes} 以 {zones} 记录时间，这可能对应多个时区。',
  ],
  asPrinted: ['The times are shown as printed.', '时间按日志原样显示。'],
  resolve: [
    'To resolve the offset, import another node’s log or the transaction’s block.',
    '要确定偏移量，请导入另一个节点的日志或该交易所在的区块。',
  ],
});

export const timeZoneUnknown: FindingRule = ({ zones }) => {
  if (zones === undefined || zones.unknown.size === 0) {
    return null;
  }
  return {
    severity: 'info',
    message: [
      TEXTS[zones.unknown.size === 1 ? 'one' : 'several']({
        nodes: listOf([...zones.unknown.keys()].toSorted()),
        zones: joined([...new Set(zones.unknown.values())].toSorted(), AND),
      }),
      TEXTS.asPrinted(),
      TEXTS.resolve(),
    ],
    records: [],
    identities: [...zones.unknown.keys()],
  };
};
