import type { Decision, Message, Proposal, SavedRecord, Signature, SignedViewData } from './messages.ts';
import type { BftConfig } from '#fabric/ordering/bftConfig.ts';

export type { BftConfig, BftOptions } from '#fabric/ordering/bftConfig.ts';

/** What a node starts from. */
export interface BftStart {
  readonly channel: string;
  readonly id: number;
  readonly config: BftConfig;
  /** The last block of the ledger. */
  readonly last: Decision;
  /** The write-ahead log, oldest first. Superseded records may be included. */
  readonly saved: readonly SavedRecord[];
  readonly now: number;
  readonly poolObserver?: PoolObserver;
}

/** Callbacks for metrics. They run for each request, so they are not events, which would allocate an object each. */
export interface PoolObserver {
  added(): void;
  removed(waitedMs: number): void;
  /** A request has reached the complain timeout. */
  overdue(): void;
}

/** A verified envelope. The caller may add fields, and gets the same object back. */
export interface Request {
  /** Equal for the copies that a client sends to several consenters. */
  readonly id: string;
  readonly bytes: Uint8Array;
  /** Whether it needs a block of its own, as a configuration does. */
  readonly isolated: boolean;
  /** The configuration under which it was verified. If that is not the current one, a `revalidate` task follows. */
  readonly verificationSequence: number;
}

/**
 * `exists`: it is in the pool. `processed`: it was in a recent block. After `full`, the caller may try again when a
 * block is written.
 */
export type SubmitResult = 'accepted' | 'exists' | 'processed' | 'tooLarge' | 'full';

/** What a valid commit signature covers. `view` and `seq` are those of the signed metadata. */
export interface SignedContent {
  readonly view: number;
  readonly seq: number;
  readonly header: Uint8Array;
}

interface TaskOf<Kind extends string, Result> {
  readonly kind: Kind;
  /**
   * Call it exactly once, at once or later, and then take `ready()`. The node ignores a result that it no longer needs.
   */
  readonly done: (result: Result) => void;
}

/**
 * Work that needs keys, the ledger or the network. Tasks may run concurrently and end in any order. At most one
 * `deliver` or `sync` is open at a time. The results of `assemble` and `verifyProposal` are ignored if the ledger has
 * grown meanwhile.
 */
export type Task<R extends Request = Request> =
  /** Builds the next block. */
  | (TaskOf<'assemble', Proposal> & { readonly metadata: Uint8Array; readonly requests: readonly R[] })
  /**
   * Checks that it is a valid next block. A request that `pooled` returns with equal bytes needs no second
   * verification.
   */
  | (TaskOf<'verifyProposal', { readonly requestIds: readonly string[] } | { readonly refusal: string }> & {
      readonly proposal: Proposal;
    })
  | (TaskOf<'signProposal', Signature> & { readonly proposal: Proposal })
  /** Whether the signer is a consenter and has signed this proposal's header and metadata. */
  | (TaskOf<'verifyCommit', boolean> & { readonly proposal: Proposal; readonly signature: Signature })
  /**
   * Verifies a commit signature without its proposal. Null if it is invalid. Only conflicting commits cause this task.
   */
  | (TaskOf<'inspectCommit', SignedContent | null> & { readonly signature: Signature })
  | (TaskOf<'signViewData', Uint8Array> & { readonly rawViewData: Uint8Array })
  | (TaskOf<'verifyViewData', boolean> & { readonly signed: SignedViewData })
  /** Appends the block durably. The result is the configuration after it. */
  | (TaskOf<'deliver', BftConfig> & { readonly decision: Decision })
  /**
   * Pulls the blocks that others have, with `removeRequests` for each. It must end, also if it fails, and returns the
   * ledger's state.
   */
  | TaskOf<'sync', { readonly last: Decision; readonly config: BftConfig }>
  /**
   * Verifies requests under the current configuration. Returns those that are still valid, with the new
   * `verificationSequence`.
   */
  | (TaskOf<'revalidate', readonly R[]> & { readonly requests: readonly R[] });

