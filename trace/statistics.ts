import type { FindingCode } from './findings/codes.ts';
import type { View } from './search/view.ts';
import type { TxState } from './states.ts';
import type { Finding } from './trace.ts';

export interface StatisticsQuery {
  readonly from?: string;
  readonly to?: string;
  readonly channel?: string;
  /** Width of a bucket of `throughput` in microseconds; defaults to a width that gives about 60 buckets. */
  readonly bucketUs?: number;
  /** Adds `breakdown` with these parts. */
  readonly by?: readonly Breakdown[];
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

export interface Percentiles {
  readonly count: number;
  readonly p50: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
  /** Absent if the percentiles are exact. At 0.01, `p95` lies between the true p94 and p96, with 95 % confidence. */
  readonly rankError?: number;
}

/** Number of traces by state. States without traces are absent. */
export type StateCounts = Readonly<Partial<Record<TxState, number>>>;

export interface Statistics {
  readonly from: string | null;
  readonly to: string | null;
  readonly bucketUs: number;
  /** Traces started per bucket by outcome (`NONE`: not committed). */
  readonly throughput: readonly {
    readonly at: string;
    readonly outcomes: Readonly<Record<string, number>>;
    readonly states: StateCounts;
  }[];
  readonly outcomes: Readonly<Record<string, number>>;
  readonly states: StateCounts;
  /** Microseconds, of the transactions in `TIMED_STATES`. */
  readonly latency: Readonly<Record<'endorse' | 'order' | 'deliver' | 'commit' | 'total', Percentiles>>;
  readonly findings: readonly { readonly code: FindingCode; readonly severity: string; readonly count: number }[];
  /** Calls between nodes. */
  readonly edges: readonly {
    readonly point: string;
    readonly from: string;
    readonly to: string;
    readonly count: number;
    readonly errors: number;
    readonly medianUs: number | null;
    /** The rank error of the median, as in `Percentiles`. */
    readonly rankError?: number;
  }[];
  /** Transactions that retention has deleted. Each counts at the start of its hour, and has no durations or calls. Absent if there are none. */
  readonly expired?: { readonly transactions: number; readonly from: string; readonly to: string };
  /** Contains the parts that the query names, and is absent if it names none. Most transactions first. */
  readonly breakdown?: {
    readonly function?: readonly FunctionFigures[];
    readonly organization?: readonly OrganizationFigures[];
    readonly node?: readonly NodeFigures[];
    readonly finding?: readonly FindingFigures[];
  };
}

/** Transactions that have something in common. */
export interface GroupFigures {
  readonly count: number;
  /** The valid and failed transactions. Unknown outcomes are left out, because they may be queries that were never submitted. */
  readonly submitted: number;
  /** Invalid, rejected or lost. */
  readonly failed: number;
  readonly states: StateCounts;
  readonly latency: Statistics['latency'];
}

export interface FunctionFigures extends GroupFigures {
  /** Null if unknown. */
  readonly chaincode: string | null;
  readonly function: string | null;
  /** Contains transactions whose function the user may not see. */
  readonly hidden?: readonly 'function'[];
}

export interface OrganizationFigures extends GroupFigures {
  /** The creator's MSP ID; null if unknown. */
  readonly msp: string | null;
}

/** Calls to a node from known callers, as in `edges`. */
export interface NodeFigures {
  readonly node: string;
  /** The proposals that the peer was asked to endorse. `errors` counts the failed proposals. */
  readonly endorse: Percentiles & { readonly errors: number };
  /** Transactions in blocks that the peer committed. */
  readonly commit: Percentiles;
}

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
export interface FindingFigures {
  readonly code: FindingCode;
  readonly severity: Finding['severity'];
  readonly count: number;
  /** Transactions by start time, in the buckets of `throughput`. Buckets without any are absent. */
  readonly times: readonly { readonly at: string; readonly count: number }[];
  /** MSP IDs of the creators; null if unknown. Most transactions first. */
  readonly organizations: readonly { readonly msp: string | null; readonly count: number }[];
  /** The nodes whose behaviour the findings report (`Finding.identities`). Most transactions first. */
  readonly identities: readonly { readonly id: string; readonly count: number }[];
}
