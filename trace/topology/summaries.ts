import { z } from 'zod';
import type { Frozen } from '#base/frozen.ts';
import { Identity } from '../record/identity.ts';
import { NodeEvent } from '../record/nodeEvents.ts';
import type { ChaincodeApproval, ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import { HIDDEN_OF_NODES } from '../visibility.ts';
import { LoadedCertificate } from './loadedCertificates.ts';
import { StreamBreak } from './streamBreaks.ts';

export type AddressTime = NodeSummary['addresses'][number];

/** A value that applies from a block on. */
export interface FromBlock<T> {
  readonly block: number;
  /** Time of the request that set the value, by the requester's clock. */
  readonly at: string;
  readonly value: T;
}

export const LeaderTerm = z.object({
  channel: z.string(),
  /** `gossip`: leads its organisation; `consensus`: the ordering service's leader. */
  kind: z.enum(['gossip', 'consensus']),
  msp: z.string().nullable(),
  node: z.string(),
  from: z.string(),
  to: z
    .string()
    .nullable()
    .describe(
      'Null if the term has not ended. For a consensus leader that stopped responding, the time when its followers stopped hearing from it',
    ),
});
export type LeaderTerm = Frozen<z.infer<typeof LeaderTerm>>;

export const NodeSummary = Identity.extend({
  pkiId: z.string().nullable(),
  firstSeenAt: z.string().nullable(),
  lastSeenAt: z.string().nullable(),
  starts: z.array(z.string()),
  addresses: z
    .array(z.object({ address: z.string(), firstSeenAt: z.string(), lastSeenAt: z.string() }))
    .describe('Addresses at which the node listened, oldest first'),
  ambiguousZone: z
    .string()
    .describe(
      'Present if the node’s log names its time zone by an abbreviation that FTL could not convert, such as `CST`. The node’s times are then as printed, and not in UTC',
    )
    .optional(),
  /** Whether a record stream of this node is collected. */
  observed: z.boolean(),
  channels: z.array(z.object({ channel: z.string(), height: z.int() })),
  /** Missing and altered records, the latest last; at most 100. */
  streamBreaks: z.array(StreamBreak.omit({ node: true })),
  /** Problems that the node reported, the latest last; at most 100. */
  events: z.array(NodeEvent),
  loadedCertificates: z
    .array(LoadedCertificate)
    .describe(
      'The certificates that a Go node logged at its starts, the latest last; at most 20. Absent if there are none, or if `events` is hidden',
    )
    .optional(),
  hidden: z
    .array(z.enum(HIDDEN_OF_NODES))
    .describe(
      'Present if the user may not see these facts about the node. The fields are then empty or null, and `addresses` has only the latest. `monitoring` stands for health, metrics, log specification and alerts',
    )
    .optional(),
});
export interface NodeSummary extends Frozen<z.infer<typeof NodeSummary>> {
  readonly events: readonly NodeEvent[];
}

export const ChannelSummary = z.object({
  channel: z.string(),
  /** Highest block number known + 1. */
  height: z.int(),
  peers: z.array(z.string()),
  traces: z.int(),
});
export type ChannelSummary = Frozen<z.infer<typeof ChannelSummary>>;
export type KnownChannel = Omit<ChannelSummary, 'traces'>;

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