export interface Outgoing {
  /** Never this node. */
  readonly to: readonly number[];
  readonly message: Message;
}

/**
 * Work for the caller, who finishes step 1 of one `Ready` before step 2 of it or of any later one:
 *
 * 1. Append `save` to the write-ahead log and sync it.
 * 2. Send `messages` and `forwards`, start `tasks`, and report `events`.
 *
 * The node takes all inputs meanwhile. Messages may be lost.
 */
export interface Ready<R extends Request = Request> {
  readonly save: readonly SavedRecord[];
  /** Whether the records of all earlier `Ready`s may be deleted once `save` is durable. */
  readonly supersedes: boolean;
  readonly messages: readonly Outgoing[];
  readonly forwards: readonly { readonly to: number; readonly request: R }[];
  readonly tasks: readonly Task<R>[];
  readonly events: readonly BftEvent<R>[];
}

/**
 * - `heartbeatTimeout`: the leader is silent.
 * - `requestTimeout`: a forwarded request is in no block. This alone does not show censorship.
 * - `invalidProposal`: the leader proposed what this node refuses.
 * - `viewChangeTimeout`: the next leader did not start its view.
 * - `joined`: enough others have complained.
 */
export type ComplaintReason =
  | 'heartbeatTimeout'
  | 'requestTimeout'
  | 'invalidProposal'
  | 'viewChangeTimeout'
  | 'joined';

export type SyncReason = 'start' | 'behind' | 'viewChangeTimeout';

interface Slot {
  readonly view: number;
  readonly seq: number;
}

export type BftEvent<R extends Request = Request> =
  /**
   * This node made the proposal (`leader` is its own ID), or has received and verified it. `receivedAt` is a time of
   * `tick`.
   */
  | (Slot & {
      readonly type: 'proposed';
      readonly leader: number;
      readonly digest: string;
      readonly proposal: Proposal;
      readonly requestIds: readonly string[];
      readonly receivedAt: number;
    })
  /** A quorum has accepted the proposal, and this node locks it. */
  | (Slot & { readonly type: 'prepared'; readonly digest: string; readonly voters: readonly number[] })
  /** This node has signed the proposal and sends its commit. */
  | (Slot & { readonly type: 'committed'; readonly digest: string })
  /**
   * A quorum has signed, and `deliver` starts. `leader` is the proposer, or `NO_NODE` if a view change brought the
   * decision.
   */
  | (Slot & {
      readonly type: 'decided';
      readonly leader: number;
      readonly signers: readonly number[];
      readonly decision: Decision;
    })
  | { readonly type: 'requestForwarded'; readonly view: number; readonly leader: number; readonly request: R }
  /** A request left the pool without being ordered. */
  | { readonly type: 'requestDropped'; readonly reason: 'timeout' | 'revoked'; readonly request: R }
  | (Slot & {
      readonly type: 'complained';
      readonly leader: number;
      readonly reason: ComplaintReason;
      /** With `requestTimeout`, the oldest overdue request. Null if it is the leader's proposal that is overdue. */
      readonly request: R | null;
      /** Whether the leader has made no long pause since the request was forwarded, and was free to propose it. */
      readonly leaderActive: boolean;
      /** The blocks decided since the request was forwarded. */
      readonly decisionsSince: number;
      /** Whether a request was ordered that arrived here after the overdue request was forwarded. A mere backlog does not cause that. */
      readonly overtaken: boolean;
      /** The time since the request arrived here. */
      readonly waitedMs: number;
      /** The time since the leader's last message. */
      readonly silentMs: number;
    })
  /** Once for each sender and view. `reason` is the sender's text, cut to 200 characters. */
  | { readonly type: 'complaintReceived'; readonly from: number; readonly nextView: number; readonly reason: string }
  /** A quorum has complained about `leader`, and this node has left its view. */
  | {
      readonly type: 'viewChangeBegun';
      readonly nextView: number;
      readonly leader: number;
      readonly nextLeader: number;
      readonly complainers: readonly number[];
    }
  /** `inFlight`: whether the view change decided a proposal of an earlier view. */
  | (Slot & {
      readonly type: 'viewChangeEnded';
      readonly leader: number;
      readonly inFlight: boolean;
      readonly bySync: boolean;
    })
  | (Slot & {
      readonly type: 'leaderChanged';
      readonly leader: number;
      /** `NO_NODE` at the start. */
      readonly previous: number;
      readonly cause: 'start' | 'rotation' | 'viewChange' | 'sync' | 'reconfiguration';
    })
  | (Slot & { readonly type: 'blacklistChanged'; readonly blacklist: readonly number[] })
  | (Slot & {
      readonly type: 'proposalRefused';
      readonly leader: number;
      readonly reason: string;
      readonly proposal: Proposal;
    })
  /** The leader sent this node two proposals. Nothing signed proves it. */
  | (Slot & { readonly type: 'secondProposal'; readonly leader: number; readonly digests: readonly [string, string] })
  /** `from` voted for a different proposal from the one that the leader sent to this node. Either `from` or the leader may be lying. */
  | (Slot & {
      readonly type: 'digestMismatch';
      readonly leader: number;
      readonly from: number;
      readonly expected: string;
      readonly received: string;
      /** The unverified signature of a commit. Null for a prepare. */
      readonly signature: Signature | null;
    })
  /** Both signatures are valid, and cover different headers for this view and sequence. */
  | (Slot & {
      readonly type: 'conflictingCommits';
      readonly signer: number;
      readonly signatures: readonly [Signature, Signature];
    })
  | { readonly type: 'syncBegun'; readonly reason: SyncReason; readonly seq: number }
  | (Slot & { readonly type: 'syncEnded'; readonly decisions: number })
  /** The consenters or options have changed. If `removed`, the node does nothing from now on. */
  | { readonly type: 'reconfigured'; readonly nodes: readonly number[]; readonly removed: boolean };

