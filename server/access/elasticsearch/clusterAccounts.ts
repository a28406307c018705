import type { Database } from '#store/sqlite/database/database.ts';
import { AccountsError, clusterError, OutdatedAccountsError } from '../accountsError.ts';
import { idIn } from '../accountsFile.ts';
import type { AccountsStore } from '../accountsStore.ts';
import { type EntryQuery, readEntries, startOf, type StoredEntries } from '../trailTable.ts';
import type { AccountsIndex, Revision } from './accountsIndex.ts';
import { backUpCluster } from './backUpCluster.ts';
import { ClusterNotes } from './clusterNotes.ts';
import {
  addEntries,
  addSnapshot,
  CLUSTER_FORMAT,
  type Head,
  HEAD_ID,
  newGeneration,
  type Snapshot,
} from './documents.ts';
import { type OlderEntries, searchOlder } from './olderEntries.ts';
import { readAllRows, type Rows } from './tableRows.ts';
import { TablesCopy, type Trial, type Work } from './tablesCopy.ts';
import { inTurns } from './inTurns.ts';

/** For this long after the cluster was asked, the copy decides who has access. It bounds how late a server notices a disabled account. */
export const CURRENT_MS = 2500;
/** Beyond these numbers, rows and entries move out of the head. */
const MAX_CHANGES = 100;
const MAX_ENTRIES = 32;
const MAX_OPTIONAL_WRITES = 100;

const upTo = (kind: string, seq: number) => ({
  bool: { filter: [{ term: { kind } }, { range: { seq: { lte: seq } } }] },
});

/** Accounts in Elasticsearch, which any number of processes share (`documents.ts`). Reads use a copy in memory. */
export class ClusterAccounts implements AccountsStore {
  readonly location: string;
  readonly notes: ClusterNotes;
  readonly index: AccountsIndex;
  readonly #copy = new TablesCopy();
  /** The rows of accounts to which nothing was written yet. */
  readonly #emptyRows = readAllRows(this.#copy.db);
  /** What the copy holds; null until the cluster has a head. */
  #head: Head | null = null;
  #snapshot: { readonly id: string; readonly rows: Rows } | null = null;
  /** When the latest request was sent whose response confirmed the copy (`performance.now`). */
  #confirmedAt = Number.NEGATIVE_INFINITY;
  #readFailure: AccountsError | null = null;
  #writeFailure: AccountsError | null = null;
  #optionalWrites = 0;
  /** Transactions that arrive during a write are saved together by the next one. */
  readonly #commit = inTurns((works: readonly Work[]) => this.#commitAll(works));
  readonly #refresh = inTurns(() => this.#readHead());

  constructor(index: AccountsIndex) {
    this.index = index;
    this.location = index.location;
    this.notes = new ClusterNotes(index);
  }

  read<T>(work: (db: Database) => T): T | null {
    return this.#head === null ? null : work(this.#copy.db);
  }

  readKept<T>(_key: string, work: (db: Database) => T): T | null {
    return this.read(work);
  }

  requireCurrent(): void {
    // Without a head, there is nobody whom an outdated copy could let in.
    if (this.#head !== null && performance.now() - this.#confirmedAt > CURRENT_MS) {
      throw new OutdatedAccountsError(this.location);
    }
  }

  async refresh(): Promise<void> {
    await this.#refresh(null).result;
  }

  async write<T>(work: (db: Database) => T): Promise<T> {
    const { result, position } = this.#commit(work);
    const outcome = (await result)[position]!;
    if (outcome.status === 'rejected') {
      throw outcome.reason;
    }
    return outcome.value as T;
  }

  writeIfPossible(work: (db: Database) => unknown): void {
    if (this.#optionalWrites < (this.#writeFailure === null ? MAX_OPTIONAL_WRITES : 1)) {
      this.#optionalWrites++;
      const release = () => this.#optionalWrites--;
      this.write(work).then(release, release);
    }
  }

