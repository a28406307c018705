import { z } from 'zod';
import { ActivitySums } from '#trace/behaviour/activity.ts';
import { IdentityHistory, Observation } from '#trace/behaviour/observation.ts';
import { TraceSummary } from '#trace/trace.ts';
import { Iso, Limit } from '../http/schemas.ts';
import { Counterparts } from './counterparts.ts';

export const ActivityQuery = z.strictObject({
  identity: z.string().max(512).describe('Full ID of a client: `Org1MSP/User1@org1.example.com`').optional(),
  organization: z.string().max(256).describe('MSP ID of the organisation that started the transactions').optional(),
  from: Iso.optional(),
  to: Iso.optional(),
});

export const Activity = ActivitySums.extend({
  isCut: z.boolean().describe('Older transactions match too, but are not counted'),
  counterparts: Counterparts,
  recent: z.array(TraceSummary),
});

export const UnusualQuery = ActivityQuery.extend({ limit: Limit.describe('Defaults to 100').optional() });

export const UnusualList = z.object({
  isComplete: z
    .boolean()
    .describe(
      'False while FTL reads the history. The list is then empty. Each further request reads more of the history',
    ),
  items: z.array(Observation).describe('The newest first'),
  total: z.int().describe('Observations in the time range'),
  outside: z.int().describe('Observations outside the time range'),
  read: z.object({
    transactions: z.int(),
    from: z.string().nullable(),
    isCut: z.boolean().describe('Older transactions are stored, but are beyond the limit of the history'),
  }),
  needed: z.object({ days: z.int(), transactions: z.int() }).describe('The history that an identity needs'),
  identities: z
    .object({ compared: z.int(), tooNew: z.int() })
    .describe('Numbers of the selected identities with and without enough history'),
  history: IdentityHistory.nullable().describe('Present if `identity` is given and has a history'),
  values: z.enum(['compared', 'no_right', 'not_stored']).describe('Whether the values in contents are compared'),
});
