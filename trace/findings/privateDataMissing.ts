import { joined, LIST_COMMA, sentenceOf } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const TEXTS = defineTexts('privateDataMissing', {
  missing: [
    '{peers} committed the block without the private data of {collections}',
    '{peers} 提交区块时缺少 {collections} 的私有数据',
  ],
});

export const privateDataMissing: FindingRule = ({ privateDataMissing: missing }) => {
  if (missing.length === 0) {
    return null;
  }
  const told = Map.groupBy(missing, ({ collections }) => collections.join(', '));
  const clauses = [...told.values()].map((own) =>
    TEXTS.missing({
      peers: listOf(distinct(own.map(({ peer }) => peer))),
      collections: joined(own[0]!.collections, LIST_COMMA),
    }),
  );
  return {
    severity: 'warning',
    message: [sentenceOf(clauses)],
    records: distinct(missing.map(({ record }) => record)),
    identities: missing.map(({ peer }) => peer),
  };
};
