import type { Clock } from '#base/clock.ts';
import type { ChannelCluster } from '../../cluster/cluster.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { ChainLog } from '../chainLog.ts';
import type { ChannelOptions } from '../raft/channelOptions.ts';
import type { PayloadMetrics } from './payloadMetrics.ts';
import type { PayloadStore } from './payloadStore.ts';

/** The consenters of a configuration that lists this orderer. */
export interface Holders {
  readonly sequence: number;
  /** This orderer's ID in the cluster, and the IDs of the other consenters. */
  readonly self: number;
  readonly others: readonly number[];
  readonly options: ChannelOptions;
}

/** What the parts of one channel's ordering by ID share. */
export interface PayloadContext {
  readonly store: PayloadStore;
  readonly link: Pick<ChannelCluster, 'sendPayloads'>;
  readonly support: Pick<ConsenterSupport, 'height' | 'block'>;
  readonly clock: Clock;
  readonly log: ChainLog;
  readonly metrics: PayloadMetrics;
}

/** The information that ordering by ID needs from the consensus. */
export interface Ordering {
  /** The messages that this orderer has accepted and that are not ordered yet. */
  readonly waiting: { readonly size: number; readonly bytes: number };
  /** A consenter that must be among the majority that stores a payload. */
  readonly required: () => number | null;
}
