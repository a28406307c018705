import { defineTexts } from '../texts/templates.ts';
import { conflictDetails } from './readConflict.ts';
import type { FindingRule } from './rule.ts';

const TEXTS = defineTexts('phantomRead', {
  invalid: [
    'It is invalid in block {block} because another transaction changed the result of its range query.',
    '该交易在区块 {block} 中无效，因为另一笔交易更改了其范围查询的结果。',
  ],
});

export const phantomRead: FindingRule = (half) => {
  if (half.code !== 'PHANTOM_READ_CONFLICT') {
    return null;
  }
  const { sentences, records } = conflictDetails(half);
  return {
    severity: 'warning',
    message: [TEXTS.invalid({ block: `${half.block?.number}` }), ...sentences],
    records,
  };
};
