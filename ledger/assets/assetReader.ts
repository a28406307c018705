import type { ContentValue } from '#trace/record/contents.ts';
import type { Account } from '../names/account.ts';
import type { Decimal } from '../tables/decimal.ts';
import type { TimeRange } from '../time/period.ts';
import type {
  AssetOverview,
  DiscrepancyList,
  FlowStep,
  HolderList,
  LargestFlow,
  MappingFit,
  PatternList,
  Statement,
  Transfer,
  TransferList,
  UsedMapping,
} from './answers.ts';
import type { ChangedKey } from './applyMapping.ts';
import type { ChosenMapping } from './chooseMapping.ts';

/** Selects blocks, by number or by time, and one asset or all. */
export interface AssetScope extends TimeRange {
  readonly asset?: string | undefined;
  readonly firstBlock?: number | undefined;
  /** The last block. */
  readonly block?: number | undefined;
}

interface Paging {
  /** Defaults to 50. */
  readonly limit?: number | undefined;
  readonly cursor?: string | undefined;
}

/** `delegated`: the payer is a client other than the signer. `unidentified`: no known certificate matches the payee. `self`: the payer is the payee. */
export const TRANSFER_TYPES = ['payment', 'mint', 'burn', 'delegated', 'unidentified', 'self'] as const;

export interface TransferQuery extends AssetScope, Paging {
  /** The ID of the payer or the payee. */
  readonly account?: string | undefined;
  readonly type?: (typeof TRANSFER_TYPES)[number] | undefined;
  /** Both bounds are inclusive. */
  readonly min?: Decimal | undefined;
  readonly max?: Decimal | undefined;
  /** By position in the ledger. Defaults to `desc`. */
  readonly order?: 'asc' | 'desc' | undefined;
}

export interface HolderQuery extends Pick<AssetScope, 'asset' | 'block' | 'to'>, Paging {
  /** Within each asset, the largest come first, and accounts for which this figure is 0 are left out. Defaults to `amount`. */
  readonly sort?: 'amount' | 'paid' | 'received' | undefined;
  /** For items: each owner once, with its number of items. The asset is then the chaincode's name. */
  readonly perOwner?: boolean | undefined;
}

export interface FlowQuery extends AssetScope {
  readonly account: string;
  readonly direction: 'back' | 'forward';
  /** The transaction to continue from, as `block:txIndex`. Without it, all transfers of the account count. */
  readonly at?: string | undefined;
  /** Defaults to 10. */
  readonly limit?: number | undefined;
}

export type LedgerPosition = Pick<Transfer, 'block' | 'txIndex'>;

/** A write of a key that had an earlier version, which is the last one that FTL knows. */
export interface ReplacedVersion extends Omit<ChangedKey, 'before'> {
  readonly earlier: LedgerPosition & { readonly value: ContentValue | null };
  /** False if another chaincode called this one. */
  readonly isCalledByClient: boolean;
}

/** The assets of one chaincode. Accounts are given by their IDs. */
export interface AssetReader {
  readonly mapping: UsedMapping;
  /** Undefined unless FTL guessed the mapping. */
  readonly fit: MappingFit | undefined;
  /** The mapping with all its rules. */
  readonly wholeMapping: ChosenMapping;
  /** The accounts that have this ID, common name or identity. An account with this very ID comes first. */
  accounts(text: string): Account[];
  overview(scope: AssetScope): AssetOverview;
  transfers(query: TransferQuery): TransferList;
  holders(query: HolderQuery): HolderList;
  statement(account: string, scope: AssetScope): Statement;
  flows(query: FlowQuery): FlowStep;
  /** The pairs of accounts between which most of the asset was paid. */
  largestFlows(scope: AssetScope & { readonly asset: string }, limit: number): LargestFlow[];
  patterns(scope: AssetScope): PatternList;
  discrepancies(scope: AssetScope): DiscrepancyList;
  /** The versions that these transactions replaced in the chaincode. */
  replacedVersions(transactions: readonly LedgerPosition[]): ReplacedVersion[];
}
