import type { Omission } from './omission.ts';

/**
 * `writes` are the versions of a chaincode's keys. `calls` are its valid calls with their arguments and events. `invalidCalls` are the
 * calls of its invalid transactions.
 */
export const FACT_TYPES = ['writes', 'calls', 'invalidCalls'] as const;
export type FactType = (typeof FACT_TYPES)[number];

/**
 * A place is a transaction's block and index as one sortable number. `blockTime` is in microseconds. `called` is the function, with its
 * chaincode if that is another one. `call` is JSON.
 */
export type FactTransaction = [
  place: number,
  txId: string,
  time: string | null,
  signer: string | null,
  called: string | null,
  blockTime: number | null,
  call: string | null,
  code?: string,
];

/** What a write replaced: nothing, the version before it in these facts, or something that FTL may lack. */
export const REPLACED = { nothing: 0, previous: 1, unknown: 2 } as const;

/** `value` is the JSON of a `ContentValue`, or null for a deletion. `keyId` numbers the keys of the channel from 1. */
export type FactWrite = [place: number, key: string, value: string | null, replaced: number, keyId: number];

/** Values stay unparsed, because a page only passes through to the process that answers questions. */
export interface FactPage {
  readonly transactions: readonly FactTransaction[];
  readonly writes: readonly FactWrite[];
  /** The next page begins after this place. */
  readonly end: number;
}

/** The transactions of a channel, to copy them in the order of the ledger. */
export interface LedgerFacts {
  /** While it stays the same, facts are only added at the end. It differs between the views of different accounts. */
  stamp(): string;
  pages(chaincode: string, type: FactType, after: number): AsyncIterable<FactPage>;
  /** Why the facts up to a block may be incomplete. @param ofChaincode why the chaincode's valid transactions may be missing */
  omissions(chaincode: string, type: FactType, block: number, ofChaincode: readonly Omission[]): readonly Omission[];
}
