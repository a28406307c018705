import type { IncidentReport } from '../basics/incident.ts';
import type { LedgerComparison } from '../ledgers/ledgerComparison.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { ExpiryBatch } from '../configuration/expiry/expiry.ts';
import type { NetworkFinding } from '../configuration/networkFinding.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { LeaderTerm, NodeSummary } from '#trace/topology/summaries.ts';
import type { ChannelVerification } from '#trace/checkpoints/verificationMarks.ts';
import type { Lag } from '#trace/lagSchema.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import type { Text } from '#trace/texts/text.ts';

export interface Call {
  readonly chaincode: string;
  readonly at: string | null;
  readonly result: 'succeeded' | 'failed' | 'unknown';
}

/** One of a peer's counters of proposals. */
export interface ProposalCount {
  readonly chaincode: string;
  readonly isEndorsed: boolean;
  /** The count since the peer started. */
  readonly total: number;
  /** The count since the requested time, or since the oldest sample if that is later. */
  readonly recent: number;
}

/** By the ID of the peer. A peer without metrics is absent. */
export type ProposalCounts = ReadonlyMap<string, readonly ProposalCount[]>;

/** An organisation whose steady transactions on a channel have stopped, while those of others go on. */
export interface Silence {
  readonly organization: string;
  readonly channel: string;
  /** The end of its last transaction. */
  readonly since: string;
}

/** A peer refused a proposal because it lacks a chaincode, and has not run that chaincode since. */
export interface MissingChaincode {
  readonly peer: string;
  readonly chaincode: string;
  /** The time of the latest refusal. */
  readonly at: string;
  readonly remedy: Text;
}

/** All the input for a verdict. */
export interface VerdictEvidence {
  readonly report: Pick<IncidentReport, 'at' | 'isLive' | 'incidents' | 'failedChecks'>;
  /** The notices, which `report` lacks. */
  readonly notices?: IncidentReport['incidents'];
  /** The time until which a collector has read the logs; null if none ever ran. */
  readonly readUntil: string | null;
  /** Whether a collector runs, even if it cannot read its sources. */
  readonly isCollecting?: boolean;
  /** How far FTL itself is behind; null while it keeps up. */
  readonly lag: Lag | null;
  /** Whether FTL asks the operations services of the nodes, so that it can tell a silent node from a stopped one. */
  readonly isProbing: boolean;
  /** The latest answers to `--probe`. */
  readonly probed?: readonly ProbedNode[];
  readonly nodes: readonly NodeSummary[];
  readonly leaders: readonly LeaderTerm[];
  readonly ledgers: readonly LedgerComparison[];
  readonly verification?: readonly ChannelVerification[];
  readonly certificates: readonly Certificate[];
  /** The certificates in use that expire within about a month, or have just expired. */
  readonly expiries?: readonly ExpiryBatch[];
  /** The most severe first. */
  readonly configurationFindings: readonly NetworkFinding[];
  readonly hasTransactions: boolean;
  /** Whether there are no transactions, and `--since` has left out blocks. */
  readonly isAllLeftOut?: boolean;
  /** The latest calls of the applications' chaincodes. */
  readonly calls: readonly Call[];
  /** What the peers' metrics counted in the time of these calls. Null without metrics, or if the calls have known results. */
  readonly proposals: {
    readonly byChaincode: ReadonlyMap<string, { readonly failed: number; readonly total: number }>;
    /** The start of that time, in milliseconds. */
    readonly since: number;
    readonly isOfAllPeers: boolean;
  } | null;
  readonly silences?: readonly Silence[];
  readonly missingChaincodes?: readonly MissingChaincode[];
  /** The latest failed endorsement, if the peer itself could not serve the chaincode. */
  readonly lastFailure: Pick<NodeEvent, 'node' | 'to' | 'message'> | null;
}
