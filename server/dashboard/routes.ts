import { z } from 'zod';
import { defineTexts } from '#trace/texts/templates.ts';
import { given } from '../http/given.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { invalidInput } from '../http/problems.ts';
import { Iso } from '../http/schemas.ts';
import { unknownNames } from '../names/knownNames.ts';
import { TimeZone } from '../traces/exportRoutes.ts';
import { PERIOD_EXAMPLE, RELIANCE_EXAMPLE, TILES_EXAMPLE, WHO_DID_WHAT_EXAMPLE } from './examples.ts';
import { readReliance } from './readReliance.ts';
import { readTiles, type TilesContext } from './readTiles.ts';
import { readWhoDidWhat } from './readWhoDidWhat.ts';
import { type DashboardPeriod, Reliance, Tiles, WhoDidWhat } from './schemas.ts';

const LATEST = Date.UTC(2200, 0);

const TEXTS = defineTexts('dashboardRoutes', {
  time: ['must be a time from 1970 to 2199', '必须是 1970 至 2199 年之间的时间'],
  order: ['must be before the end of the period', '必须早于期间的结束时间'],
});

const Time = Iso.refine((time) => !(Date.parse(time) < 0 || Date.parse(time) > LATEST), issueMessage(TEXTS.time()));
const PeriodQuery = z
  .strictObject({
    from: Time,
    to: Time.describe('The end of the period, exclusive'),
    channel: z.string().min(1).max(249).describe('Only this channel').optional(),
  })
  .refine(({ from, to }) => !(Date.parse(from) >= Date.parse(to)), {
    path: ['from'],
    error: issueMessage(TEXTS.order()),
  });

/** @throws ApiProblem `invalid_request` for an unknown channel, because its answer would look like that of a quiet one */
async function periodOf({ store }: RequestContext, query: z.output<typeof PeriodQuery>): Promise<DashboardPeriod> {
  const { from, to, channel } = query;
  const unknown = await unknownNames(store, { channel });
  if (unknown.length > 0) {
    throw invalidInput(unknown, 'query');
  }
  return { from: new Date(from).toISOString(), to: new Date(to).toISOString(), ...given({ channel }) };
}

const COMMON = { tag: 'traces', exampleQuery: `from=${PERIOD_EXAMPLE.from}&to=${PERIOD_EXAMPLE.to}` } as const;

export const getReliance = jsonOperation({
  ...COMMON,
  id: 'getReliance',
  shows: 'records',
  path: '/api/v1/dashboard/reliance',
  long: { reads: 'store', module: import.meta.url },
  summary: 'Whether the record of a period can be relied on',
  description:
    'Answers whether the ledger is whole and unaltered (`coverage`), each transaction was signed and approved as the rules demand (`policies`), the copies agree (`ledgers`), and the signers are known (`creators`). It rests on the checks that FTL made when the blocks arrived.',
  query: PeriodQuery,
  answer: { name: 'Reliance', schema: Reliance, description: 'A verdict and four answers', example: RELIANCE_EXAMPLE },
  async handle({ query }, context) {
    return { body: await readReliance(context, await periodOf(context, query)) };
  },
});

export const getWhoDidWhat = jsonOperation({
  ...COMMON,
  id: 'getWhoDidWhat',
  shows: 'records',
  path: '/api/v1/dashboard/who-did-what',
  long: { reads: 'store', module: import.meta.url },
  summary: 'What each organisation signed and endorsed in a period',
  query: PeriodQuery,
  answer: {
    name: 'WhoDidWhat',
    schema: WhoDidWhat,
    description: 'The organisations, and who endorsed whose transactions',
    example: WHO_DID_WHAT_EXAMPLE,
  },
  async handle({ query }, context) {
    return { body: await readWhoDidWhat(context, await periodOf(context, query)) };
  },
});

export const listTiles = jsonOperation({
  ...COMMON,
  id: 'listTiles',
  shows: 'onlyContents',
  path: '/api/v1/dashboard/tiles',
  summary: 'The account’s saved questions, answered for a period and for the one before',
  description: 'It needs the right to see contents.',
  query: PeriodQuery.safeExtend({
    timeZone: TimeZone.describe('IANA time zone in which a month is compared with the month before. Defaults to UTC'),
    id: z.string().max(64).describe('Only this saved question').optional(),
  }),
  answer: { name: 'Tiles', schema: Tiles, description: 'One figure for each question', example: TILES_EXAMPLE },
  async handle({ query, principal }, context: TilesContext) {
    const { timeZone, id } = query;
    return { body: await readTiles(context, principal, { timeZone, id, ...(await periodOf(context, query)) }) };
  },
});
