import type { SignedCommit } from '#trace/record/misbehaviour.ts';
import type { Text } from '#trace/texts/text.ts';
import type { STAGE_NAMES } from '#trace/trace.ts';
import type { CauseProof } from './proofKinds.ts';
import type { Area, IncidentKind } from './kinds.ts';
import type { Relation } from './relations.ts';
import type { Standstill } from './standstill.ts';
import type { IncidentSubject } from './subject.ts';
import type { Responsibility } from './responsibility.ts';

/** What an incident did to a transaction. */
export const EFFECTS = ['lost', 'rejected', 'invalid', 'delayed'] as const;
export type Effect = (typeof EFFECTS)[number];

/** The number of transactions that an incident has harmed in any way. */
export const harmedCount = ({ transactions }: Incident): number =>
  EFFECTS.reduce((sum, effect) => sum + transactions[effect], 0);

/** An incident's lanes and block times begin this long before it, and end this long after it. */
export const LANE_MARGIN_MS = 15_000;

/** Something that a node reported, or that a block shows. */
export interface Citation {
  readonly at: string;
  /** Identity ID of the node that reported it, or that a probe asked. Null for blocks. */
  readonly node: string | null;
  readonly text: Text;
  /** IDs of records. */
  readonly records: readonly string[];
  /**
   * For a node's report: decides who may see its text. `starter` is set only for the error of a transaction, and is the organisation that
   * started it, or null if unknown.
   */
  readonly about?: { readonly channel: string | null; readonly starter?: string | null | undefined };
}

/**
 * The question that a clue answers: what changed, which log message is new, which metric deviates, who cannot reach whom, or which setting
 * of a node fits.
 */
export const CLUE_TYPES = ['change', 'message', 'metric', 'link', 'setting'] as const;

/** An observation that matches the time and place of an incident. It is a fact, but need not be the cause. */
export interface Clue extends Citation {
  readonly type: (typeof CLUE_TYPES)[number];
  /** A metric's values or a message's counts around the incident, as pairs of milliseconds since 1970 and value. */
  readonly series?: readonly { readonly node: string; readonly points: readonly (readonly [number, number])[] }[];
  /** The block that made a change. */
  readonly block?: number;
  /** The links that failed. */
  readonly links?: readonly { readonly from: string; readonly to: string }[];
}

/** The calls of an incident that failed with the same innermost error, in the same stage and at the same node. */
export interface ErrorGroup extends Pick<Citation, 'at' | 'node' | 'records'> {
  readonly stage: 'endorse' | 'order';
  /** As the first call had it. The others may differ in IDs and numbers. */
  readonly error: string;
  /** No chaincode wrote any of the error. Releases before 0.6.0 did not store this. */
  readonly isOfNode?: true;
  /** A lower bound, because FTL reads only a sample of the records in a flood of failures. */
  readonly count: number;
}

/** A further observation of an incident, and why it belongs to it. */
export interface RelatedObservation extends Citation {
  /** Its type in `observations/facts.ts`. */
  readonly type: string;
  readonly relation: Relation;
  /** Equal for observations of the same kind, place and error. Absent if a release before 0.5.0 stored it. */
  readonly key?: string;
}

/** A possible cause of an incident that has no proof. */
export interface ListedCandidate {
  readonly text: Text;
  /** The evidence against it, or the other causes that would look the same. */
  readonly against: Text | null;
  /** The command or the look that would decide. Null if the incident's remedy names it. */
  readonly test: Text | null;
  /** What to do if it is the cause. */
  readonly remedy: Text | null;
  /** No evidence speaks for it. It is listed only because it can cause the same error, and its position means nothing. */
  readonly isUnranked?: true;
}

export const LANE_STATES = ['leader', 'follower', 'no_leader', 'running', 'silent', 'down'] as const;

/** What a node did around the time of an incident. Its state between two periods is unknown. */
export interface Lane {
  readonly node: string;
  readonly periods: readonly {
    readonly state: (typeof LANE_STATES)[number];
    readonly from: string;
    readonly to: string;
  }[];
}

/** Two commit signatures of one consenter for different blocks with the same view, number and predecessor. FTL has verified both. */
export interface EquivocationProof {
  readonly consenter: number;
  readonly view: number;
  readonly number: number;
  readonly previousHash: string;
  /** The configuration block that gives the consenter this certificate. */
  readonly configBlock: number;
  /** PEM. */
  readonly certificate: string;
  readonly commits: readonly (SignedCommit & { readonly blockHash: string; readonly dataHash: string })[];
}

/** `proved`: by the suspect's signatures. `corroborated`: more consenters report it than may be faulty. `reported`: neither. */
export const ACCUSATION_BASES = ['proved', 'corroborated', 'reported'] as const;

/** Who reports that an orderer misbehaved, and how well that is established. */
export interface Accusation {
  readonly basis: (typeof ACCUSATION_BASES)[number];
  /** Null if the reports do not name the suspect. */
  readonly suspect: string | null;
  readonly reporters: readonly string[];
  /** BFT's f. Null without the channel's configuration, and for the reports of peers. */
  readonly toleratedFaults: number | null;
  readonly proof: EquivocationProof | null;
}

/** How certain the cause is. `established` needs a proof. With `unknown`, only the harm and its place are known. */
export const CERTAINTIES = ['established', 'suspected', 'unknown'] as const;

/** `own`: an organisation whose nodes' records are collected. `other`: any other one. */
export const PARTIES = ['own', 'ordering', 'other'] as const;

/** Where a fault is. A field is null or empty if the evidence does not determine it. */
export interface Place {
  readonly stage: (typeof STAGE_NAMES)[number] | null;
  readonly party: (typeof PARTIES)[number] | null;
  /** MSP ID. */
  readonly organization: string | null;
  readonly nodes: readonly string[];
  readonly chaincode: string | null;
}

