import type { FtlFields } from './record.ts';

/** The `stage` of a record whose `error` is a chaincode's own text, without the peer's wrapping message. */
export const RETURNED = 'returned';

/** System chaincodes are part of the peer, so their errors are the peer's own. */
export const SYSTEM_CHAINCODES: ReadonlySet<string | undefined> = new Set(['_lifecycle', 'cscc', 'qscc', 'lscc']);

/** The errors that chaincodes returned in a transaction. Other records of the transaction repeat these errors. */
export const returnedErrors = (records: readonly { readonly ftl: FtlFields }[]): ReadonlySet<string | undefined> =>
  new Set(
    records
      .filter(({ ftl }) => ftl.stage === RETURNED && ftl.error !== undefined && !SYSTEM_CHAINCODES.has(ftl.chaincode))
      .map(({ ftl }) => ftl.error),
  );

/** Adds the prefix by which the catalogue of causes recognises a chaincode's error. */
export const asReturned = (error: string): string => `transaction returned with failure: ${error}`;
