import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { reasonGiven } from './wording.ts';

const TEXTS = defineTexts('blockSignatureInvalid', {
  unsigned: [
    'The collected copy of block {block} is not signed as the channel’s configuration requires{reason}.',
    '已收集的区块 {block} 副本没有按通道配置的要求签名{reason}。',
  ],
});

export const blockSignatureInvalid: FindingRule = ({ unsignedBlocks, block }) => {
  const [first] = unsignedBlocks;
  if (first === undefined || block === null) {
    return null;
  }
  return {
    severity: 'critical',
    message: [TEXTS.unsigned({ block: block.number, reason: reasonGiven(first.reason) })],
    records: unsignedBlocks.map(({ record }) => record),
  };
};