/** One cause and its effects. Times are in ISO 8601 and UTC. */
export interface Incident {
  /** Once the incident is stored, its ID stays the same whatever later evidence changes. */
  readonly id: string;
  /** Later evidence does not support the incident. It is no longer listed, and can be found only by its ID. */
  readonly isWithdrawn?: true;
  readonly kind: IncidentKind;
  /** Absent if the kind, the channel and the nodes say what the incident is about. */
  readonly subject?: IncidentSubject;
  readonly area: Area;
  /** `critical`: a channel cannot work, or its ledgers differ. `error`: a node or transactions fail. */
  readonly severity: 'warning' | 'error' | 'critical';
  /** Something is new, and no call is known to be harmed. It is a warning that notifies nobody, and does not change the verdict. */
  readonly isNotice?: true;
  /** Null if the incident concerns a node with several channels, or with no known channel. */
  readonly channel: string | null;
  /** Identity IDs of the nodes at fault or, without a proof, under suspicion. Empty if no node is, or if it is unknown which. */
  readonly nodes: readonly string[];
  readonly certainty: (typeof CERTAINTIES)[number];
  /** Set if the cause is established, unless an earlier release stored the incident. */
  readonly proof?: CauseProof;
  /** A suspicion does not change the place. */
  readonly place: Place;
  /** Whose problem it is. Incidents that an earlier release stored do not say. */
  readonly responsibility?: Responsibility;
  /** Set for incidents of misbehaviour. The suspect is in `nodes` only if the misbehaviour is proved. */
  readonly accusation?: Accusation;
  /** Time of the first evidence. */
  readonly from: string;
  /** The time of the evidence that the fault is over. Null while the incident is open. */
  readonly to: string | null;
  /** How often the fault recurred before it was over, such as crashes after a restart. */
  readonly relapses: number;
  /**
   * Set if the nodes were told to stop, and have not been away for longer than a restart takes. `rolloutAt` is the beginning of the upgrade
   * or the rolling edit that they started with.
   */
  readonly restart?: { readonly rolloutAt: string | null };
  /** The channels that the fault stopped. A channel is null if it is hidden or unknown. Absent if there are none. */
  readonly standstills?: readonly Standstill<string | null>[];
  /** A headline without a full stop. */
  readonly title: Text;
  /** Set if the title ends with the most likely cause. */
  readonly hasGuessInTitle?: true;
  readonly cause: Text;
  /** The blocks of the changes on the incident's channel that the cause names. Absent if there are none. */
  readonly blamedBlocks?: readonly number[];
  readonly remedy: Text;
  readonly transactions: Readonly<Record<Effect, number>>;
  /** Set for an open error if calls are missing, still waiting or refused without an ID, so that `transactions` cannot count them. */
  readonly hasUncountedHarm?: true;
  /** FTL cannot see all calls that the fault may have harmed, so `transactions` is a lower bound, also after the incident has ended. */
  readonly isCountPartial?: true;
  /** The largest group comes first. Absent if no failed call has an error. */
  readonly errors?: readonly ErrorGroup[];
  /** The observations other than the one that the title states, sorted by time. Absent if there are none. */
  readonly observations?: readonly RelatedObservation[];
  /** The most likely comes first, and the unranked ones last. Absent if the cause is established, or if FTL knows no possible cause. */
  readonly candidates?: readonly ListedCandidate[];
  /** Sorted by time. */
  readonly evidence: readonly Citation[];
  /** The most telling clue comes first. Incidents that an earlier release stored have no clues. */
  readonly clues?: readonly Clue[];
  readonly lanes: readonly Lane[];
  /** Times of the channel's blocks around the incident, for the time axis of the lanes. */
  readonly blockTimes: readonly string[];
}

export interface AffectedTransaction {
  readonly channel: string;
  readonly txId: string;
  readonly effect: Effect;
}

/**
 * `late`: the faulty peer committed the transaction late or still lacks it, and its client did not wait for that peer. `unknown`: the
 * transaction's outcome is unknown.
 */
export const RELATIONS = ['late', 'unknown'] as const;

export interface RelatedTransaction extends Omit<AffectedTransaction, 'effect'> {
  readonly effect: (typeof RELATIONS)[number];
}

/** An incident as it was when it was merged or withdrawn. */
export interface RetiredIncident {
  readonly incident: Incident;
  readonly affected: readonly AffectedTransaction[];
  /** The incident into which it was merged. Null if it was withdrawn. */
  readonly successor: string | null;
}

/** The incidents of a network. */
export interface IncidentReport {
  /** The time that the report is about: now if a collector is running, otherwise the end of the records. Null without records. */
  readonly at: string | null;
  /** Whether a collector is running, so that `at` is now. */
  readonly isLive: boolean;
  /** Open incidents come first, ordered by severity. Ended incidents follow, the latest first. */
  readonly incidents: readonly Incident[];
  /** By incident ID, oldest first. A transaction belongs to at most one incident. */
  readonly affected: ReadonlyMap<string, readonly AffectedTransaction[]>;
  /** By incident ID: transactions that are related to the incident, but are not counted in its impact. */
  readonly related?: ReadonlyMap<string, readonly RelatedTransaction[]>;
  /** The error that each failed check or step threw, by its name. If there are any, incidents or their causes may be missing. */
  readonly failedChecks?: ReadonlyMap<string, unknown>;
  /** Merged and withdrawn incidents by ID. `incidentById` follows them to their successors. */
  readonly retired?: ReadonlyMap<string, RetiredIncident>;
}
