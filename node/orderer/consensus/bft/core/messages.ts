/**
 * SmartBFT's messages. Numbers are safe integers, and bytes that a sender left out are empty. The transport names the
 * sender.
 */

/** No consenter has this ID. */
export const NO_NODE = 0;

/** A block without signatures. */
export interface Proposal {
  readonly header: Uint8Array;
  readonly payload: Uint8Array;
  /** An encoded `ViewMetadata`. Empty in a block that no BFT consenter proposed, such as the genesis block. */
  readonly metadata: Uint8Array;
  /** The sequence of the channel configuration under which it was proposed. */
  readonly verificationSequence: number;
}

/** A consenter's signature of a proposal. `msg` holds what was signed. */
export interface Signature {
  readonly signer: number;
  readonly value: Uint8Array;
  readonly msg: Uint8Array;
}

export interface Decision {
  readonly proposal: Proposal;
  readonly signatures: readonly Signature[];
}

export interface ViewMetadata {
  readonly viewId: number;
  /** The proposal's own sequence. It starts at 1, so it differs from the block number in a migrated channel. */
  readonly latestSequence: number;
  /** How many decisions of this view came before. */
  readonly decisionsInView: number;
  readonly blackList: readonly number[];
  readonly prevCommitSignatureDigest: Uint8Array;
}

/** The views of a consenter's last votes for one sequence. */
export interface VoteHistory {
  /** The view in which it last voted for its proposal in flight. */
  readonly votedIn: number;
  /** The view in which it locked that proposal. It counts only if the proposal is prepared. */
  readonly lockedIn: number;
  /** The view in which it last voted for any other proposal; also 0 if there was no such vote. */
  readonly dissentedIn: number;
}

/** What a consenter knows when it leaves a view. */
export interface ViewData {
  readonly nextView: number;
  readonly lastDecision: Proposal | null;
  readonly lastDecisionSignatures: readonly Signature[];
  readonly inFlightProposal: Proposal | null;
  readonly inFlightPrepared: boolean;
  /** Go's consenters neither write nor read it. */
  readonly history: VoteHistory | null;
  /** Empty from Go's consenters. One key signs for all channels, so a liar could pass on the view data of another channel. */
  readonly channel: string;
}

export interface SignedViewData {
  /** An encoded `ViewData`. */
  readonly rawViewData: Uint8Array;
  readonly signer: number;
  readonly signature: Uint8Array;
}

export interface PrePrepare {
  readonly type: 'prePrepare';
  readonly view: number;
  readonly seq: number;
  readonly proposal: Proposal;
  /** Empty without leader rotation. */
  readonly prevCommitSignatures: readonly Signature[];
}

export interface Prepare {
  readonly type: 'prepare';
  readonly view: number;
  readonly seq: number;
  /** In hexadecimal. */
  readonly digest: string;
  /** Marks an answer to a consenter that is behind. It is never answered. */
  readonly assist: boolean;
}

/** The sender has seen a quorum prepare the proposal in this view. Go's consenters send none, and read it as a repeated prepare. */
export interface Lock {
  readonly type: 'lock';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
}

export interface Commit {
  readonly type: 'commit';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly signature: Signature;
  readonly assist: boolean;
}

/** A complaint about the leader of the view before `nextView`. */
export interface ViewChange {
  readonly type: 'viewChange';
  readonly nextView: number;
  /** Go's consenters leave it empty. */
  readonly reason: string;
}

export interface ViewDataMessage extends SignedViewData {
  readonly type: 'viewData';
}

export interface NewView {
  readonly type: 'newView';
  readonly signedViewData: readonly SignedViewData[];
}

export interface HeartBeat {
  readonly type: 'heartBeat';
  readonly view: number;
  /** The sequence of the next decision. */
  readonly seq: number;
  /** In version 0 of the protocol, `seq` is that of the last decision, unless a Go leader has decided nothing since it started the view. */
  readonly isVersion0?: true;
}

/** Tells a leader that its view has ended. */
export interface HeartBeatResponse {
  readonly type: 'heartBeatResponse';
  readonly view: number;
}

export interface StateTransferRequest {
  readonly type: 'stateTransferRequest';
}

export interface StateTransferResponse {
  readonly type: 'stateTransferResponse';
  readonly viewNum: number;
  /** The sequence of the next decision. */
  readonly sequence: number;
}

export type Message =
  | PrePrepare
  | Prepare
  | Lock
  | Commit
  | ViewChange
  | ViewDataMessage
  | NewView
  | HeartBeat
  | HeartBeatResponse
  | StateTransferRequest
  | StateTransferResponse;

/** A record of the write-ahead log. Each is a message, so `wire.ts` encodes it. `recovery.ts` says what each means. */
export type SavedRecord = PrePrepare | Prepare | Lock | Commit | ViewChange | HeartBeat;
