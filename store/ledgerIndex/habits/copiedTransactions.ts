import { compareText } from '#base/compareText.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import type { Database } from '../../sqlite/database/database.ts';

export interface CopiedWrite {
  readonly id: number;
  readonly chaincode: string;
  readonly key: string;
  /** As the table `version` has them. */
  readonly value: string | null;
  readonly read: number | null;
  readonly isFirst: boolean;
}

export interface CopiedTransaction {
  readonly place: number;
  readonly isValid: boolean;
  readonly time: string | null;
  readonly signer: string | null;
  readonly chaincode: string | null;
  readonly called: string;
  /** The column `tx.call`, if it may have an event. */
  readonly call: string | null;
  readonly reads: string | null;
  /** Sorted by chaincode and key. */
  readonly writes: CopiedWrite[];
  readonly holes: OmissionKind[];
}

type TransactionRow = [number, string | null, ...(string | null)[]];
type WriteRow = [place: number, id: number, chaincode: string, key: string, string | null, number | null, number];

const TRANSACTIONS = `SELECT place, code, time, creator, chaincode, called, iif(instr(call, '"event":'), call, NULL), reads FROM tx
  WHERE place >= ? AND place < ? AND coalesce(code, 'VALID') = 'VALID' ORDER BY place`;
const WRITES = `SELECT version.place, name.id, chaincode, key, value, read, name.place = version.place
  FROM version CROSS JOIN name ON name.id = version.name WHERE version.place >= ? AND version.place < ?`;

/** The transactions between two places that may be valid, in the order of the ledger. */
export function copiedTransactions(db: Database, start: number, end: number): CopiedTransaction[] {
  const byPlace = new Map<number, CopiedTransaction>();
  for (const row of db.all(TRANSACTIONS, start, end) as TransactionRow[]) {
    const [place, code, time = null, signer = null, chaincode = null, called, call = null, reads = null] = row;
    const isValid = code !== null;
    byPlace.set(place, {
      place,
      isValid,
      time,
      signer,
      chaincode,
      called: called ?? '',
      call,
      reads,
      writes: [],
      holes: [],
    });
  }
  for (const [place, id, chaincode, key, value, read, isFirst] of db.all(WRITES, start, end) as WriteRow[]) {
    byPlace.get(place)?.writes.push({ id, chaincode, key, value, read, isFirst: isFirst === 1 });
  }
  for (const [place, kind] of db.all('SELECT place, kind FROM hole WHERE place >= ? AND place < ?', start, end)) {
    byPlace.get(place as number)?.holes.push(kind as OmissionKind);
  }
  const transactions = [...byPlace.values()];
  for (const { writes } of transactions) {
    writes.sort((a, b) => compareText(a.chaincode, b.chaincode) || compareText(a.key, b.key));
  }
  return transactions;
}
