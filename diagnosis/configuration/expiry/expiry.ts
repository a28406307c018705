import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { NOTICE_DAYS } from '../kinds.ts';

/** FTL warns this many days before an expiry. */
export const STAGES = [NOTICE_DAYS, 7, 1] as const;
export type Stage = (typeof STAGES)[number];

/** Certificates that expire within this time of the first one form a batch, because a network is set up in one sitting. */
export const BATCH_MS = 6 * HOUR_MS;
/** How long an expired certificate stays in its batch. If it is still in use by then, refused calls and probes open an incident. */
export const AFTER_EXPIRY_MS = DAY_MS;

export interface ExpiryEvidence {
  readonly certificates: readonly Certificate[];
  readonly nodes: readonly NodeSummary[];
  /** Each channel with its known peers and its newest collected configuration. */
  readonly channels: readonly {
    readonly channel: string;
    readonly peers: readonly string[];
    readonly config: ChannelConfig | undefined;
  }[];
  /** The nodes that were probed last, even if the prober has stopped since. */
  readonly probed: readonly Pick<ProbedNode, 'id'>[];
}

/** A certificate that is in use, and for which FTL has seen no renewal. */
export interface ExpiringCertificate {
  /** The ID of the node, client or CA, or the address of a consenter that has no name of its own. */
  readonly holder: string;
  readonly kind: 'node' | 'client' | 'ca';
  readonly use: Certificate['use'];
  /** Milliseconds. */
  readonly at: number;
  /** False if only a node's warning tells the time, which is then up to an hour earlier. */
  readonly isExact: boolean;
  /** The stages at which it is worth a warning. */
  readonly stages: readonly Stage[];
  /** The nodes that depend on it: its holder, or the nodes whose certificates the CA issued. */
  readonly nodes: readonly string[];
}

/** Certificates that expire together. */
export interface ExpiryBatch {
  /** When the first one expires, in milliseconds. */
  readonly at: number;
  /** The first to expire first. */
  readonly certificates: readonly ExpiringCertificate[];
  /** The channels that have fewer consenters with valid TLS certificates than a quorum once the batch has expired. */
  readonly withoutQuorum: readonly string[];
  /** The channels of which every known peer has an expired certificate by then. */
  readonly withoutPeers: readonly string[];
  /** The MSP IDs of the holders that the reader has to call, because FTL reads the logs of other organisations only. */
  readonly others?: readonly string[];
}

/** The nearest stage that has begun; null if no warning is due yet. */
export const stageOf = ({ certificates }: ExpiryBatch, now: number): Stage | null =>
  STAGES.findLast((days) =>
    certificates.some(({ at, stages }) => stages.includes(days) && at - now <= days * DAY_MS),
  ) ?? null;

export const stopsChannel = ({ withoutQuorum, withoutPeers }: ExpiryBatch): boolean =>
  withoutQuorum.length + withoutPeers.length > 0;