  async entries(query: EntryQuery): Promise<StoredEntries | null> {
    await this.refresh();
    const found = this.read((db) => readEntries(db, query));
    if (found === null) {
      return null;
    }
    const { start, end, entries: latest } = found;
    const isOldestFirst = query.after !== undefined;
    const limit = isOldestFirst ? query.limit : query.limit - latest.length;
    const older = await searchOlder(this.index, this.#olderEntries(), { ...query, limit });
    // Retention may have deleted entries during the search, which would look like a gap in the chain.
    await this.refresh();
    if (startOf(this.#copy.db).seq !== start.seq) {
      return this.entries(query);
    }
    return { start, end, entries: isOldestFirst ? [...older, ...latest].slice(0, limit) : [...latest, ...older] };
  }

  async tidy(): Promise<void> {
    await this.refresh();
    if (this.#head === null) {
      return;
    }
    const { generation, data } = this.#head;
    const should = [
      { range: { expires: { lt: Date.now() } } },
      upTo('entry', startOf(this.#copy.db).seq),
      upTo('snapshot', (data.snapshot?.revision ?? 0) - 1),
      { bool: { filter: { exists: { field: 'generation' } }, must_not: { term: { generation } } } },
    ];
    await this.index.deleteAll({ bool: { should } });
  }

  id(): string | null {
    return this.read(idIn);
  }

  failure(): AccountsError | null {
    if (this.#head === null) {
      return null;
    }
    if (this.#writeFailure !== null) {
      // Only a write shows that writes work again.
      this.writeIfPossible((db) => db.run("UPDATE meta SET value = value WHERE name = 'id'"));
    }
    return this.#readFailure ?? this.#writeFailure;
  }

  probe(): AccountsError | null {
    return this.failure();
  }

  backUp(path: string): Promise<void> {
    return backUpCluster(this, path);
  }

  /** Waits for the transactions that have begun. */
  async close(): Promise<void> {
    await this.#commit.idle();
    await this.index.close();
  }

  #olderEntries(): OlderEntries {
    const { generation, data } = this.#head!;
    const after = startOf(this.#copy.db).seq;
    return { generation, after, before: data.entries[0]?.seq ?? after };
  }

  async #readHead(): Promise<void> {
    try {
      for (let isAdopted = false; !isAdopted; ) {
        const [askedAt, before] = [performance.now(), this.#head];
        const head = (await this.index.get<Head>(HEAD_ID))?.['_source'] ?? null;
        const base = await this.#baseOf(head);
        // A write of this process may have overtaken the response. Otherwise, a lower revision is a restored backup.
        const isOvertaken = this.#head !== before && (head?.revision ?? 0) < this.#head!.revision;
        if (base !== null && !isOvertaken) {
          this.#adopt(head, base);
          this.#confirmedAt = askedAt;
        }
        isAdopted = base !== null;
      }
      this.#readFailure = null;
    } catch (error) {
      this.#readFailure = error instanceof AccountsError ? error : null;
      throw error;
    }
  }

  /** Returns the rows to which the head's changes apply; null if the head is outdated and its snapshot was deleted. */
  async #baseOf(head: Head | null): Promise<Rows | null> {
    if (head !== null && head.data.format > CLUSTER_FORMAT) {
      throw clusterError('newer_version', `${this.location}: a newer release of FTL wrote the accounts. Upgrade FTL.`);
    }
    const id = head?.data.snapshot?.id;
    if (id === undefined) {
      return {};
    }
    if (id === this.#snapshot?.id) {
      return this.#snapshot.rows;
    }
    const rows = (await this.index.get<Snapshot>(id))?.['_source']?.data ?? null;
    if (rows === null && (await this.index.get<Head>(HEAD_ID))?.['_source']?.data.snapshot?.id === id) {
      throw clusterError(
        'corrupt',
        `${this.location}: the document ${id} of the accounts is missing. Restore a backup.`,
      );
    }
    this.#snapshot = rows === null ? this.#snapshot : { id, rows };
    return rows;
  }

  /** Loads a head into the copy. */
  #adopt(head: Head | null, base: Rows): void {
    const known = this.#head;
    if (head === null) {
      if (known !== null) {
        this.#confirmedAt = Number.NEGATIVE_INFINITY;
        throw clusterError(
          'gone',
          `${this.location}: the index ${this.index.name} was deleted or emptied, so its accounts and its audit trail are missing. Restore a backup.`,
        );
      }
      return;
    }
    const last = known?.writes.at(-1) ?? '';
    if (head.writes.at(-1) !== last) {
      const isContinued = head.writes.includes(last) && head.data.snapshot?.id === known?.data.snapshot?.id;
      this.#copy.load(isContinued ? null : base, head.data.changes, head.data.entries);
      this.#head = head;
    }
  }

  async #commitAll(works: readonly Work[]): Promise<Trial['outcomes']> {
    try {
      const { stored, result } = await this.index.revise<Head, Trial['outcomes']>(HEAD_ID, (head) =>
        this.#nextHead(head, works),
      );
      this.#writeFailure = null;
      const base = await this.#baseOf(stored).catch(() => null);
      if (base !== null && stored !== null && stored.revision > (this.#head?.revision ?? 0)) {
        this.#adopt(stored, base);
      }
      return result;
    } catch (error) {
      this.#writeFailure = error instanceof AccountsError ? error : null;
      throw error;
    }
  }

  /** If `head` is no longer the cluster's, the result is rejected, and this runs again. */
  async #nextHead(head: Head | null, works: readonly Work[]): Promise<Revision<Head, Trial['outcomes']>> {
    const base = await this.#baseOf(head);
    if (base === null || (this.#head !== null && (head?.revision ?? 0) < this.#head.revision)) {
      // The copy never goes back here, because it may have been confirmed since. A refresh finds out which of the two is right.
      await this.refresh();
      return 'outdated';
    }
    this.#adopt(head, base);
    const trial = this.#copy.try(works);
    const result = trial.outcomes;
    const { generation = newGeneration(), revision = 0, data: earlier } = head ?? {};
    const isUnchanged =
      Object.keys(trial.changes).length === 0 && trial.entries.at(-1)?.seq === earlier?.entries.at(-1)?.seq;
    if (isUnchanged && (head !== null || result.every(({ status }) => status === 'rejected'))) {
      return { next: null, result };
    }
    let changes = { ...(earlier?.changes ?? this.#emptyRows), ...trial.changes };
    let snapshot = earlier?.snapshot ?? null;
    let { entries } = trial;
    if (Object.keys(changes).length > MAX_CHANGES) {
      const rows = Object.entries({ ...base, ...changes }).filter(([, row]) => row !== null);
      snapshot = await addSnapshot(this.index, generation, revision + 1, Object.fromEntries(rows));
      changes = {};
    }
    // Only committed entries move out, because another process may win these numbers. The last one stays for the next link.
    const committed = entries.slice(0, -1).filter(({ seq }) => seq <= (earlier?.entries.at(-1)?.seq ?? 0));
    if (committed.length >= MAX_ENTRIES) {
      await addEntries(this.index, generation, committed);
      entries = entries.slice(committed.length);
    }
    return { next: { kind: 'head', generation, data: { format: CLUSTER_FORMAT, snapshot, changes, entries } }, result };
  }
}
