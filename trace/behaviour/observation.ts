import { z } from 'zod';

const Common = z.object({
  identity: z.string(),
  at: z.string().describe('Start of the transaction'),
  transaction: z
    .object({ channel: z.string(), txId: z.string() })
    .describe('The transaction that it is about, or the first one of the hour'),
  history: z
    .object({ from: z.string(), to: z.string(), transactions: z.int() })
    .describe('The earlier transactions of the identity that it is compared with'),
  furtherHours: z
    .int()
    .describe('Other hours within a day in which the same was seen. The numbers are those of the most unusual hour'),
});

/** Something that an identity did, and that differs from its own history. It does not imply wrongdoing. */
export const Observation = z.discriminatedUnion('kind', [
  Common.extend({
    kind: z.literal('first_call'),
    call: z.string().describe('`chaincode.function`'),
    count: z.int().describe('Calls in that hour'),
    earlierCalls: z.int().describe('Earlier transactions whose function is known'),
    earlierFunctions: z.int(),
  }),
  Common.extend({
    kind: z.literal('burst'),
    count: z.int().describe('Transactions in that hour'),
    most: z.int().describe('The most in an earlier hour'),
    mean: z.number().describe('Of the earlier hours with a transaction'),
  }),
  Common.extend({
    kind: z.literal('odd_hour'),
    count: z.int().describe('Transactions in that hour'),
    activeDays: z.int(),
    quietFrom: z.string().describe('It had never acted between the times of day of `quietFrom` and `quietTo`'),
    quietTo: z.string(),
  }),
  Common.extend({
    kind: z.literal('failures'),
    count: z.int().describe('Invalid, rejected and lost transactions in that hour'),
    decided: z.int().describe('These and the valid ones'),
    most: z.int().describe('The most failures in an earlier hour'),
    earlierShare: z.number().describe('Share of earlier failures, from 0 to 1'),
  }),
  Common.extend({
    kind: z.literal('deletions'),
    count: z.int().describe('Keys that valid transactions deleted in that hour'),
    most: z.int().describe('The most in an earlier hour'),
    earlierDeletions: z.int(),
  }),
  Common.extend({
    kind: z.literal('value'),
    call: z.string().describe('`chaincode.function`'),
    field: z.string(),
    value: z.number(),
    min: z.number(),
    max: z.number(),
    earlierValues: z.int(),
  }),
  Common.extend({
    kind: z.literal('return'),
    pauseMs: z.number().describe('Time since its previous transaction'),
    longestPauseMs: z.number().describe('Its longest earlier pause'),
  }),
]);
export type Observation = z.infer<typeof Observation>;
export type ObservationKind = Observation['kind'];

/** The extent of an identity's stored history. */
export const IdentityHistory = z.object({
  identity: z.string(),
  from: z.string(),
  to: z.string(),
  transactions: z.int(),
  comparedFrom: z
    .string()
    .nullable()
    .describe('Its first transaction with enough history before it. Null if there is none, so nothing can be said'),
});
export type IdentityHistory = z.infer<typeof IdentityHistory>;
