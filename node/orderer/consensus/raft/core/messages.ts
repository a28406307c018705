/** No node: no leader is known, or no vote is cast. IDs of nodes start at 1. */
export const NO_NODE = 0;

export const NO_DATA: Uint8Array = new Uint8Array(0);

export interface Entry {
  readonly term: number;
  readonly index: number;
  readonly type: 'normal' | 'confChange';
  /** Empty in the `normal` entry with which each leader starts its term. For `confChange`, see `decodeConfChange`. */
  readonly data: Uint8Array;
}

export interface HardState {
  readonly term: number;
  /** The node that got this node's vote in `term`, or `NO_NODE`. */
  readonly vote: number;
  readonly commit: number;
}

/** Replaces the entries up to and including `index`. */
export interface Snapshot {
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  readonly voters: readonly number[];
  readonly data: Uint8Array;
}

export interface ConfChange {
  readonly type: 'add' | 'remove';
  readonly nodeId: number;
}

export type MessageType =
  | 'append'
  | 'appendResponse'
  | 'preVote'
  | 'preVoteResponse'
  | 'vote'
  | 'voteResponse'
  | 'snapshot'
  | 'heartbeat'
  | 'heartbeatResponse'
  | 'transferLeader'
  | 'timeoutNow';

/** `raftpb.Message`. Fields that a type does not use are 0, false, empty or null. */
export interface Message {
  readonly type: MessageType;
  readonly to: number;
  /** The sender. In `transferLeader`, the node that should become the leader. */
  readonly from: number;
  /** The sender's term. In a pre-vote and in its grant, the term that the candidate would start. */
  readonly term: number;
  /** The term of the entry at `index`. In a rejected append, that of the entry at `rejectHint`. */
  readonly logTerm: number;
  /** In an append, the index before `entries`. In its response, the index that matches or is rejected. In a vote, the last index. */
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly snapshot: Snapshot | null;
  readonly reject: boolean;
  /** The highest index at which the follower's log may still match. */
  readonly rejectHint: number;
  /** Marks the votes that a transfer of leadership causes. A heartbeat's context is echoed. */
  readonly context: Uint8Array;
}

export type MessageFields = Pick<Message, 'type' | 'to'> & Partial<Message>;

const NO_ENTRIES: readonly Entry[] = [];

export function messageOf(fields: MessageFields): Message {
  return {
    type: fields.type,
    to: fields.to,
    from: fields.from ?? NO_NODE,
    term: fields.term ?? 0,
    logTerm: fields.logTerm ?? 0,
    index: fields.index ?? 0,
    entries: fields.entries ?? NO_ENTRIES,
    commit: fields.commit ?? 0,
    snapshot: fields.snapshot ?? null,
    reject: fields.reject ?? false,
    rejectHint: fields.rejectHint ?? 0,
    context: fields.context ?? NO_DATA,
  };
}
