import { z } from 'zod';

export const OMISSION_KINDS = [
  /** FTL is still reading the ledger. */
  'indexing',
  /** Blocks were not collected. The count is a number of blocks. */
  'blocks',
  /** Retention has deleted blocks. */
  'retention',
  /** The contents of transactions were not collected, or were deleted. */
  'contents',
  /** The validation codes of transactions are unknown. */
  'unvalidated',
  /** The user sees only the transactions that certain organisations started. */
  'hidden',
  /** A mask hides a value. */
  'masked',
  /** A value or a key was cut. */
  'cut',
  /** Transactions have more keys or arguments than FTL records. */
  'too_many_keys',
  /** Values would cost far more to read than their size suggests, or reading them has failed. FTL has skipped them, or a part of them. */
  'too_complex',
  /** Values are binary, so their fields, or the names of their fields, are unknown. */
  'binary',
  /** Protobuf was read without a schema, so a missing field may be 0, and a number may be encoded otherwise. */
  'numbered',
  /** Values may be in the range of a filter, but are not plain numbers or unambiguous dates. */
  'uncompared',
  /** A field is missing, or is not a number. */
  'unreadable',
  /** The value that a transaction replaced is unknown, so its transfers are unknown too. */
  'earlier_value',
  /** Transactions have several payers and several payees, so the ledger does not say who paid whom. */
  'unattributed',
  /** A rule of a configured mapping has matched no transaction. */
  'unmatched',
  /** Transactions wrote balances that their transfers do not explain. */
  'unexplained',
  /** The times of transactions contradict the order of the blocks, so they may be on the other side of a period's edge. */
  'undated',
  /** Transactions may have changed holdings in a way that the mapping does not see. */
  'unmapped',
  /** The payers of transfers are not known clients, or their signers are anonymous, so nobody can tell whether the payer signed. */
  'unknown_payer',
  /** The mapping does not have both transfers and holdings, so there is nothing to compare. */
  'not_comparable',
  /** The mapping derives transfers from changes of the holdings, which do not show a transfer to oneself. */
  'derived_transfers',
  /** Transactions could not be compared with the balances, because the earlier balances are unknown. */
  'unchecked',
  /** Writes replaced an earlier version of their record, and a sum of all writes counts every version. */
  'repeated',
  /** Records were rewritten, and FTL could not compare them with their earlier versions. */
  'earlier_record',
  /** The versions that writes replaced are unknown, so their changes are unknown too. */
  'earlier_version',
  /** Transactions wrote private data of the chaincode, of which blocks have only hashes. */
  'private',
  /** The chaincode writes private data, and the mapping reads no balances. Those in the answer are computed, and may not be the real ones. */
  'private_balances',
  /** Records have the same prefix as the keys of a joined table, and its joined columns, but FTL took them for another kind. */
  'other_kind',
  /** FTL suggested the selector of a table, and has since found records of the same kind that it does not take. */
  'unselected',
  /** The answer stopped at a limit. The count is that limit. */
  'limit',
] as const;
export type OmissionKind = (typeof OMISSION_KINDS)[number];

/** A reason why a table or a sum may be incomplete. An answer without omissions is exact. */
export const Omission = z.object({
  kind: z.enum(OMISSION_KINDS),
  count: z.int().describe('How many transactions, keys or blocks it affects, if that is known').optional(),
  rules: z.array(z.string()).describe('For `unmapped`: the rules that found it').optional(),
});
export type Omission = z.infer<typeof Omission>;

/** Joins omissions that concern different blocks or transactions, so that each kind occurs once. */
export function addOmissions(...lists: readonly (readonly Omission[])[]): Omission[] {
  return Array.from(
    Map.groupBy(lists.flat(), ({ kind }) => kind),
    ([kind, own]) =>
      own.some(({ count }) => count === undefined)
        ? { kind }
        : { kind, count: own.reduce((all, { count = 0 }) => all + count, 0) },
  );
}
