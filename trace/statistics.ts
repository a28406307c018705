import { z } from 'zod';
import type { Frozen } from '#base/frozen.ts';
import { FINDING_CODES } from './findings/codes.ts';
import type { View } from './search/view.ts';
import { TX_STATES } from './states.ts';
import { SEVERITIES } from './trace.ts';

export interface StatisticsQuery {
  readonly from?: string;
  readonly to?: string;
  readonly channel?: string;
  /** Width of a bucket of `throughput` in microseconds; defaults to a width that gives about 60 buckets. */
  readonly bucketUs?: number;
  /** Adds `breakdown` with these parts. */
  readonly by?: readonly Breakdown[];
  /** Adds so many `topFunctions` to each organisation of the breakdown. */
  readonly topFunctions?: number;
  /** Leaves the percentiles and medians empty. Only they need a scan, as stored sums hold all counts. */
  readonly withoutDurations?: true;
  /** Counts only visible transactions, in the form that the view shows. Only `edges` name all clients. */
  readonly view?: View;
}

export interface LoggedQuery extends Pick<StatisticsQuery, 'from' | 'to' | 'channel' | 'view'> {
  /** At least a minute. A longer time between two transactions ends a period. */
  readonly maxPauseUs: number;
}

/** The starts of the period's first and last transaction, in microseconds. */
export interface LoggedPeriod {
  readonly first: number;
  readonly last: number;
}

/** `function` of a chaincode, `organization` of the creator, `node` that endorsed or committed, kind of `finding`. */
export const BREAKDOWNS = ['function', 'organization', 'node', 'finding'] as const;

export type Breakdown = (typeof BREAKDOWNS)[number];

/** Each part of a breakdown contains at most this many groups. The groups with the most transactions are kept. */
export const MAX_GROUPS = 200;

export const Percentiles = z.object({
  count: z.int(),
  p50: z.number().nullable(),
  p95: z.number().nullable(),
  p99: z.number().nullable(),
  rankError: z
    .number()
    .describe('Absent if exact. At 0.01, `p95` lies between the true p94 and p96, with 95 % confidence')
    .optional(),
});
export type Percentiles = Frozen<z.infer<typeof Percentiles>>;

/** Number of traces by state. States without traces are absent. */
const StateCounts = z.partialRecord(z.enum(TX_STATES), z.int());
export type StateCounts = Frozen<z.infer<typeof StateCounts>>;

const Latency = z.object({
  endorse: Percentiles,
  order: Percentiles,
  deliver: Percentiles,
  commit: Percentiles,
  total: Percentiles,
});

/** Transactions that have something in common. */
const GroupFigures = z.object({
  count: z.int(),
  submitted: z.int().describe('Valid or failed, so without queries and unknown outcomes'),
  /** Invalid, rejected or lost. */
  failed: z.int(),
  states: StateCounts,
  latency: Latency,
});
export type GroupFigures = Frozen<z.infer<typeof GroupFigures>>;

const FunctionFigures = GroupFigures.extend({
  /** Null if unknown. */
  chaincode: z.string().nullable(),
  function: z.string().nullable(),
  hidden: z
    .array(z.literal('function'))
    .describe('Present if these are transactions whose function the user may not see')
    .optional(),
});
export type FunctionFigures = Frozen<z.infer<typeof FunctionFigures>>;

const OrganizationFigures = GroupFigures.extend({
  /** The creator's MSP ID; null if unknown. */
  msp: z.string().nullable(),
  topFunctions: z
    .array(z.object({ chaincode: z.string(), function: z.string(), count: z.int() }))
    .describe('The functions with the most valid or failed transactions. Only the dashboard asks for them')
    .optional(),
});
export type OrganizationFigures = Frozen<z.infer<typeof OrganizationFigures>>;

/** Calls to a node from known callers, as in `edges`. */
const NodeFigures = z.object({
  node: z.string(),
  /** The proposals that the peer was asked to endorse. `errors` counts the failed proposals. */
  endorse: Percentiles.extend({ errors: z.int() }),
  /** Transactions in blocks that the peer committed. */
  commit: Percentiles,
});
export type NodeFigures = Frozen<z.infer<typeof NodeFigures>>;

/** How often something occurs in transactions. Times are the start times of transactions; null if they are unknown. */
export interface ActivityFigures {
  readonly count: number;
  readonly firstAt: string | null;
  readonly lastAt: string | null;
}

export interface Activity {
  /** Everything that took part in transactions, sorted by ID. */
  readonly participants: readonly (ActivityFigures & { readonly id: string })[];
  /** Sorted by chaincode and function. `function` is null if it is unknown. */
  readonly functions: readonly (ActivityFigures & { readonly chaincode: string; readonly function: string | null })[];
}

/** Transactions with one kind of finding. */
export const FindingFigures = z.object({
  code: z.enum(FINDING_CODES),
  severity: z.enum(SEVERITIES),
  count: z.int(),
  /** Transactions by start time, in the buckets of `throughput`. Buckets without any are absent. */
  times: z.array(z.object({ at: z.string(), count: z.int() })),
  /** MSP IDs of the creators; null if unknown. Most transactions first. */
  organizations: z.array(z.object({ msp: z.string().nullable(), count: z.int() })),
  /** The nodes whose behaviour the findings report (`Finding.identities`). Most transactions first. */
  identities: z.array(z.object({ id: z.string(), count: z.int() })),
});
export type FindingFigures = Frozen<z.infer<typeof FindingFigures>>;

export const BreakdownFigures = z.object({
  function: z.array(FunctionFigures).optional(),
  organization: z.array(OrganizationFigures).optional(),
  node: z.array(NodeFigures).optional(),
  finding: z.array(FindingFigures).optional(),
});

export const Statistics = z.object({
  from: z.string().nullable(),
  to: z.string().nullable(),
  bucketUs: z.number(),
  /** Traces started per bucket by outcome (`NONE`: not committed). */
  throughput: z.array(z.object({ at: z.string(), outcomes: z.record(z.string(), z.int()), states: StateCounts })),
  outcomes: z.record(z.string(), z.int()),
  states: StateCounts,
  /** Microseconds, of the transactions in `TIMED_STATES`. */
  latency: Latency,
  findings: z.array(z.object({ code: z.enum(FINDING_CODES), severity: z.enum(SEVERITIES), count: z.int() })),
  /** Calls between nodes. */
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
      'Transactions that retention has deleted and that are still counted, each at the start of its hour. Durations, `edges`, nodes and stages do not include them',
    )
    .optional(),
  /** Contains the parts that the query names, and is absent if it names none. Most transactions first. */
  breakdown: BreakdownFigures.optional(),
});
export type Statistics = Frozen<z.infer<typeof Statistics>>;
