import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { reasonGiven } from './wording.ts';

const TEXTS = defineTexts('rejectedByGateway', {
  refused: [
    '{peer} refused to submit it, and called no orderer{reason}.',
    '{peer} 拒绝提交该交易，且未调用任何排序节点{reason}。',
  ],
  inferred: [
    'This is inferred, because the log does not name the transaction of a refused call. The same client connection had it endorsed just before, and the refusals on that connection were as many as its unsent transactions.',
    '这是推断的结果，因为日志不会指明被拒绝的调用属于哪笔交易。同一客户端连接此前刚为它取得背书，且该连接上被拒绝的调用数与其未发送的交易数相同。',
  ],
});

export const rejectedByGateway: FindingRule = ({ gateway }) => {
  const failure = gateway?.failure;
  if (failure?.call !== 'unsent') {
    return null;
  }
  const { peer, error, record, isInferred } = failure;
  return {
    severity: 'error',
    message: [
      TEXTS.refused({ peer: { node: peer }, reason: reasonGiven(error, peer) }),
      ...(isInferred ? [TEXTS.inferred()] : []),
    ],
    errors: [error],
    records: [record],
    identities: [peer],
  };
};
