import type { TermReader } from '#ledger/cases/termReader.ts';
import { OMISSION_KINDS } from '#ledger/tables/omission.ts';
import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import { type Database, IN_LIST } from '../../sqlite/database/database.ts';
import { blockOf, startOf, txIndexOf } from '../indexDatabase.ts';
import { termHash } from './termHash.ts';

const PLACES = 'SELECT place FROM term WHERE hash = ? AND +place < ? AND place > ? ORDER BY place LIMIT ?';
const COUNT = `SELECT count(DISTINCT place) FROM term WHERE hash ${IN_LIST} AND +place < ?`;
const STEPS = `SELECT place, id, time, code, creator, chaincode, called FROM tx WHERE place ${IN_LIST} ORDER BY place`;
/** They are not counted, because with a mask that would mean counting most of the ledger. */
const UNSEARCHED = 'SELECT 1 FROM unsearched WHERE kind = ? AND place < ?';

type Text = string | null;
type StepRow = [place: number, txId: string, time: Text, code: Text, signer: Text, chaincode: Text, called: Text];

interface Ledger extends Pick<LedgerReader, 'lastBlock' | 'omissions'> {
  read<T>(work: () => T): T;
}

/** Reads the terms that `addTerms` has stored. */
export function indexedTerms(db: Database, ledger: Ledger): TermReader {
  const end = startOf(ledger.lastBlock + 1);
  return {
    count: (terms) => ledger.read(() => db.number(COUNT, JSON.stringify(terms.map(termHash)), end)),
    steps: (terms, after, limit) =>
      ledger.read(() => {
        // One query for all terms would sort all their places, even for a first page.
        const places = new Set(terms.flatMap((term) => db.all(PLACES, termHash(term), end, after, limit).flat()));
        const first = ([...places] as number[]).toSorted((a, b) => a - b).slice(0, limit);
        return (db.all(STEPS, JSON.stringify(first)) as StepRow[]).map(
          ([place, txId, time, code, signer, chaincode, called]) => ({
            place,
            txId,
            block: blockOf(place),
            txIndex: txIndexOf(place),
            time,
            code,
            signer,
            chaincode,
            function: called,
          }),
        );
      }),
    omissions: () =>
      ledger.read(() => [
        // No chaincode has the empty name, so these are the omissions of the whole channel.
        ...ledger.omissions('', Infinity),
        ...OMISSION_KINDS.filter((kind) => db.get(UNSEARCHED, kind, end) !== undefined).map((kind) => ({ kind })),
      ]),
  };
}
