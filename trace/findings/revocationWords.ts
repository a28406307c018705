import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';

const TEXTS = defineTexts('revocation', {
  creator: ['the creator', '创建者'],
  revoked: ['The certificate of {holder} has been revoked.', '{holder} 的证书已被吊销。'],
  revokedIn: ['The certificate of {holder} was revoked in block {block}.', '{holder} 的证书已在区块 {block} 中吊销。'],
  refused: [
    'At {time}, {orderer} refused a transaction of {holder}, whose certificate was revoked in block {block}. Its log does not name the transaction.',
    '{orderer} 于 {time} 拒绝了 {holder} 的一笔交易，其证书已在区块 {block} 中吊销。日志未指明是哪笔交易。',
  ],
});

/** The sentence that names a revoked certificate as the reason for a refusal, if that is the reason. */
export function revocationOf({ revokedCreator }: Pick<TraceWithoutFindings, 'revokedCreator'>): Text[] {
  if (revokedCreator === undefined || revokedCreator === null) {
    return [];
  }
  const { block, refused } = revokedCreator;
  const holder = revokedCreator.holder === null ? TEXTS.creator() : { client: revokedCreator.holder };
  if (block === null) {
    return [TEXTS.revoked({ holder })];
  }
  return refused === undefined
    ? [TEXTS.revokedIn({ holder, block })]
    : [TEXTS.refused({ holder, block, orderer: { node: refused.orderer }, time: { time: refused.at } })];
}
