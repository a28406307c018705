import { getOrMake } from '#base/getOrMake.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { ChaincodeEffects } from '#ledger/assets/applyMapping.ts';
import { effectsOf } from '#ledger/assets/transactionTransfers.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import { placeOfVersion } from '../core/keys/keyUsers.ts';
import type { Database } from '../sqlite/database/database.ts';
import { RowBuffer } from '../sqlite/database/rowBuffer.ts';
import { Attempts } from './attempts.ts';
import { addBlockClocks } from './blockDates.ts';
import { addTerms } from './cases/addTerms.ts';
import { blockOf } from './indexDatabase.ts';
import { storedReads } from './lineage/storedReads.ts';
import type { StoredTransaction } from './readBlocks.ts';
import { BlockShapes } from './shapes.ts';
import { StepCache } from './stepCache.ts';

const effectsIn = ({ contents, summary }: StoredTransaction): ChaincodeEffects[] =>
  contents === undefined ? [] : effectsOf(contents, summary.function);

const mayBeValid = ({ summary: { code } }: StoredTransaction): boolean => code === 'VALID' || code === null;

/** Adds the rows that describe a block as a whole. */
export function describeBlock(
  db: Database,
  block: number,
  transactions: readonly StoredTransaction[],
  attempts: Attempts,
): void {
  const shapes = new BlockShapes();
  const dated = transactions.map((transaction) => {
    // What an invalid transaction contains suggests no mapping and dates no block.
    if (!mayBeValid(transaction)) {
      return { summary: transaction.summary, time: null };
    }
    const { place, summary, contents, keys } = transaction;
    for (const effects of effectsIn(transaction)) {
      shapes.add(effects, summary.code === 'VALID', (read) => attempts.run(place, read));
    }
    const privateWrites =
      summary.code === 'VALID' ? keys?.writes.filter(({ collection }) => collection !== undefined) : [];
    new Set(privateWrites?.map(({ namespace }) => namespace)).forEach((chaincode) => shapes.addPrivate(chaincode));
    // A summary begins with the first log line, which may be that of a peer that was catching up.
    return { summary, time: contents?.time ?? keys?.clientTime ?? null };
  });
  addBlockClocks(db, block, dated);
  shapes.save(db, block);
}

/**
 * Writes copied transactions into the ledger index, with the versions of their keys. A transaction whose writes may be missing also gets a
 * row in the table `hole`. The writer caches the row IDs of keys, so it must not be used after rows were deleted.
 */
export class TransactionWriter {
  readonly #db: Database;
  readonly #transactions: RowBuffer;
  readonly #versions: RowBuffer;
  readonly #holes: RowBuffer;
  readonly #invalid: RowBuffer;
  /** By chaincode and key. */
  readonly #names = new Map<string, StepCache<string, number>>();

