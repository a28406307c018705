import type { OverdueChaincode } from '#node/chaincode/overdueCalls.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import type { MissingPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { RecordedQuery } from '#trace/record/richQuery.ts';
import type { ForwardReason, FtlFields, GossipMethod, PeerRole } from '#trace/record/record.ts';
import type { Party } from './party.ts';

export interface TransactionStep {
  readonly channelId: string;
  readonly txId: string;
  /** Name of the HeaderType. */
  readonly type?: string;
  readonly caller: Party;
  readonly chaincode?: string;
  readonly function?: string;
  /** W3C trace context from the client's call. */
  readonly traceparent?: string | null;
}

export interface StepResult extends TransactionStep {
  /** For an endorsement: whether it writes nothing. A query does not appear in a block. */
  readonly readOnly?: boolean;
  /** For an accepted transaction: whether its channel orders by ID. */
  readonly orderById?: boolean;
  /** Status of the response; values from 200 on are Fabric's. */
  readonly status: number;
  readonly error?: string;
  /** Whether `error` is the chaincode's own text. */
  readonly isReturned?: boolean;
  readonly durationUs: number;
}

export interface ChaincodeResultStep extends StepResult {
  readonly packageId: string;
  readonly richQueries?: RecordedQuery[] | undefined;
}

/** The answer to a call that this peer made as a gateway. */
export interface GatewayAnswer {
  /** Whether `error` is the chaincode's own text. */
  readonly isReturned?: boolean;
  /** Absent if the call failed before the node could answer. */
  readonly status?: number;
  readonly error?: string;
  readonly durationUs: number;
}

/** Where the results of two endorsers differ. */
export interface EndorsementDifference {
  readonly type: string;
  readonly namespace?: string;
  readonly collection?: string;
  readonly key?: string;
  /** Values of the first and the second endorser. */
  readonly initial: string;
  readonly invoked: string;
}

/** A problem of this node that concerns no single transaction. */
export interface NodeProblem {
  readonly event: NodeEventKind;
  readonly channelId?: string;
  readonly other?: Party;
  /** How long this node has received nothing from the other node. */
  readonly silenceMs?: number;
}

/** What a Raft consenter knows when its leader changes. */
export interface RaftTerm {
  readonly term: number;
  /** Number of the channel's consenters. */
  readonly consenters: number;
  /** For how long the leader had been silent, if that is why this consenter gave it up. */
  readonly silenceUs?: number;
}

/** An accepted transaction is forwarded to the leader after a delay, or is forwarded again. */
export interface LateForward {
  readonly channelId: string;
  readonly txId: string;
  readonly reason: ForwardReason;
  /** Time since it was accepted, last handed to a leader, or read from the disk after a restart. */
  readonly waitedUs: number;
}

/** A record of a BFT consenter, without its channel and writer. */
export type ConsensusFields = Pick<
  FtlFields,
  | 'point'
  | 'stage'
  | 'tx_id'
  | 'block'
  | 'txs'
  | 'tx_count'
  | 'signers'
  | 'consensus'
  | 'misbehaviour'
  | 'error'
  | 'duration_us'
  | 'durations_us'
>;

/**
 * Writes a node's records, with one method for each trace point in `trace/record/points.ts`. The component in which the event happens calls it. A
 * call never throws, never waits and takes a few microseconds.
 */
