import type { BlockFault } from '../record/blockFault.ts';
import type { StreamBreak } from '../topology/streamBreaks.ts';
import type { ReadConflict, ResultDifference, UncheckedReason } from '../record/record.ts';
import type { BlockSummary } from '../block.ts';
import type { BareTrace, Edge } from '../trace.ts';
import type { KeyWriter } from './context.ts';
import type { Denial } from './evidence/denials.ts';
import type { GatewayOutcome } from './outcome/gatewayOutcome.ts';
import type { PolicyChange } from '../policies/definitionInForce.ts';
import type { Reason } from './outcome/reason.ts';
import type { CodeWitness } from './evidence/selectBlock.ts';
import type { RevokedCreator } from './outcome/revokedCreator.ts';
import type { Zones } from './clocks/zones.ts';
import type { ReportedCall } from '../record/clientCall.ts';

export interface UncheckedRecord {
  /** Identity ID of the node that wrote the record. */
  readonly node: string;
  readonly reason: UncheckedReason;
  readonly record: string;
}

export interface HashWitness {
  /** `hash` of the block's header, `commit` for the peer's running hash. */
  readonly kind: 'hash' | 'commit';
  readonly hash: string;
  readonly peer: string | null;
  readonly record: string;
}

/** A difference between the results of two endorsers. */
export interface Difference extends ResultDifference {
  readonly endorsers: readonly string[];
  readonly record: string;
}

/** A trace before its findings are added, with the evidence for them. */
export interface TraceWithoutFindings extends Omit<BareTrace, 'findings'> {
  /** Only the transaction's own calls. */
  readonly edges: Edge[];
  /** The deliveries and commits of its block. Few rules need them, and a large network has hundreds. */
  readonly blockEdges: readonly Edge[];
  readonly reported?: readonly ReportedCall[];
  readonly codeWitnesses: readonly CodeWitness[];
  readonly hashWitnesses: readonly HashWitness[];
  /** What verification found in the copies of its block, also about other transactions. */
  readonly blockFaults: readonly { readonly number: number; readonly fault: BlockFault; readonly record: string }[];
  /** Nodes that deny that the block contains the transaction. */
  readonly denials: readonly Denial[];
  readonly reasons: readonly Reason[];
  /** Errors that occurred while endorsers ran the chaincode. The chaincode may have handled them. */
  readonly executionErrors?: readonly Reason[];
  /** The errors that are a chaincode's own text. */
  readonly returnedErrors?: ReadonlySet<string | undefined>;
  /** Peers that committed the block without private data that they are eligible to store. `collections` have the form `namespace/collection`. */
  readonly privateDataMissing: readonly {
    readonly peer: string;
    readonly collections: readonly string[];
    readonly record: string;
  }[];
  /** The evidence proves that no block contains the transaction. */
  readonly isAbsenceProved: boolean;
  /** True if the transaction is in no block, and nothing shows that the client wanted it to be ordered. */
  readonly mayBeQuery?: boolean;
  /** The orderers that can still forward the transaction to a leader. */
  readonly keepers?: readonly string[];
  /** An orderer still holds the transaction, and the channel has created further blocks without it. */
  readonly isHeldBack?: boolean;
  /** The collectors' read position at which the trace may change, in microseconds; null if it does not depend on one. */
  readonly readNeeded?: number | null;
  /** True if the client sent the transaction to all orderers, so that no single call led to its block. */
  readonly isInBftBlock?: boolean;
  /** Why orderers dropped the transaction after they had accepted it. */
  readonly drops?: readonly Reason[] | undefined;
  /** IDs of all orderers of the network. */
  readonly orderers: readonly string[];
  /** Peers that started, came online or began to pull blocks after others had committed the block. */
  readonly joinedLater: readonly string[];
  /** Creation times of the channel's genesis block. More than one if the store contains several networks with the same names. */
  readonly beginnings: readonly string[];
  readonly revokedCreator?: RevokedCreator | null;
  /** Time zones that logs print as abbreviations. */
  readonly zones?: Zones;
  /** Absent if no gateway peer is known to have handled the transaction. */
  readonly gateway?: GatewayOutcome;
  readonly policyChange?: PolicyChange | null;
  /** The creator that the transaction names, if its signature or certificate is invalid. */
  readonly claimedCreator?: string | null;
  /** Stages that may have been shorter than the evidence shows. */
  readonly stagesInDoubt?: readonly (keyof BareTrace['stages'])[];
  /** Read conflicts that peers reported. */
  readonly conflicts: readonly (ReadConflict & { readonly record: string })[];
  /** Transactions that wrote keys which this transaction had read. */
  readonly writers: readonly KeyWriter[];
  /** Blocks after the first record of a transaction that is in no block. */
  readonly laterBlocks: readonly BlockSummary[];
  /** The blocks from the start of the transaction are missing. */
  readonly lacksFirstBlocks?: boolean;
  /** A collector receives the channel's blocks as they are made. */
  readonly hasLiveBlocks?: boolean;
  /** Differences between endorsers' results that a gateway peer reported. */
  readonly differences: readonly Difference[];
  /** Endorse and broadcast edges without a response. `edge` is the edge's `seq`. */
  readonly unanswered: readonly { readonly edge: number; readonly step: 'endorse' | 'broadcast' }[];
  /** Records whose raw times contradict causality. */
  readonly skewRecords: readonly string[];
  readonly isAmbiguous: boolean;
  readonly ambiguousRecords: readonly string[];
  /** The transaction's records that come from blocks, and its validation records. */
  readonly validationRecords: readonly string[];
  /** Missing and altered records of the participating nodes at the time of the transaction. */
  readonly streamBreaks: readonly StreamBreak[];
  /** Records of the transaction and its block whose hash chain was not verified. */
  readonly uncheckedRecords?: readonly UncheckedRecord[];
}

/** The calls and the block's edges together, in order of time. */
export const allEdges = (
  { edges, blockEdges }: TraceWithoutFindings,
  matches: (edge: Edge) => boolean = () => true,
): Edge[] =>
  edges
    .concat(blockEdges)
    .filter(matches)
    .toSorted((a, b) => a.seq - b.seq);
