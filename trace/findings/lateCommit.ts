import { sentenceOf } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { distinct } from './wording.ts';
import { USUAL_COMMIT_TIME_US } from '../commitTime.ts';

const TEXTS = defineTexts('lateCommit', {
  late: [
    '{peer} committed block {block} {delay} after the first peer',
    '{peer} 比第一个节点晚 {delay} 提交区块 {block}',
  ],
});

export const lateCommit: FindingRule = (half) => {
  const late = half.commits.filter(
    ({ delayUs, peer }) => (delayUs ?? 0) >= USUAL_COMMIT_TIME_US && !half.joinedLater.includes(peer),
  );
  if (late.length === 0) {
    return null;
  }
  const told = late.map(({ peer, delayUs }) =>
    TEXTS.late({ peer: { node: peer }, block: `${half.block?.number}`, delay: { durationUs: delayUs ?? 0 } }),
  );
  return {
    severity: 'warning',
    message: [sentenceOf(told)],
    records: distinct(late.flatMap(({ records }) => records)),
    identities: late.map(({ peer }) => peer),
  };
};
