import { readFileSync } from 'node:fs';

/**
 * The ground truth of a recorded network, against which FTL's traces are checked. `test/truth/make/` derives it from the raw logs and
 * blocks, and shares no code with `trace/` and `collector/`.
 */

export type TruthPoint = 'gateway' | 'endorse' | 'broadcast' | 'deliver' | 'gossip' | 'commit';

/**
 * How a call is known. `log`: a line names it. `derived`: it follows from several lines, such as the orderer to which a peer was
 * subscribed. `attempt`: it was tried and failed. `unseen`: it must have happened, but no line can be matched with this transaction. FTL
 * must find only `log` and `derived` calls, but may state any of the four.
 */
export type Evidence = 'log' | 'derived' | 'attempt' | 'unseen';

export interface TruthEdge {
  readonly point: TruthPoint;
  /** The sender's participant ID, `MSP/CN`. Null if there was no sender, as for the genesis block at `peer channel join`. */
  readonly from: string | null;
  readonly to: string;
  readonly evidence: Evidence;
  /** How a block went from peer to peer: pushed, pulled by digest, or state transfer. */
  readonly way?: 'push' | 'pull' | 'transfer';
  /** UTC, microseconds (truncated), as the logs have it. Commit edges: the time of the commit. */
  readonly at?: string;
  readonly respondedAt?: string;
  readonly status?: number;
}

export interface TruthBlock {
  readonly number: number;
  /** Hex of the header's hash, taken from the next block's `previous_hash`; null for the last block. */
  readonly hash: string | null;
  /** Consensus leader that cut it; null for the genesis block. */
  readonly createdBy: string | null;
  readonly txIds: readonly string[];
  /** Peer ID → time of the `kvledger` commit line. */
  readonly commits: Readonly<Record<string, string>>;
  /** The block's deliver, gossip and commit edges, which belong to each of its transactions. */
  readonly edges: readonly TruthEdge[];
}

export interface TruthTransaction {
  readonly channel: string;
  /** The transaction's ID, or `block:<number>:<index>` if its channel header has none. */
  readonly txId: string;
  /** `full`: some log line or block has the whole ID; `prefix`: only its first 8 digits are in the evidence. */
  readonly known: 'full' | 'prefix';
  /**
   * The step of the scenario. It is `setup` for earlier transactions and configuration blocks, and `unlisted` if only a log shows the
   * transaction.
   */
  readonly step: string;
  /** HeaderType's name; null if it never reached a block. */
  readonly type: string | null;
  /** TxValidationCode's name of the first copy; null if never ordered. */
  readonly code: string | null;
  readonly block: number | null;
  readonly index: number | null;
  readonly duplicates: readonly { readonly block: number; readonly index: number; readonly code: string }[];
  /** The creator from the block. Without a block, it is `MSP/client`, or `client` if the MSP is unknown too. Null for genesis. */
  readonly creator: string | null;
  readonly creatorMsp: string | null;
  readonly chaincode: string | null;
  readonly function: string | null;
  /** The peers whose endorsements the block holds, sorted by ID. Empty if the transaction was never ordered. */
  readonly endorsers: readonly string[];
  /** The orderers that accepted the transaction, in order of time. */
  readonly orderers: readonly string[];
  readonly gateway: string | null;
  /** The edges of this transaction alone: gateway, endorse and broadcast. */
  readonly edges: readonly TruthEdge[];
}

export interface TruthLeader {
  readonly node: string;
  readonly from: string;
  /** Null: still leading at the end of the recording. */
  readonly until: string | null;
  /** `static` means a leader without an election. `killed` means that the log breaks off without a line about a stop. */
  readonly how: 'elected' | 'static' | 'consensus';
  readonly ended: 'killed' | 'stopped' | null;
}

export interface Truth {
  readonly recording: string;
  readonly channel: string;
  /** False if the logs do not show how peers passed blocks on, as at info level with block gossip enabled. */
  readonly gossipKnown: boolean;
  readonly nodes: readonly {
    readonly id: string;
    readonly kind: 'peer' | 'orderer';
    readonly address: string;
    readonly pkiId: string | null;
    /** The orderer's consenter ID. */
    readonly node: number | null;
  }[];
  readonly gossipLeaders: readonly (TruthLeader & { readonly msp: string })[];
  readonly consensusLeaders: readonly TruthLeader[];
  readonly blocks: readonly TruthBlock[];
  readonly transactions: readonly TruthTransaction[];
}

/** Returns all true edges of a transaction, including the edges of the block that holds its effective copy. */
export function edgesOf(truth: Truth, transaction: TruthTransaction): TruthEdge[] {
  const block = truth.blocks.find(({ number }) => number === transaction.block);
  return [...transaction.edges, ...(block?.edges ?? [])];
}

/** Whether an ID is `client` or `MSP/client`, which are used for a client whose certificate is not in the evidence. */
export function isUnnamedClient(id: string): boolean {
  return id === 'client' || id.endsWith('/client');
}

/** Microseconds since the epoch of an ISO 8601 time. */
export function micros(iso: string): number {
  const fraction = /\.(\d+)/.exec(iso)?.[1] ?? '';
  return Date.parse(`${iso.slice(0, 19)}Z`) * 1000 + Number(fraction.padEnd(6, '0').slice(0, 6));
}

export const RECORDINGS = ['fabric-v3.1.5', 'fabric-v2.5.9'] as const;

export function readTruth(recording: (typeof RECORDINGS)[number]): Truth {
  return JSON.parse(readFileSync(new URL(`./${recording}.json`, import.meta.url), 'utf8')) as Truth;
}
