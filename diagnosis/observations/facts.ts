import type { Increase } from '#trace/checkpoints/counterScrapes.ts';
import type { Cause } from '../causes/findCause.ts';
import type { signOf } from '../harm/changeEffects.ts';
import type { Harm } from '../harm/harm.ts';
import type { LinkPattern } from '../reach/linkPatterns.ts';
import type { Link } from '../reach/matrix.ts';
import type { Change } from '../signals/changes.ts';
import type { ClockOffset } from '../signals/clockOffsets.ts';
import type { Removal } from '../signals/consenters.ts';
import type { ContainerSignal, Exit } from '../signals/containers.ts';
import type { Disagreement } from '../signals/disagreements.ts';
import type { LoggedLine } from '../signals/loggedLines.ts';
import type { ProbeFailure } from '../signals/probeFailures.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Repetition } from '../signals/repetitions.ts';
import type { Moment, Period } from '../signals/time.ts';
import type { Errors } from './ofErrors/reportedCauses.ts';
import type { Claim } from './ofMisbehaviour/claims.ts';
import type { OutageFact } from './ofNodes/outageCase.ts';
import type { Report } from '../signals/reports.ts';

/** The types of observations, each with the values that records show. A fact holds no sentence and no guess. */
export interface Facts {
  /** A node did not work. */
  outage: OutageFact;
  /** A node started again and again. `outages` are those around the starts. */
  restarts: Repetition<Moment> & { readonly outages: readonly OutageFact[]; readonly wasSignalled: boolean };
  /** All nodes whose logs are followed have logged their stop. */
  stops: None;
  /** Nodes did not reach each other. */
  links: { readonly links: readonly Link[]; readonly pattern: LinkPattern };
  /** A node failed a question of `--probe`. */
  probe: { readonly failure: ProbedFault; readonly asked: readonly string[] };
  /** Docker or Kubernetes reported these events of one container. */
  container: ContainerFact;
  /** The containers of all nodes were stopped together. */
  teardown: None;

  /** Nodes logged an error, or calls failed with it. */
  errors: { readonly errors: Errors };
  /** A node began to repeat a warning or an error. `hasBecomeUsual`: it ended only by no longer being new. */
  warnings: { readonly lines: readonly LoggedLine[]; readonly hasBecomeUsual: boolean };
  /** A node's counter of refusals began to rise. */
  counter: { readonly selector: string; readonly increases: readonly Increase[]; readonly hasBecomeUsual: boolean };
  /** More calls failed or were slow than normal. */
  harm: {
    readonly harm: Harm;
    /** What nearly all their errors or validation codes state. */
    readonly reason: Cause | null;
    /** The endorsers of the invalid transactions do not satisfy the policy. */
    readonly lackEndorsements: boolean;
    /** By which factor the load rose when the delays began. */
    readonly surge: number | null;
  };
  /** Calls failed or were slow, and no record names their transactions. `isCounted`: only metrics show the example. */
  untraced: {
    readonly gateways: readonly string[];
    readonly example: Report;
    readonly count: number;
    readonly isCounted: boolean;
  };
  /** Something changed from one value to another, and the harmed calls show that change. */
  change: { readonly blames: readonly Blame[]; readonly report: Report | undefined; readonly isMinor: boolean };
  /** Transactions conflicted on one key. */
  conflicts: { readonly namespace: string; readonly key: string | null; readonly ms: number };
  /** Endorsers returned different results. `votes` has the peers that the others outvoted, for each call. */
  results: {
    readonly errors: readonly Disagreement[];
    readonly votes: readonly (readonly string[])[];
    /** The function of all these calls, if the records name it. Other organisations must not see it. */
    readonly function: string | null;
    readonly pattern: 'scattered' | 'one_side' | 'few_of_one_side' | 'undecided';
  };
  /** Peers have different commit hashes. */
  divergence: None;

  /** A channel had no leader. */
  leaderless: LeaderlessFact;
  /** A channel made no block while these consenters were away, or while these links between them were cut. */
  quorum: {
    readonly away: readonly OutageFact[];
    readonly unstarted: readonly string[];
    readonly cuts: readonly Link[];
    /** The only reporters, if they share their connection to the orderers. */
    readonly oneSide: readonly string[];
  };
  /** Raft elected leaders again and again. */
  elections: Repetition<Moment>;
  /** Orderers responded that they do not order a channel. */
  unserved: { readonly at: number; readonly isFollower: boolean; readonly isQuorumLost: boolean };
  /** An update removed a consenter. `rejected` are the transactions that were still sent to it. */
  removal: Removal & { readonly wasLeader: boolean; readonly rejected: readonly ReadTransaction[] };
  /** Orderers kept refusing to deliver blocks to a node. */
  denial: { readonly report: Report };
  /** Peers reported that the blocks of one orderer did not arrive. */
  withheld: None;
  /** Orderers reported misbehaviour. `claim` is the report that describes it. */
  claims: { readonly claim: Claim; readonly proofs: number; readonly isEnough: boolean };

  /** The timestamps of a node differ from those of the other nodes. */
  clock: ClockOffset;
  /** The log of a node has a gap. `workedAt` is when a block or another log showed the node at work. */
  gap: { readonly workedAt: number | null };
  /** Nodes did not respond to FTL. `working` are those whose records show that they ran meanwhile. */
  route: { readonly working: readonly string[] };
  /** The platform stopped delivering logs. */
  unobserved: None;
  /** An organisation disappeared from the blocks. `share` is its usual part in them. */
  absence: { readonly organization: string; readonly share: number };
  /** The logs of peers ended when their organisation disappeared from the blocks. */
  silence: None;
  /** The clients of a gateway stopped calling it after its restart. */
  idle: None;
}

export type FactType = keyof Facts;

/** The observation's time and place say all. */
type None = null;

export interface ContainerFact {
  /** Sorted by time. Several signals are repetitions of one exit. */
  readonly signals: readonly (ContainerSignal | Exit)[];
  /** When the container was affected. */
  readonly periods: readonly Period[];
  /** A `failure` rules out maintenance. A `reason`, such as a lack of memory, also leads the incident. */
  readonly proves: 'nothing' | 'failure' | 'reason';
}

export interface LeaderlessFact {
  /** The reports that the channel had no leader, sorted by time. */
  readonly signs: readonly Report[];
  readonly reporters: readonly string[];
  /** The orderer that alone lacked a leader, while the next block followed within seconds. */
  readonly loner: string | null;
  readonly hasNeverHadOne: boolean;
  /** A quorum had a leader, and only the reporting orderers did not know it. */
  readonly isLed: boolean;
  /** BFT followers complained that their requests were not ordered. `wasReplaced`: a new leader helped, and nothing else failed. */
  readonly complaint: {
    readonly at: number;
    readonly by: readonly string[];
    readonly leader: string;
    readonly wasReplaced: boolean;
    /** The complaints are from Go's logs. */
    readonly isLogged: boolean;
  } | null;
  /** Orderers left submissions unanswered until this time, although they had a leader again. */
  readonly failingUntil: number | null;
}

/** How the calls show that a change harmed them. */
export interface Blame {
  readonly change: Change;
  readonly sign: NonNullable<ReturnType<typeof signOf>> | 'batching' | 'undone';
  readonly calls: readonly ReadTransaction[];
  readonly to: number | null;
}

/** The silence of a node and its missing blocks are signals of outages instead. */
export type ProbedFault = ProbeFailure & {
  readonly topic: Exclude<ProbeFailure['topic'], 'silence' | 'height' | 'peers'>;
};
