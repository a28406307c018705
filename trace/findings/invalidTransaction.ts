import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct, invalidCreatorOf, quoted } from './wording.ts';

const TEXTS = defineTexts('invalidTransaction', {
  invalid: [
    'It is invalid in block {block} with validation code {code}.',
    '该交易在区块 {block} 中无效，验证码为 {code}。',
  ],
  reason: ['Reason: “{reason}”.', '原因：“{reason}”。'],
  reported: ['{peer} reported: “{reason}”.', '{peer} 报告：“{reason}”。'],
});

/** Codes that have their own finding or need none. */
const OTHERS = new Set([
  'VALID',
  'MVCC_READ_CONFLICT',
  'PHANTOM_READ_CONFLICT',
  'ENDORSEMENT_POLICY_FAILURE',
  'DUPLICATE_TXID',
]);

export const invalidTransaction: FindingRule = (half) => {
  const { code, block, reasons, validationRecords } = half;
  if (code === null || OTHERS.has(code)) {
    return null;
  }
  const [reason] = reasons.toSorted((a, b) => (a.record < b.record ? -1 : 1));
  return {
    severity: 'error',
    message: [
      TEXTS.invalid({ block: `${block?.number}`, code }),
      ...(reason === undefined ? [] : [because(reason)]),
      ...invalidCreatorOf(half),
    ],
    errors: [reason?.text],
    records: distinct(validationRecords),
  };
};

function because({ peer, text }: TraceWithoutFindings['reasons'][number]): Text {
  const reason = quoted(text, peer);
  return peer === null ? TEXTS.reason({ reason }) : TEXTS.reported({ peer: { node: peer }, reason });
}
