import type { NetworkChange } from '#trace/changes/networkChanges.ts';
import type { StoredChunk } from '#trace/checkpoints/metricHistory.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { Network } from '#trace/topology/network.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { Traffic } from './traffic.ts';
import type { BlockWork } from './blockWork.ts';
import { causeOf } from '../causes/findCause.ts';
import { readMessage, type Statement } from './readMessage.ts';
import type { TroubledTransaction } from './troubledTransaction.ts';

/** Asks for the first transaction or query that succeeded after a time. */
export interface SuccessQuestion {
  readonly after: number;
  readonly channel?: string;
  readonly chaincode?: string;
  readonly participant?: string;
  /** The participant responded without an error. A call that failed over to another node does not count. */
  readonly hasResponded?: true;
  /** An MSP ID. */
  readonly endorsedBy?: string;
  /** True for valid transactions only, false for the other calls only. */
  readonly isCommitted?: boolean;
  /** Selects only calls whose outcome is in no collected block. */
  readonly isUnknown?: true;
}

/** The input from which incidents are derived. All times in this folder are milliseconds since 1970. */
export interface IncidentEvidence {
  readonly network: Network;
  readonly nodes: readonly NodeSummary[];
  /** The last line of each imported log, by the name of its node. */
  readonly logEnds: ReadonlyMap<string, number>;
  /** The certificates in blocks, the first to expire first. May be empty unless a certificate was revoked or refused. */
  readonly certificates: readonly Certificate[];
  /** By channel, ascending. At least the latest blocks, and those around each report of a problem. */
  readonly blocks: ReadonlyMap<string, readonly BlockWork[]>;
  /** Sorted by start. */
  readonly transactions: readonly TroubledTransaction[];
  /** The changes of configurations, chaincodes and key-level policies, with the times of their requests. */
  readonly ledgerChanges: readonly NetworkChange[];
  readonly traffic: Traffic;
  /** The nodes' metrics, oldest first. */
  readonly metrics?: readonly StoredChunk[];
  /** Returns the start of the first matching transaction; null if there is none. */
  readonly firstSuccess: (question: SuccessQuestion) => number | null;
  /** Now if a collector is running, otherwise the time of the last record. */
  readonly at: number;
  /** When the evidence was read. Without a collector, it is later than `at`. */
  readonly readAt?: number;
  /** The time since which a collector has been running; null if no collector runs. */
  readonly followedSince: number | null;
  /** FTL has not yet read or summarised the latest records. */
  readonly isBehind?: boolean;
}

/** The refusals that do not give their reason. */
const REFUSALS: readonly Statement[] = ['certificate_rejected', 'identity_refused', 'forbidden'];

const isExpiry = (error: string | null): boolean =>
  error !== null &&
  (causeOf(error)?.incident === 'certificate_expired' || REFUSALS.some((one) => readMessage(error).says.has(one)));

/** Whether an error may be due to an expired certificate. */
export const reportsExpiry = ({ events }: Network, transactions: readonly TroubledTransaction[]): boolean =>
  events.some(({ message }) => isExpiry(message)) ||
  transactions.some(({ details }) => details?.steps.some(({ error }) => isExpiry(error)) === true);