export interface Tracer {
  /** @param address `host:port` at which other nodes reach this one; absent if unknown @param role also for the records of commits */
  nodeStart(version: string, address?: string, role?: PeerRole, settings?: string[]): void;
  /** `NodeProblems` decides when to call it. */
  nodeEvent(problem: NodeProblem, stage: 'began' | 'lasts' | 'ended', error?: string): void;
  endorseRequest(step: TransactionStep): void;
  endorseResponse(step: StepResult): void;
  chaincodeInvoke(step: ChaincodeResultStep): void;
  /** A client called this gateway peer to endorse. With an error, the gateway gave up. */
  gatewayEndorse(step: TransactionStep, error?: string): void;
  /** This gateway peer evaluates a query on a peer, which may be itself. @param answer absent before the call */
  gatewayEvaluate(step: TransactionStep, endorser: Party, answer?: GatewayAnswer): void;
  /** This gateway peer calls another endorser. */
  endorseCaller(step: TransactionStep, endorser: Party): void;
  endorseResult(step: TransactionStep, endorser: Party, answer: GatewayAnswer): void;
  endorseMismatch(step: TransactionStep, endorsers: readonly Party[], difference: EndorsementDifference): void;
  /** This gateway peer submits a transaction. @param orderer null: no orderer accepted it @param answer absent before the call */
  gatewaySubmit(step: TransactionStep, orderer: Party | null, answer?: GatewayAnswer): void;
  /** This gateway peer refuses a submission before it calls an orderer. */
  gatewayRefusal(step: TransactionStep, error: string): void;
  /** A client received the commit status from this gateway peer, or an error. @param code name of the TxValidationCode */
  gatewayCommitStatus(step: TransactionStep, result: { readonly code?: string; readonly error?: string }): void;
  /** A chaincode starts or stops delaying transactions. */
  chaincodeOverdue(overdue: OverdueChaincode): void;
  broadcastRequest(step: TransactionStep): void;
  broadcastResponse(step: StepResult): void;
  /** An orderer created (`created`) or wrote (`written`) a block, or cut it from Kafka and wrote it (`cut`). */
  orderBlock(channelId: string, block: BlockView, stage: 'created' | 'written' | 'cut', durationUs: number): void;
  /** A Deliver service sent a block to `receiver`. */
  deliverSend(channelId: string, block: BlockView, receiver: Party): void;
  /** A peer starts to pull blocks from `orderer`. */
  deliverSubscribe(channelId: string, fromBlock: number, orderer: Party): void;
  /** A peer received a block from an orderer. */
  deliverBlock(channelId: string, block: BlockView, orderer: Party): void;
  /** A peer committed a block to its ledger. */
  commit(block: CommittedBlock): void;
  /** A peer commits a block without private data that it is eligible for. */
  privateDataMissing(channelId: string, block: BlockView, missing: readonly MissingPrivateData[]): void;
  configUpdate(channelId: string, block: BlockView, sequence: number): void;
  /** A peer forwarded a block to other peers. */
  gossipSend(channelId: string, block: BlockView, receivers: readonly Party[], method?: GossipMethod): void;
  /** A peer received the first copy of a block from another peer. */
  gossipReceive(channelId: string, block: BlockView, sender: Party, method: GossipMethod): void;
  /** @param count number of duplicate copies of the block, reported once counting has ended */
  gossipDuplicates(channelId: string, blockNumber: number, count: number): void;
  /** This peer became its organisation's leader, by election or configuration (`static`), or stepped down. */
  leaderGossip(channelId: string, stage: 'elected' | 'static' | 'resigned'): void;
  /** Another peer of the channel is alive, or has been silent for too long. */
  memberChange(channelId: string, stage: 'online' | 'offline', member: Party): void;
  /** `ConsenterEvents` decides when to call it. Later records of the channel name this leader. @param leader 0 for none */
  leaderConsensus(channelId: string, node: number, leader: number, raft?: RaftTerm): void;
  /**
   * This orderer hands an accepted transaction to the current leader, which may be itself. It is not called in the usual case (a first
   * hand-over that did not wait for a leader), because the record of the response already names the leader.
   */
  orderForward(forward: LateForward): void;
  /** This orderer gives up a transaction that it has accepted and that is in no block. */
  orderDrop(channelId: string, txId: string, error: string): void;
  /** `BftRecords` decides what to record. */
  bftRecord(channelId: string, fields: ConsensusFields): void;
}

const nothing = (): void => {};

/** Records nothing. */
export const NO_TRACER: Tracer = {
  nodeStart: nothing,
  nodeEvent: nothing,
  endorseRequest: nothing,
  endorseResponse: nothing,
  chaincodeInvoke: nothing,
  gatewayEndorse: nothing,
  gatewayEvaluate: nothing,
  endorseCaller: nothing,
  endorseResult: nothing,
  endorseMismatch: nothing,
  gatewaySubmit: nothing,
  gatewayRefusal: nothing,
  gatewayCommitStatus: nothing,
  chaincodeOverdue: nothing,
  broadcastRequest: nothing,
  broadcastResponse: nothing,
  orderBlock: nothing,
  deliverSend: nothing,
  deliverSubscribe: nothing,
  deliverBlock: nothing,
  commit: nothing,
  privateDataMissing: nothing,
  configUpdate: nothing,
  gossipSend: nothing,
  gossipReceive: nothing,
  gossipDuplicates: nothing,
  leaderGossip: nothing,
  memberChange: nothing,
  leaderConsensus: nothing,
  orderForward: nothing,
  orderDrop: nothing,
  bftRecord: nothing,
};