export interface BftStatus {
  /** The last view that this node has entered. */
  readonly view: number;
  /** The view that it has sent view data for, or else `view`. */
  readonly currentView: number;
  /** The view that it asks for, or else `currentView`. */
  readonly nextView: number;
  /** The leader of `currentView`. */
  readonly leader: number;
  /** The sequence of the next decision. */
  readonly seq: number;
  readonly decisionsInView: number;
  readonly phase: 'idle' | 'proposed' | 'prepared' | 'viewChange' | 'removed';
  readonly syncing: boolean;
  readonly blacklist: readonly number[];
  readonly poolCount: number;
  readonly poolBytes: number;
  /** The bytes of other consenters' messages that the node holds. */
  readonly heldBytes: number;
}

/** The state machine, which `BftNode` implements. Take `ready()` after any input. */
export interface BftMachine<R extends Request = Request> {
  /** Sets the time, in milliseconds of a monotonic clock. Call it every 100 ms or more often, and at `batchDueAt()`. */
  tick(now: number): void;
  /** When a leader's incomplete batch is due, or null. */
  batchDueAt(): number | null;
  /** A message from an authenticated consenter. */
  step(from: number, message: Message): void;
  /** Adds a verified request, from a client or forwarded by the consenter `from`. */
  submit(request: R, from?: number): SubmitResult;
  /** The request in the pool, if it was verified under the current configuration. */
  pooled(id: string): R | undefined;
  /** All requests in the pool, oldest first. */
  pending(): R[];
  /** Reports the requests of a block that `sync` has appended. */
  removeRequests(ids: readonly string[]): void;
  /** Reports the requests of a block from before the start, newest block first. @returns whether the previous block is needed too */
  recallRequests(ids: readonly string[]): boolean;
  /** Null if there is nothing to do. */
  ready(): Ready<R> | null;
  status(): BftStatus;
}
