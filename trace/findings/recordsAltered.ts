import type { StreamBreak } from '../topology/streamBreaks.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct } from './wording.ts';

const TEXTS = defineTexts('recordsAltered', {
  hash: ['its hash does not match the previous record', '其哈希与上一条记录不匹配'],
  order: ['it is not at its original position', '它不在原来的位置'],
  inserted: ['it contains a line that the node did not write there', '其中有一行不是该节点在此处写入的'],
  seal: ['the node’s signature is invalid', '该节点的签名无效'],
  end: [
    'the end of the record chain differs from what the node recorded at its next start',
    '记录链的末尾与该节点下次启动时所记录的不一致',
  ],
  more: ['And {more} more.', '另有 {more} 处。'],
  failed: [
    '{records} of {node} ({time}) failed verification: {why}.',
    '{node} 的 {records}（{time}）未通过验证：{why}。',
  ],
  record: ['Record {from}', '记录 {from}'],
  records: ['Records {from} to {to}', '记录 {from} 至 {to}'],
  broken: ['the hash chain is broken', '哈希链已断开'],
});

const MAX_LISTED = 3;

const FAULTS: Readonly<Record<NonNullable<StreamBreak['fault']>, Text>> = {
  hash: TEXTS.hash(),
  order: TEXTS.order(),
  inserted: TEXTS.inserted(),
  seal: TEXTS.seal(),
  end: TEXTS.end(),
};

export const recordsAltered: FindingRule = ({ streamBreaks }) => {
  const altered = streamBreaks.filter(({ kind }) => kind === 'altered');
  if (altered.length === 0) {
    return null;
  }
  const more = altered.length - MAX_LISTED;
  return {
    severity: 'critical',
    message: [...altered.slice(0, MAX_LISTED).map(sentence), ...(more > 0 ? [TEXTS.more({ more })] : [])],
    records: distinct(altered.map(({ record }) => record)),
    identities: altered.map(({ node }) => node),
  };
};

function sentence({ node, from, to, until, fault }: StreamBreak): Text {
  return TEXTS.failed({
    records: from === to ? TEXTS.record({ from }) : TEXTS.records({ from, to }),
    node: { node },
    time: { time: until },
    why: fault === null ? TEXTS.broken() : FAULTS[fault],
  });
}
