import type { ChosenMapping } from '#ledger/assets/chooseMapping.ts';
import type { MappingPreview } from '#ledger/assets/mappingPreview.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { indexError } from '../../errors.ts';
import type { Database } from '../../sqlite/database/database.ts';
import { blockOf, STEP_BYTES, startOf } from '../indexDatabase.ts';
import { type Extent, IndexedLedger } from '../indexedLedger.ts';
import { readProgress } from '../progress.ts';
import { BookWriter } from './bookWriter.ts';
import { listHolders } from './listHolders.ts';
import { listTransfers } from './listTransfers.ts';
import { overview } from './overview.ts';
import { Selection } from './selection.ts';
import { checkGuessedMapping } from './checkGuessedMapping.ts';

/** A preview ends with the block that reaches this many calls of the chaincode, or this many transactions of the channel. */
const MAX_CALLS = 2000;
const MAX_TRANSACTIONS = 40_000;
const HOLDERS = 20;
const TRANSFERS = 10;

/**
 * Shows what a mapping would give before it is saved. It applies the mapping to the first transactions of a chaincode, and checks it like a
 * guessed mapping. The book is written as usual, but then rolled back, so it leaves nothing in the index.
 */
export function previewBook(
  db: Database,
  extent: Extent,
  chaincode: string,
  mapping: ChosenMapping,
  names: AccountNames,
): MappingPreview {
  return db.write(() => {
    const { edition, held } = readProgress(db);
    if (extent.lastBlock > 0 && (edition !== extent.edition || held < extent.lastBlock)) {
      throw indexError('index_changed');
    }
    const start = db.number('SELECT min(place) FROM shape WHERE chaincode = ?', chaincode);
    const lastBlock = Math.min(extent.lastBlock, lastPreviewedBlock(db, chaincode, start));
    const end = startOf(lastBlock + 1);
    db.exec('SAVEPOINT preview');
    const id = db.insert('INSERT INTO book VALUES (NULL, ?, NULL, ?)', chaincode, end);
    const book = { db, id, chaincode, mapping: { ...mapping, isConfigured: false } };
    new BookWriter(book).addRange(start, end, extent);
    const { fit, refutation } = checkGuessedMapping(book);
    const selection = new Selection({ book, ledger: new IndexedLedger(db, extent), names, fit }, { block: lastBlock });
    const holders = listHolders(selection, { limit: HOLDERS, perOwner: mapping.kind === 'items' });
    const preview = {
      ...overview(selection),
      fit,
      ...(refutation && { objection: refutation.reason, objectionRule: refutation.rule }),
      omissions: holders.omissions,
      laterBlocks: extent.lastBlock - lastBlock,
      holders: holders.items,
      hasMoreHolders: holders.next !== null,
      transfers: listTransfers(selection, { limit: TRANSFERS }).items,
    };
    db.exec('ROLLBACK TO preview');
    return preview;
  });
}

function lastPreviewedBlock(db: Database, chaincode: string, start: number): number {
  const sql = 'SELECT place, size, chaincode = ? FROM tx WHERE place >= ? ORDER BY place LIMIT ?';
  let [calls, bytes] = [0, 0];
  const last = (db.all(sql, chaincode, start, MAX_TRANSACTIONS) as [number, number, number][]).find(
    ([, size, isCall], at) =>
      (calls += isCall) >= MAX_CALLS || (bytes += size) >= 2 * STEP_BYTES || at + 1 === MAX_TRANSACTIONS,
  );
  return last === undefined ? Infinity : blockOf(last[0]);
}
