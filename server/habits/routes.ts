import { z } from 'zod';
import { Habits } from '#ledger/habits/answers.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { Iso } from '../http/schemas.ts';
import { readHabits } from './readHabits.ts';

const HabitsQuery = z
  .strictObject({
    from: Iso.describe('The start of the period. By default, that of the ledger').optional(),
    to: Iso.describe('The end of the period, which is exclusive').optional(),
    channel: z.string().min(1).max(256).describe('By default, all channels').optional(),
  })
  .refine(({ from, to }) => from === undefined || to === undefined || Date.parse(from) < Date.parse(to), {
    path: ['to'],
    error: 'The period must end after its start',
  });

const EXAMPLE: Habits = {
  hasContents: true,
  transactions: 42,
  items: [],
  transitions: [
    {
      channel: 'mychannel',
      records: { chaincode: 'orders', kind: 'order', parts: 0 },
      field: 'status',
      from: 'placed',
      to: 'approved',
      count: 20,
      ledger: 38,
      previous: 18,
      latest: [],
    },
  ],
  omissions: [],
};

export const listHabits = jsonOperation({
  id: 'listHabits',
  shows: 'onlyContents',
  path: '/api/v1/habits',
  tag: 'traces',
  long: { reads: 'ledger', module: import.meta.url },
  summary: 'The broken habits of a period',
  description:
    'Counts what nearly always holds in the ledger, such as the organisation that calls a function, and lists the exceptions. An entry is a count, not a judgement, and an empty list is not a clearance. Cases may be missing if the answer has `omissions`. It needs the right to see contents.',
  query: HabitsQuery,
  answer: {
    name: 'Habits',
    schema: Habits,
    description: 'The entries, and the transitions of statuses',
    example: EXAMPLE,
  },
  problems: ['forbidden'],
  exampleQuery: 'channel=mychannel',
  async handle({ query }, context: RequestContext & ContentsContext) {
    return { body: await readHabits(context, query) };
  },
});
