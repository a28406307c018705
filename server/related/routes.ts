import { z } from 'zod';
import { RelatedRecords } from '#ledger/related/answers.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { StateQuery } from '../state/schemas.ts';
import { QUICK_SEARCH, relatedRecords } from './relatedRecords.ts';

export const RelatedQuery = z.strictObject({
  chaincode: StateQuery.shape.chaincode,
  channel: StateQuery.shape.channel,
  key: z.string().min(1).max(4096).describe('As traces show it'),
  block: StateQuery.shape.block.describe('Compares the records after this block, and only on this channel'),
  limit: z.coerce.number().int().min(1).max(200).describe('The most rows of each group. By default 5').optional(),
  search: z
    .enum(['quick', 'all'])
    .describe(`\`quick\` is the default, and reads at most ${QUICK_SEARCH.each} records of each chaincode`)
    .optional(),
});

const EXAMPLE: RelatedRecords = {
  channel: 'trade',
  chaincode: 'orders',
  key: 'order-17',
  id: 'order-17',
  groups: [
    {
      relation: 'namedBy',
      channel: 'trade',
      chaincode: 'invoices',
      kind: 'INV',
      own: 'key',
      other: 'order',
      value: 'order-17',
      mayBeChance: false,
      count: 1,
      columns: ['amount'],
      rows: [{ key: 'INV-4', cells: [{ text: '9000' }] }],
    },
  ],
  isComplete: true,
  unsearched: [],
  omissions: [],
};

export const getRelatedRecords = jsonOperation({
  id: 'getRelatedRecords',
  shows: 'onlyContents',
  path: '/api/v1/keys/related',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The records that a record names, and the records that name it',
  description:
    'Compares whole values with keys and their parts, in all chaincodes and channels. Unless `isComplete` is true, records may be missing. It needs the right to see contents.',
  query: RelatedQuery,
  answer: { name: 'RelatedRecords', schema: RelatedRecords, description: 'Groups of records', example: EXAMPLE },
  problems: ['chaincode_not_found'],
  exampleQuery: 'chaincode=basic&key=asset1',
  async handle({ query }, context: RequestContext & ContentsContext) {
    context.contents.require();
    return { body: await relatedRecords(context, query) };
  },
});
