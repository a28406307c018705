import { defineTexts } from '../texts/templates.ts';
import { conflictDetails } from './readConflict.ts';
import type { FindingRule } from './rule.ts';

const TEXTS = defineTexts('mvccConflict', {
  invalid: [
    'It is invalid in block {block} because another transaction changed data that it had read.',
    '该交易在区块 {block} 中无效，因为另一笔交易更改了它读取过的数据。',
  ],
});

export const mvccConflict: FindingRule = (half) => {
  if (half.code !== 'MVCC_READ_CONFLICT') {
    return null;
  }
  const { sentences, records } = conflictDetails(half);
  return {
    severity: 'warning',
    message: [TEXTS.invalid({ block: `${half.block?.number}` }), ...sentences],
    records,
  };
};
