import type { Signer } from '#fabric/crypto/sign.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { RetryContext } from '../retriedWrites.ts';
import type { BftMetrics } from './bftMetrics.ts';
import type { BftRecords } from './records/bftRecords.ts';

/** Decides whether a request from a client or another consenter enters the pool. A dropped request is still answered as accepted. */
export type BftIntake = (channelId: string, envelope: EnvelopeView) => boolean;

/** `General.Cluster.ReplicationPolicy`: whether a pulling orderer compares the others' heights, or uses the first orderer that is ahead. */
export type ReplicationPolicy = 'consensus' | 'simple';

/** What all parts of one channel's consenter share. `signal` aborts when it has halted or failed for good. */
export interface BftContext extends RetryContext {
  /** This orderer's ID among the channel's consenters. */
  readonly id: number;
  readonly support: ConsenterSupport;
  readonly signer: Signer;
  readonly records: BftRecords;
  readonly metrics: BftMetrics;
  readonly admits: BftIntake;
  readonly replicationPolicy: ReplicationPolicy;
  /** Stops the channel. */
  readonly fail: (error: unknown) => void;
}
