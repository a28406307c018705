import { Linker } from '#ledger/lineage/linker.ts';
import type { LinkedTransaction, LinkedWrite } from '#ledger/lineage/linkStore.ts';
import { Attempts, noteSkipped } from '../attempts.ts';
import { endOfStep } from '../books/bookTransactions.ts';
import { startOf } from '../indexDatabase.ts';
import { storedValue } from '../indexedLedger.ts';
import { readProgress } from '../progress.ts';
import { IndexedLinkStore } from './indexedLinkStore.ts';
import { type Linked, linkedUntil, outdatedTable, readStatistics, saveCheckpoint, trimLinks } from './linkProgress.ts';
import { readsIn } from './storedReads.ts';

/** Every few bytes of a value can be a link, so a step takes far fewer bytes than one that copies them. A gentle step takes even fewer. */
const stepBytes = (transactions: number): number => Math.min(256 << 10, 128 * transactions);

type WriteRow = [
  place: number,
  id: number,
  key: string,
  value: string | null,
  read: number | null,
  isFirst: number,
  previous: number | null,
];

const WRITES = `SELECT version.place, name.id, key, value, read, name.place = version.place,
    (SELECT max(place) FROM version AS earlier WHERE earlier.name = version.name AND earlier.place < version.place)
  FROM version CROSS JOIN name ON name.id = version.name
  WHERE version.place >= ? AND version.place < ? AND +name.chaincode = ? ORDER BY version.place`;

/** Derives the lineage links of a chaincode step by step, by passing its copied transactions to `Linker` in ledger order. */
export class LinkJob {
  readonly #linked: Linked;
  /** What the previous step left. Its caches are valid only if nobody else has changed the links since. */
  #paused: { store: IndexedLinkStore; linker: Linker; until: number; deletions: number } | undefined;

  constructor(linked: Linked) {
    this.#linked = linked;
  }

  /** Links the next few transactions. Returns whether more follow, up to `lastBlock`. */
  step(lastBlock: number, limit: number): boolean {
    const linked = this.#linked;
    const { db } = linked;
    const paused = this.#paused;
    this.#paused = undefined;
    if (linkedUntil(linked) >= startOf(lastBlock + 1)) {
      return false;
    }
    if (trimLinks(linked)) {
      return true;
    }
    const step = db.write(() => {
      const { held, deletions } = readProgress(db);
      const [start, end] = [linkedUntil(linked), startOf(Math.min(held, lastBlock) + 1)];
      // Another process may have gone back to an earlier checkpoint just now.
      if (start >= end || outdatedTable(linked) !== undefined) {
        return { hasMore: start < end };
      }
      const isCurrent = paused?.until === start && paused.deletions === deletions;
      const store = isCurrent ? paused.store : new IndexedLinkStore(linked, start === 0);
      const linker = isCurrent ? paused.linker : new Linker(store, readStatistics(linked));
      const until = endOfStep(linked, start, end, limit, stepBytes(limit));
      this.#link(linker, this.#transactions(start, until));
      store.endStep();
      saveCheckpoint(linked, until, linker.statistics);
      return { hasMore: until < end, paused: { store, linker, until, deletions } };
    });
    this.#paused = step.paused;
    return step.hasMore;
  }

  #link(linker: Linker, transactions: readonly LinkedTransaction[]): void {
    const { db } = this.#linked;
    using attempts = new Attempts(db, 'lineage');
    for (const transaction of transactions) {
      if (attempts.run(transaction.place, () => linker.add(transaction)) !== true) {
        linker.noteSkipped(transaction);
        noteSkipped(db, transaction.place, 'lineage');
      }
    }
  }

  #transactions(start: number, end: number): LinkedTransaction[] {
    const { db, chaincode } = this.#linked;
    const writes = Map.groupBy(db.all(WRITES, start, end, chaincode) as WriteRow[], ([place]) => place);
    const sql = 'SELECT place, creator, reads FROM tx WHERE place >= ? AND place < ? ORDER BY place';
    const rows = writes.size === 0 ? [] : (db.all(sql, start, end) as [number, string | null, string | null][]);
    return rows.flatMap(([place, signer, reads]) => {
      const own = writes.get(place);
      return own === undefined ? [] : { place, signer, writes: own.map(toWrite), reads: readsIn(reads, chaincode) };
    });
  }
}

const toWrite = ([, id, key, value, read, isFirst, previous]: WriteRow): LinkedWrite => ({
  id,
  key,
  value: storedValue(value),
  isFirst: isFirst === 1,
  isRead: read !== null && read > 0,
  skipsVersions: read !== null && previous !== null && read > previous,
});
