import { z } from 'zod';
import { BreakdownFigures, BREAKDOWNS, Percentiles, Statistics as StoreStatistics } from '#trace/statistics.ts';
import { Micros, Iso } from '../http/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

export const StatisticsQuery = z.strictObject({
  from: Iso.optional(),
  to: Iso.optional(),
  channel: z.string().max(249).optional(),
  bucketUs: Micros.optional(),
  by: z
    .array(z.enum([...BREAKDOWNS, 'stage']))
    .min(1)
    .describe(
      'Adds `breakdown`: the figures of each chaincode function, organisation (of the creator), node (that endorsed or committed) or kind of finding. `stage` adds the latency table of each function. Repeated or comma-separated',
    )
    .optional(),
  ...STRICT,
});
const StageFigures = Percentiles.omit({ rankError: true }).extend({
  count: z.int().describe('Number of the transactions read whose duration of this stage is known'),
  mean: z.number().nullable(),
});
export const LatencyTable = z.object({
  total: z.int().describe('Number of committed transactions whose start is known'),
  read: z.int().describe('Number of transactions read. If it is below `total`, they are a sample'),
  functions: z.array(
    z.object({
      chaincode: z.string().nullable(),
      function: z.string().nullable().describe('Null if it is unknown or hidden'),
      count: z.int(),
      latency: z.object({
        endorse: StageFigures,
        order: StageFigures,
        deliver: StageFigures,
        commit: StageFigures,
        validation: StageFigures,
        readWriteCheck: StageFigures,
        ledger: StageFigures,
        total: StageFigures,
      }),
    }),
  ),
});
export type LatencyTable = z.infer<typeof LatencyTable>;

export const Statistics = StoreStatistics.extend({
  breakdown: BreakdownFigures.extend({ stage: LatencyTable.optional() }).optional(),
  uncountedBefore: z
    .string()
    .describe(
      'Retention has deleted transactions before this time without their counts. Their number is unknown, not zero',
    )
    .optional(),
  ...NAME_NOTICES,
});
