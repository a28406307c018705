import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { distinct } from './wording.ts';

const TEXTS = defineTexts('ambiguousTxId', {
  some: ['Log lines that show', '某些日志行'],
  many: ['{count} log lines that show', '{count} 行日志'],
  one: [
    'One log line that shows only {prefix}… may belong to this transaction or to another one with the same prefix, so FTL left it out.',
    '一行日志只显示 {prefix}…，可能属于这笔交易，也可能属于前缀相同的另一笔交易，因此 FTL 未将其计入。',
  ],
  several: [
    '{lines} only {prefix}… may belong to this transaction or to another one with the same prefix, so FTL left them out.',
    '{lines} 只显示 {prefix}…，可能属于这笔交易，也可能属于前缀相同的另一笔交易，因此 FTL 未将其计入。',
  ],
});

export const ambiguousTxId: FindingRule = ({ isAmbiguous, ambiguousRecords, txId }) => {
  if (!isAmbiguous) {
    return null;
  }
  const count = ambiguousRecords.length;
  const prefix = txId.slice(0, 8);
  const lines = count === 0 ? TEXTS.some() : TEXTS.many({ count });
  return {
    severity: 'info',
    message: [count === 1 ? TEXTS.one({ prefix }) : TEXTS.several({ lines, prefix })],
    records: distinct(ambiguousRecords),
  };
};
