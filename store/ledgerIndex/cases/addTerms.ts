import { textsOf } from '#ledger/cases/spots.ts';
import { termsOf } from '#ledger/cases/terms.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { shouldHaveContents } from '#ledger/tables/transactionFields.ts';
import type { Database } from '../../sqlite/database/database.ts';
import { RowBuffer } from '../../sqlite/database/rowBuffer.ts';
import { Attempts } from '../attempts.ts';
import type { StoredTransaction } from '../readBlocks.ts';
import { termHash } from './termHash.ts';

/** Every few bytes of a value can be a term, so one client could otherwise fill the index. */
const MAX_TERMS = 20_000;

/** Indexes the values that occur in transactions, valid or not. Requires a write transaction. */
export function addTerms(db: Database, transactions: readonly StoredTransaction[]): void {
  const terms = new RowBuffer(db, 'INSERT OR IGNORE INTO term (place, hash)');
  const unsearched = new RowBuffer(db, 'INSERT OR IGNORE INTO unsearched (place, kind)');
  using attempts = new Attempts(db, 'cases');
  for (const transaction of transactions) {
    const { place } = transaction;
    const omitted = new Set<OmissionKind>();
    const hashes = attempts.run(place, () => hashesOf(transaction, omitted));
    hashes?.forEach((hash) => terms.add(place, hash));
    (hashes === null ? ['too_complex'] : [...omitted]).forEach((kind) => unsearched.add(place, kind));
  }
  terms.flush();
  unsearched.flush();
}

function hashesOf({ summary, contents, keys }: StoredTransaction, omitted: Set<OmissionKind>): Set<number> {
  const hashes = new Set<number>();
  if (contents === undefined && shouldHaveContents(summary)) {
    omitted.add('contents');
  }
  const searchable = { signer: summary.creator, contents, keys };
  for (const text of textsOf(searchable, (kind) => omitted.add(kind))) {
    if (hashes.size >= MAX_TERMS) {
      omitted.add('too_complex');
      break;
    }
    termsOf(text).forEach((term) => hashes.add(termHash(term)));
  }
  return hashes;
}