  constructor(db: Database) {
    this.#db = db;
    this.#transactions = new RowBuffer(
      db,
      'INSERT OR FAIL INTO tx (place, id, code, time, creator, chaincode, stored, size, call, reads, called)',
    );
    this.#versions = new RowBuffer(db, 'INSERT OR REPLACE INTO version (place, name, value, read)');
    this.#holes = new RowBuffer(db, 'INSERT OR IGNORE INTO hole (place, chaincode, kind)');
    this.#invalid = new RowBuffer(db, 'INSERT OR IGNORE INTO invalid (place, chaincode, lacks, call)');
  }

  /** Takes whole blocks in the order of the ledger. Requires a write transaction. */
  addBlocks(transactions: readonly StoredTransaction[]): void {
    this.add(transactions);
    using attempts = new Attempts(this.#db, 'shapes');
    for (const [block, own] of Map.groupBy(transactions, ({ place }) => blockOf(place))) {
      describeBlock(this.#db, block, own, attempts);
    }
  }

  add(transactions: readonly StoredTransaction[]): void {
    // Ledgers that have diverged can have two transactions at one position. Then nobody can tell which is valid.
    const isRival = ({ place }: StoredTransaction, at: number) => transactions[at - 1]?.place === place;
    transactions.forEach((one, at) => this.#add(one, isRival(one, at)));
    addTerms(
      this.#db,
      transactions.filter((one, at) => !isRival(one, at)),
    );
    [this.#transactions, this.#versions, this.#holes, this.#invalid].forEach((rows) => rows.flush());
    this.#names.forEach((names) => names.endStep());
  }

  #add(transaction: StoredTransaction, isRival: boolean): void {
    const { place, summary, contents, keys } = transaction;
    const { txId, code, creator, startedAt } = summary;
    const chaincode = contents?.chaincode ?? summary.chaincode;
    const effects = code === 'VALID' && !isRival ? effectsIn(transaction) : [];
    if (mayBeValid(transaction)) {
      const missing = new Set([chaincode]);
      for (const { namespace, collection, action } of keys?.writes ?? []) {
        missing.add(collection === undefined && action !== 'policy' ? namespace : null);
      }
      effects.forEach((one) => missing.delete(one.chaincode));
      missing.forEach(
        (of) => of === null || this.#addHole(place, of, code === null || isRival ? 'unvalidated' : 'contents'),
      );
    }
    if (isRival) {
      this.#db.run("INSERT OR IGNORE INTO unsearched VALUES (?, 'unvalidated')", place);
    } else {
      const call = effects.find((one) => one.call !== null)?.call;
      const json = call ? JSON.stringify(call) : null;
      const size = mayBeValid(transaction)
        ? effects.reduce((all, one) => all + this.#addWrites(transaction, one), json?.length ?? 0)
        : this.#addInvalid(transaction, chaincode);
      const stored = contents === undefined ? null : approximateTime(contents.time);
      const [time, reads] = [contents?.time ?? startedAt, storedReads(keys, effects)];
      this.#transactions.add(place, txId, code, time, creator, chaincode, stored, size, json, reads, summary.function);
    }
  }

  /** Adds the call of an invalid transaction, and returns its size in characters. No client has received its event. */
  #addInvalid({ place, summary, contents }: StoredTransaction, chaincode: string | null): number {
    const call = contents?.arguments && JSON.stringify({ function: summary.function, arguments: contents.arguments });
    const lacks: OmissionKind | null = call === undefined ? 'contents' : contents?.omitted ? 'too_many_keys' : null;
    if (chaincode !== null) {
      this.#invalid.add(place, chaincode, lacks, call ?? null);
    }
    return call?.length ?? 0;
  }

  /** Adds a transaction's writes in one chaincode, and returns their size in characters. */
  #addWrites({ place, keys }: StoredTransaction, { chaincode, writes, isTruncated }: ChaincodeEffects): number {
    if (isTruncated) {
      this.#addHole(place, chaincode, 'too_many_keys');
    }
    if (writes.some(({ key }) => isCutKey(key))) {
      this.#addHole(place, chaincode, 'cut');
    }
    const reads = new Map<string, string | null>();
    for (const { namespace, collection, key, version } of keys?.reads ?? []) {
      if (namespace === chaincode && collection === undefined) {
        reads.set(key, version);
      }
    }
    let size = 0;
    for (const { key, value } of writes) {
      const [json, read] = [value && JSON.stringify(value), reads.get(key)];
      this.#versions.add(
        place,
        this.#nameOf(place, chaincode, key),
        json,
        read === undefined ? null : placeOfVersion(read),
      );
      size += key.length + (json?.length ?? 0);
    }
    return size;
  }

  #addHole(place: number, chaincode: string, kind: OmissionKind): void {
    this.#holes.add(place, chaincode, kind);
  }

  #nameOf(place: number, chaincode: string, key: string): number {
    const names = getOrMake(this.#names, chaincode, () => new StepCache<string, number>());
    return (
      names.get(key) ??
      names.set(
        key,
        this.#db.number('SELECT id FROM name WHERE chaincode = ? AND key = ?', chaincode, key) ||
          this.#db.insert('INSERT INTO name VALUES (NULL, ?, ?, ?)', place, chaincode, key),
        key.length,
      )
    );
  }
}
