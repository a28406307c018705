import type { Identity, PartialIdentity } from '../record/identity.ts';
import type { NodeEvent } from '../record/nodeEvents.ts';
import type { Point } from '../record/points.ts';
import type { StoredRecord } from '../record/record.ts';
import type {
  ChaincodeApproval,
  ChaincodeDefinition,
  ChannelConfig,
  RefusedCertificate,
} from '../record/recordedNetwork.ts';
import type { AddressTime, FromBlock, LeaderTerm } from './summaries.ts';
import type { LeaderReport } from './leaderReports.ts';
import type { Revocation } from './revocations.ts';
import type { StreamBreak } from './streamBreaks.ts';
import type { Folds } from './folds.ts';

/** A node as described by all records about the network. */
export interface NetworkNode extends Identity {
  readonly names: readonly string[];
  readonly addresses: readonly string[];
  /** The same addresses with the first and last time at which a record contains them, oldest first. */
  readonly addressTimes: readonly AddressTime[];
  readonly pkiId: string | null;
  /** Times of `node.start`, ascending. */
  readonly starts: readonly string[];
}

/** The orderer from which a peer pulls a channel's blocks, and the start time. */
export interface Subscription {
  readonly peer: string;
  readonly orderer: string;
  readonly from: string;
  readonly nextBlock: number | null;
}

/** A peer that came online or went offline, as another peer of the channel saw it. */
export interface MemberChange {
  readonly peer: string;
  readonly observer: string;
  readonly at: string;
  readonly isOnline: boolean;
}

/** An orderer rejected a transaction of this signer. Its log does not name the transaction. */
export interface RefusedSigner {
  readonly orderer: string;
  readonly at: string;
  readonly certificate: RefusedCertificate;
}

/** Identities, leaders, policies and events of the network. Immutable. */
export interface Network {
  /** Resolves the canonical identity. For an unknown participant, creates one from the given data. */
  resolve(partial: PartialIdentity): Identity;
  readonly nodes: readonly NetworkNode[];
  /** Whether several nodes share a common name. */
  readonly hasSharedNames: boolean;
  /** The nodes as blocks name them: one entry for each certificate. */
  readonly certified: readonly PartialIdentity[];
  /** The result of `resolve` for each handle (`handlesOf`), as far as summaries depend on it. The texts are only for comparison. */
  handles(): ReadonlyMap<string, string>;
  /** The channels that facts name. */
  readonly channels: readonly string[];
  /** The known orderers by their consenter numbers. */
  consenters(channel: string): ReadonlyMap<number, Identity>;
  /** The records that the network was built from, sorted by time. */
  readonly facts: readonly StoredRecord[];
  /** Returns the facts of one trace point. */
  factsAt(point: Point): readonly StoredRecord[];
  /** Like `buildNetwork` with these facts added, but if they are recent, it reprocesses only the last few minutes. */
  extended(facts: readonly StoredRecord[]): Network;
  /** Incremental indexes of the network's lists. They must not call `resolve`, whose answers may change. */
  readonly folds: Folds;
  /** Sorted by start. */
  leaders(channel: string): readonly LeaderTerm[];
  /** The orderers' reports about the consensus leader, sorted by time. */
  leaderReports(channel: string): readonly LeaderReport[];
  /** The orderer with this consenter number; a placeholder named by the number if the orderer is unknown. */
  consenter(channel: string, node: number): Identity;
  /** Sorted by start. */
  subscriptions(channel: string): readonly Subscription[];
  /** Sorted by time. */
  memberChanges(channel: string): readonly MemberChange[];
  /** The chaincode's definition in force for a transaction in block `block` (definitions of earlier blocks); null if unknown. */
  definition(channel: string, chaincode: string, block: number): ChaincodeDefinition | null;
  /** The definition that block `block` committed; null if unknown, or if it committed none. */
  definedBy(channel: string, chaincode: string, block: number): ChaincodeDefinition | null;
  config(channel: string, block: number): ChannelConfig | null;
  /** All collected configurations of the channel, sorted by block. */
  configs(channel: string): readonly FromBlock<ChannelConfig>[];
  /** Sorted by time. An orderer's refusals for the same reason are recorded once a minute. */
  refusedSigners(channel: string): readonly RefusedSigner[];
  /** The revocations of all channels, sorted by time. */
  revocations(): readonly Revocation[];
  /** All collected chaincode definitions of the channel, sorted by block. */
  definitions(channel: string): readonly FromBlock<ChaincodeDefinition>[];
  /** All collected approvals of chaincode definitions, sorted by block. */
  approvals(channel: string): readonly FromBlock<ChaincodeApproval>[];
  /**
   * Known creation times of the channel's genesis block (ISO 8601). Several if the records of networks with the same channel name are mixed.
   */
  beginnings(channel: string): readonly string[];
  /**
   * The block number to pass to `definition` and `config` for a transaction at this time (ISO 8601) that is in no block. Null while the
   * policies were being changed.
   */
  nextBlock(channel: string, at: string): number | null;
  /** Problems that nodes reported, sorted by start. */
  readonly events: readonly NodeEvent[];
  /** Missing and altered records of the nodes, sorted by time. */
  readonly streamBreaks: readonly StreamBreak[];
}
