import type { Period } from '../time/period.ts';
import type { LedgerReader } from './ledgerReader.ts';
import { addOmissions, type Omission } from './omission.ts';

/** A block, or an ISO 8601 time. Without either, it is the present. */
export interface Moment {
  readonly block?: number | undefined;
  readonly time?: string | undefined;
}

/** The last block of a moment, and why a chaincode's writes up to there may be missing. */
export function extentAt(
  ledger: LedgerReader,
  chaincode: string,
  { block, time }: Moment,
): { readonly block: number; readonly period: Period | null; readonly omissions: Omission[] } {
  const period = block === undefined && time !== undefined ? ledger.period({ to: time }, chaincode) : null;
  const wanted = block ?? period?.lastBlock;
  const omissions = addOmissions(ledger.omissions(chaincode, wanted ?? Infinity), period?.omissions ?? []);
  if ((wanted ?? 0) > ledger.lastBlock && !omissions.some(({ kind }) => kind === 'blocks' || kind === 'indexing')) {
    omissions.push({ kind: 'blocks' });
  }
  return { block: Math.min(wanted ?? Infinity, ledger.lastBlock), period, omissions };
}
