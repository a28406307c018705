import type { Identity } from '../record/identity.ts';
import type { NodeEvent } from '../record/nodeEvents.ts';
import type { ChaincodeApproval, ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import type { HiddenOfNode } from '../visibility.ts';
import type { StreamBreak } from './streamBreaks.ts';

export interface AddressTime {
  readonly address: string;
  readonly firstSeenAt: string;
  readonly lastSeenAt: string;
}

/** A value that applies from a block on. */
export interface FromBlock<T> {
  readonly block: number;
  /** Time of the request that set the value, by the requester's clock. */
  readonly at: string;
  readonly value: T;
}

export interface LeaderTerm {
  readonly channel: string;
  /** `gossip`: leads its organisation; `consensus`: the ordering service's leader. */
  readonly kind: 'gossip' | 'consensus';
  readonly msp: string | null;
  readonly node: string;
  readonly from: string;
  /** Null if the term has not ended. If a consensus leader fell silent, the time from which its followers did not hear it. */
  readonly to: string | null;
}

export interface NodeSummary extends Identity {
  readonly pkiId: string | null;
  readonly firstSeenAt: string | null;
  readonly lastSeenAt: string | null;
  readonly starts: readonly string[];
  /** Addresses at which the node listened, oldest first. */
  readonly addresses: readonly AddressTime[];
  /** Whether a record stream of this node is collected. */
  readonly observed: boolean;
  readonly channels: readonly { readonly channel: string; readonly height: number }[];
  /** Missing and altered records, the latest last; at most 100. */
  readonly streamBreaks: readonly Omit<StreamBreak, 'node'>[];
  /** Problems that the node reported, the latest last; at most 100. */
  readonly events: readonly NodeEvent[];
  /** The node's fields that are hidden from a limited account. Absent if nothing is hidden. */
  readonly hidden?: readonly HiddenOfNode[];
}

export interface ChannelSummary {
  readonly channel: string;
  /** Highest block number known + 1. */
  readonly height: number;
  readonly peers: readonly string[];
  readonly traces: number;
}

/** The collected configurations and chaincode definitions of a channel, each sorted by block. Some may not have been collected. */
export interface ChannelHistory {
  readonly configs: readonly FromBlock<ChannelConfig>[];
  readonly definitions: readonly FromBlock<ChaincodeDefinition>[];
  /** Absent if none was collected. */
  readonly approvals?: readonly FromBlock<ChaincodeApproval>[];
}

/** A record stream; times in microseconds. */
export interface StreamSeen {
  /** The writer's name (`service.node.name`). */
  readonly name: string;
  readonly type: string | null;
  readonly first: number;
  readonly last: number;
}
