import { sentenceOf } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { distinct } from './wording.ts';

const TEXTS = defineTexts('noResponse', {
  at: [' at {time}', '（{time}）'],
  endorse: [
    '{node} was asked to endorse{time}, but no response was recorded',
    '已请求 {node} 背书{time}，但没有响应记录',
  ],
  broadcast: [
    '{node} was sent the transaction{time}, but no response was recorded',
    '已将该交易发送给 {node}{time}，但没有响应记录',
  ],
});

export const noResponse: FindingRule = (half) => {
  const { unanswered, edges, block } = half;
  // Ignore a missing response of an orderer if the transaction is in a block, which shows that it was accepted.
  const open = unanswered.filter(({ step }) => step === 'endorse' || block === null);
  const silent = open.flatMap(({ edge }) => edges.filter(({ seq }) => seq === edge));
  if (silent.length === 0) {
    return null;
  }
  const told = silent.map(({ to, point, at }) => {
    const time = at === null ? '' : TEXTS.at({ time: { time: at } });
    return point === 'endorse'
      ? TEXTS.endorse({ node: { node: to }, time })
      : TEXTS.broadcast({ node: { node: to }, time });
  });
  return {
    severity: 'warning',
    message: [sentenceOf(told)],
    records: distinct(silent.flatMap(({ records }) => records)),
    identities: silent.map(({ to }) => to),
  };
};
