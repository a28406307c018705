import { CHANGE_TEXTS } from '#trace/changes/texts.ts';
import { jsonOperation } from '../http/operation.ts';
import { readWorthALook, sentenceOf, type WorthALookContext } from './readWorthALook.ts';
import { ruleWarning, SELECTIONS } from './ruleDrafts.ts';
import { WorthALook, WorthALookQuery } from './schemas.ts';
import { TEXTS } from './texts.ts';

const AT = '2026-11-21T00:22:05.000000Z';
const NONE = { items: [], total: 0 };
const EXAMPLE: WorthALook = {
  items: [
    {
      at: AT,
      reports: [
        {
          source: 'changes',
          subject: { type: 'entry', id: 'changes-r-5c1f07d2be8ab01d-c3c1a1f9a5b8d5c0-4e1f' },
          ...sentenceOf(CHANGE_TEXTS.weakenedToOne({ policy: CHANGE_TEXTS.ofChaincode({ name: 'basic' }), before: 2 })),
          notes: [],
          at: AT,
          channel: 'mychannel',
          chaincode: 'basic',
          transactions: [{ channel: 'mychannel', txId: '5c1f07d2'.repeat(8) }],
          transactionCount: 1,
          path: '/changes?at=2026-11-21T00%3A22%3A05.000Z',
          rule: { search: 'channel:mychannel chaincode:_lifecycle function:CommitChaincodeDefinition' },
          ruleWarning: sentenceOf(ruleWarning(SELECTIONS.definitions())),
          expectedUntil: null,
          followUp: null,
        },
      ],
    },
  ],
  total: 1,
  routine: NONE,
  expected: NONE,
  sources: [{ source: 'changes', count: 1 }],
  gaps: [],
  ranking: sentenceOf(TEXTS.ranking()),
  caveat: sentenceOf(TEXTS.caveat()),
};

export const listWorthALook = jsonOperation({
  id: 'listWorthALook',
  shows: 'recordsAndContents',
  path: '/api/v1/worth-a-look',
  tag: 'decisions',
  summary: 'One ranked list of what is worth a look in a period',
  description:
    'An entry is a fact or a count, and an empty list is not a clearance. Reports of the same transactions share an entry. To mark an entry as expected, acknowledge the `subject` of each of its reports, with its `at` as `until`. Without the right to see contents, `gaps` says what is left out. Repeat the request while a gap has the kind `reading`.',
  query: WorthALookQuery,
  answer: { name: 'WorthALook', schema: WorthALook, description: 'The entries', example: EXAMPLE },
  problems: ['audit_trail_unavailable', 'busy'],
  async handle({ query, principal }, context: WorthALookContext) {
    return { body: await readWorthALook({ ...context, principal }, query) };
  },
});
