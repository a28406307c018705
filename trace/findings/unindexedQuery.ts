import { indexFieldsOf, indexFile } from '../record/queryShape.ts';
import { lacksIndex, type RichQuery } from '../record/richQuery.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const MAX_QUERIES = 3;

const TEXTS = defineTexts('unindexedQuery', {
  ran: [
    '{peers} had no index for the query {query} of {chaincode}.',
    '{peers} 没有适合 {chaincode} 的查询 {query} 的索引。',
  ],
  add: ['Add the file {path} to the chaincode: {content}.', '请向链码添加文件 {path}：{content}。'],
  noFields: [
    'An index helps only if the query requires a field of every result to have a certain value or to be in a range.',
    '只有当所有结果的某个字段都必须等于某个值或处于某个范围时，索引才有帮助。',
  ],
});

export const unindexedQuery: FindingRule = ({ richQueries }) => {
  const lacking = richQueries?.filter(lacksIndex) ?? [];
  if (lacking.length === 0) {
    return null;
  }
  const groups = Map.groupBy(lacking, ({ chaincode, collection, query }) => `${chaincode} ${collection} ${query}`);
  return {
    severity: 'info',
    message: [...groups.values()].slice(0, MAX_QUERIES).flatMap(sentencesOf),
    records: distinct(lacking.map(({ record }) => record)),
    identities: lacking.map(({ peer }) => peer),
  };
};

function sentencesOf(same: readonly RichQuery[]): Text[] {
  const { query, chaincode, collection } = same[0]!;
  const fields = indexFieldsOf(query);
  return [
    TEXTS.ran({ peers: listOf(distinct(same.map(({ peer }) => peer))), query, chaincode }),
    fields.length === 0 ? TEXTS.noFields() : TEXTS.add(indexFile(fields, collection)),
  ];
}
