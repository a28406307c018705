import { z } from 'zod';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { TX_STATES } from '#trace/states.ts';
import { BREAKDOWNS } from '#trace/statistics.ts';
import { SEVERITIES } from '#trace/trace.ts';
import { Micros, Iso } from '../http/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';

const Percentiles = z.object({
  count: z.int(),
  p50: z.number().nullable(),
  p95: z.number().nullable(),
  p99: z.number().nullable(),
});
const SampledPercentiles = Percentiles.extend({
  rankError: z
    .number()
    .describe('Absent if exact. At 0.01, `p95` lies between the true p94 and p96, with 95 % confidence')
    .optional(),
});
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
const StateCounts = z.partialRecord(z.enum(TX_STATES), z.int());
const Latency = z.object({
  endorse: SampledPercentiles,
  order: SampledPercentiles,
  deliver: SampledPercentiles,
  commit: SampledPercentiles,
  total: SampledPercentiles,
});
/** `failed`: invalid, rejected or lost transactions. */
const GroupFigures = z.object({
  count: z.int(),
  submitted: z.int().describe('Valid or failed, so without queries and unknown outcomes'),
  failed: z.int(),
  states: StateCounts,
  latency: Latency,
});
const FunctionFigures = GroupFigures.extend({
  chaincode: z.string().nullable(),
  function: z.string().nullable(),
  hidden: z
    .array(z.literal('function'))
    .describe('Present if these are transactions whose function the user may not see')
    .optional(),
});
const OrganizationFigures = GroupFigures.extend({ msp: z.string().nullable() });
const NodeFigures = z.object({
  node: z.string(),
  endorse: SampledPercentiles.extend({ errors: z.int() }),
  commit: SampledPercentiles,
});
export const FindingFigures = z.object({
  code: z.enum(FINDING_CODES),
  severity: z.enum(SEVERITIES),
  count: z.int(),
  times: z.array(z.object({ at: z.string(), count: z.int() })),
  organizations: z.array(z.object({ msp: z.string().nullable(), count: z.int() })),
  identities: z.array(z.object({ id: z.string(), count: z.int() })),
});
const StageFigures = Percentiles.extend({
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
export const Statistics = z.object({
  from: z.string().nullable(),
  to: z.string().nullable(),
  bucketUs: z.number(),
  throughput: z.array(z.object({ at: z.string(), outcomes: z.record(z.string(), z.int()), states: StateCounts })),
  outcomes: z.record(z.string(), z.int()),
  states: StateCounts,
  latency: Latency,
  findings: z.array(z.object({ code: z.enum(FINDING_CODES), severity: z.enum(SEVERITIES), count: z.int() })),
  edges: z.array(
    z.object({
      point: z.string(),
      from: z.string(),
      to: z.string(),
      count: z.int(),
      errors: z.int(),
      medianUs: z.number().nullable(),
      rankError: z
        .number()
        .describe('Absent if exact. At 0.01, the median lies between the true p49 and p51, with 95 % confidence')
        .optional(),
    }),
  ),
  expired: z
    .object({ transactions: z.int(), from: z.string(), to: z.string() })
    .describe(
      'Deleted transactions that `sumsRetention` still counts, each at the start of its hour. Durations, `edges`, nodes and stages do not include them',
    )
    .optional(),
  /** Only with `by`. Most transactions first. */
  breakdown: z
    .object({
      function: z.array(FunctionFigures).optional(),
      organization: z.array(OrganizationFigures).optional(),
      node: z.array(NodeFigures).optional(),
      finding: z.array(FindingFigures).optional(),
      stage: LatencyTable.optional(),
    })
    .optional(),
  ...NAME_NOTICES,
});
