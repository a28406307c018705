import type { EndorsementPlanner } from '#node/discovery/endorsementPlan.ts';
import type { AccessChecks } from '#node/endorser/accessChecks.ts';
import type { LogSink } from '#base/logSink.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { GatewayEndorsers } from './endorsers.ts';
import type { GatewayOrderers } from './orderers.ts';

export interface GatewayOptions {
  /** This peer's MSP ID. */
  readonly mspId: string;
  /** Time limit for each endorser. */
  readonly endorsementTimeoutMs: number;
  /** Time limit for each orderer. */
  readonly broadcastTimeoutMs: number;
}

/** What the gateway's methods need of the peer. */
export interface GatewayModules {
  readonly channels: { channel(channelId: string): PeerChannel | null };
  readonly endorsers: GatewayEndorsers;
  readonly orderers: Pick<GatewayOrderers, 'of'>;
  readonly planner: EndorsementPlanner;
  readonly access: AccessChecks;
  readonly tracer: Tracer;
  readonly log: LogSink;
  /** Logs where the results of two endorsers differ. */
  readonly mismatchLog: LogSink;
}
