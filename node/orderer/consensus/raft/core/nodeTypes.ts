import type { Entry, HardState, Message, Snapshot } from './messages.ts';

export interface RaftOptions {
  readonly id: number;
  /** A follower campaigns after between one and two times this many ticks without a leader. */
  readonly electionTick: number;
  readonly heartbeatTick: number;
  /** Limits the entries in one append. A single larger entry is still sent. */
  readonly maxBytesPerMessage: number;
  /** Limits the unanswered appends per follower. */
  readonly maxInflightMessages: number;
  /** Returns a number in [0, 1), like `Math.random`. */
  readonly random: () => number;
  /** Default true, as in Fabric. */
  readonly preVote?: boolean;
  /** Default true, as in Fabric. */
  readonly checkQuorum?: boolean;
  /** Whether a leader that applies its own removal becomes a follower. Default true. */
  readonly stepDownOnRemoval?: boolean;
}

/**
 * The state that a node restores from its disk. All committed entries after the snapshot are handed out again, because the membership
 * follows from them. The caller skips those whose effect it already has.
 */
export interface Restored {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | null;
  /** Consecutive. They may start at or before the snapshot's index, and must not leave a gap after it. */
  readonly entries: readonly Entry[];
}

/**
 * Work for the caller, in this order:
 *
 * 1. Save `snapshot`, `entries` and `hardState`, and sync if `mustSync`.
 * 2. Send `messages`.
 * 3. Apply `snapshot`, then `committed`, with `applyConfChange` for each change of membership.
 * 4. Call `advance`.
 *
 * Committed `normal` entries that an earlier `Ready` saved may be applied first. The node takes ticks, messages and proposals during all
 * steps.
 */
export interface Ready {
  /** Null if it is unchanged. */
  readonly hardState: HardState | null;
  /** They replace all saved entries from the index of the first one. */
  readonly entries: readonly Entry[];
  /** A snapshot from the leader. It replaces the whole saved log, including entries after its index. */
  readonly snapshot: Snapshot | null;
  readonly messages: readonly Message[];
  readonly committed: readonly Entry[];
  /** False if only the commit index changed. True before a change of membership is applied, so that a restart cannot undo it. */
  readonly mustSync: boolean;
}

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** What a leader knows about one voter. */
export interface ProgressStatus {
  readonly state: 'probe' | 'replicate' | 'snapshot';
  /** The highest index that is known to be on the voter's disk. */
  readonly match: number;
  readonly next: number;
  /** Whether it answered since the last check of the quorum. Each check resets this, once per `electionTick` ticks. */
  readonly recentActive: boolean;
  /** Whether flow control holds back further entries. */
  readonly paused: boolean;
}

export interface RaftStatus {
  readonly role: Role;
  readonly term: number;
  /** `NO_NODE` if none is known. */
  readonly leader: number;
  readonly commit: number;
  /** The last committed index that `advance` confirmed. */
  readonly applied: number;
  readonly lastIndex: number;
  /** In ascending order. Empty on a joining node until it applies entries or a snapshot. */
  readonly voters: readonly number[];
  /** The target of a running transfer of leadership, or `NO_NODE`. Proposals are refused meanwhile. */
  readonly transferee: number;
  /** By voter, including the leader itself. Empty on other nodes than the leader. */
  readonly progress: ReadonlyMap<number, ProgressStatus>;
}
