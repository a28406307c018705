import { z } from 'zod';
import { CaseFile, MAX_VALUE_LENGTH } from '#ledger/cases/answers.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { Limit } from '../http/schemas.ts';
import { SUMMARY_EXAMPLE } from '../traces/examples.ts';
import { readCase } from './readCase.ts';

const USUAL_STEPS = 200;

export const CaseQuery = z.strictObject({
  value: z
    .string()
    .min(1)
    .max(MAX_VALUE_LENGTH)
    .describe(
      'An ID, a key or any other value, in its exact case. A party is a name, `MSP/name`, an MSP ID or a client ID',
    ),
  limit: Limit.optional(),
  cursor: z.string().max(8192).optional(),
});

const EXAMPLE: CaseFile = {
  value: 'item22',
  total: 1,
  items: [
    {
      channel: 'mychannel',
      txId: SUMMARY_EXAMPLE.txId,
      block: 4,
      txIndex: 0,
      time: SUMMARY_EXAMPLE.startedAt,
      code: 'VALID',
      signer: SUMMARY_EXAMPLE.creator,
      chaincode: 'basic',
      function: 'CreateAsset',
      occurrences: [
        { part: 'argument', name: '1', field: '' },
        { part: 'write', name: 'item22', chaincode: 'basic' },
      ],
    },
  ],
  next: null,
  omissions: [],
};

export const getCase = jsonOperation({
  id: 'getCase',
  shows: 'onlyContents',
  path: '/api/v1/case',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The file of a case or party',
  description:
    'Lists every transaction in a block, valid or not, that contains exactly this value, in all chaincodes and channels: as a key, a part of a composite key, an ID after the prefix of a key, an argument, a field, an element, or the signer. Steps may be missing if the answer has `omissions`. It needs the right to see contents.',
  query: CaseQuery,
  answer: { name: 'CaseFile', schema: CaseFile, description: 'A page of the steps', example: EXAMPLE },
  problems: ['forbidden'],
  exampleQuery: `value=${EXAMPLE.value}`,
  async handle({ query: { limit = USUAL_STEPS, ...query } }, context: RequestContext & ContentsContext) {
    return { body: await readCase(context, { ...query, limit }) };
  },
});
