import { getOrMake } from '#base/getOrMake.ts';
import type { Call } from '#ledger/assets/fields.ts';
import type { RecordGroup } from '#ledger/habits/answers.ts';
import {
  type ExaminedTransaction,
  type ExaminedWrite,
  type KnownRecord,
  MAX_CASE_KEYS,
  MAX_HISTORY,
  MAX_WRITES,
  type PastLedger,
} from '#ledger/habits/pastLedger.ts';
import { FieldReader, type Fields } from '#ledger/habits/recordFields.ts';
import { caseIdOf, EVENT_PARTS, groupName, groupOf } from '#ledger/habits/recordKeys.ts';
import type { FirstUse, Tally } from '#ledger/habits/tally.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { Database } from '../../sqlite/database/database.ts';
import { type Completeness, isComplete } from '../completeness.ts';
import { earlierValue } from '../earlierValue.ts';
import { startOf } from '../indexDatabase.ts';
import { storedValue } from '../indexedLedger.ts';
import { readsIn } from '../lineage/storedReads.ts';
import { chaincodesBefore, nextWritingBlock } from '../shapes.ts';
import { StepCache } from '../stepCache.ts';
import type { CopiedTransaction, CopiedWrite } from './copiedTransactions.ts';
import { markHash, Marks } from './marks.ts';

const MAX_READS = 8;
const CASES = 0;
const LAST_BLOCK = 2 ** 32;

type CachedRecord = { -readonly [Name in keyof KnownRecord]: KnownRecord[Name] };
type VersionRow = [place: number, read: number | null, exists: number, called: string | null];

const HISTORY = `SELECT place, read, value NOT NULL, called FROM version CROSS JOIN tx USING (place)
  WHERE name = ? AND place < ? ORDER BY place DESC LIMIT ${MAX_HISTORY + 1}`;

/**
 * The ledger before a transaction, read from the index. It caches what it reads, so it must be given all transactions in their order,
 * beginning with any. Its memory grows with `size`.
 */
export class IndexedPast implements PastLedger {
  readonly #db: Database;
  readonly #completeness: Completeness;
  readonly #marks: Marks;
  readonly #reader = new FieldReader();
  readonly #groups = new Map<string, RecordGroup>();
  readonly #records = new StepCache<number, CachedRecord>();
  readonly #ids = new StepCache<string, number>();
  readonly #seeds = new WeakMap<Tally, number>();
  /** By chaincode, the place before which none of its writes is missing. It is kept for one step, during which no block is copied. */
  readonly #certain = new Map<string, number>();
  #completeUntil: number | undefined;
  #transaction!: CopiedTransaction;
  #reads: readonly [chaincode: string, records: KnownRecord[]] | null = null;

  /** @param isAtStart whether the first transaction is that of the ledger */
  constructor(db: Database, completeness: Completeness, isAtStart: boolean) {
    this.#db = db;
    this.#completeness = completeness;
    this.#marks = new Marks(db, isAtStart);
  }

  get size(): number {
    return this.#reader.size + this.#groups.size;
  }

  /** Lets `observe` see a transaction and the ledger before it, and then applies its writes. */
  pass(transaction: CopiedTransaction, observe: (examined: ExaminedTransaction) => void): void {
    this.#transaction = transaction;
    this.#reads = null;
    const { place, chaincode, called, signer, time, holes } = transaction;
    const copied = transaction.writes.filter(({ key }) => !isCutKey(key));
    const writes = copied.slice(0, MAX_WRITES).map((write) => this.#examine(write));
    const hasAllWrites = holes.length === 0 && writes.length === transaction.writes.length;
    observe({ chaincode: chaincode ?? '', function: called, signer, time, writes, hasAllWrites, event: this.#event() });
    copied.forEach((write, at) => {
      // Any other record is read from the index when it is needed.
      const examined = writes[at] ?? (this.#records.get(write.id) && this.#examine(write));
      if (examined !== undefined) {
        const record = examined.record as CachedRecord;
        addStep(
          record,
          called,
          examined.before === undefined ? undefined : examined.before !== null,
          examined.after !== null,
        );
        record.place = place;
        record.fields = examined.after;
        this.#records.set(record.id, record, write.value?.length ?? 0);
      }
      const hash = write.isFirst ? markHash(CASES, examined?.record.caseId ?? caseIdOf(write.key)) : null;
      if (hash !== null && this.#marks.before(hash, place).length < MAX_CASE_KEYS) {
        this.#marks.add(hash, { place, record: write.id });
      }
    });
  }

  /** Saves the marks. Requires a write transaction. */
  endStep(): void {
    this.#marks.endStep();
    this.#records.endStep();
    this.#ids.endStep();
    this.#certain.clear();
    this.#completeUntil = undefined;
  }

  isComplete(): boolean {
    // A chaincode whose contents are not collected has no usual steps, so it cannot lack any.
    this.#completeUntil ??= chaincodesBefore(this.#db, startOf(LAST_BLOCK)).reduce((until, chaincode) => {
      const first = nextWritingBlock(this.#db, chaincode, 0, LAST_BLOCK, 'asc');
      return first === null ? until : Math.min(until, Math.max(startOf(first), this.#certainUntil(chaincode)));
    }, this.#firstGap());
    return this.#transaction.place <= this.#completeUntil;
  }

  isCurrent({ group: { chaincode }, place: since }: KnownRecord): boolean {
    const { place } = this.#transaction;
    return (
      place <= this.#certainUntil(chaincode) ||
      isComplete({ db: this.#db, chaincode }, this.#completeness, since, place)
    );
  }

  caseRecords(caseId: string): readonly KnownRecord[] {
    return this.#marks
      .before(markHash(CASES, caseId), this.#transaction.place)
      .map(({ record }) => this.#record(record));
  }

  readRecords(chaincode: string): readonly KnownRecord[] {
    if (this.#reads?.[0] !== chaincode) {
      const keys = readsIn(this.#transaction.reads, chaincode)?.[0].slice(0, MAX_READS) ?? [];
      const ids = keys.flatMap((key) => (!isCutKey(key) && this.#idOf(chaincode, key)) || []);
      this.#reads = [chaincode, ids.map((id) => this.#record(id))];
    }
    return this.#reads[1];
  }

  claim(field: Tally, text: string, record: number): FirstUse | null {
    const seed = this.#seeds.get(field) ?? this.#seeds.set(field, markHash(CASES, field.name)).get(field)!;
    const [hash, { place }] = [markHash(seed, text), this.#transaction];
    const [first = null] = this.#marks.before(hash, place);
    if (first === null) {
      this.#marks.add(hash, { place, record });
    }
    return first;
  }

  #firstGap(): number {
    const { isHidden, gaps } = this.#completeness;
    return isHidden ? 0 : gaps.reduce((first, { firstBlock }) => Math.min(first, startOf(firstBlock)), Infinity);
  }

  #certainUntil(chaincode: string): number {
    return getOrMake(this.#certain, chaincode, () =>
      Math.min(
        this.#firstGap(),
        this.#db.number('SELECT min(place) FROM hole WHERE chaincode = ?', chaincode) || Infinity,
      ),
    );
  }

  /** Whether a write replaced the known version of a record. Undefined if that is not certain. */
  #existed({ group: { chaincode }, place: since }: KnownRecord, exists: boolean, place: number, read: number | null) {
    const known = { place: since, value: exists || null };
    const certainty =
      read === null && place <= this.#certainUntil(chaincode)
        ? 'assumed'
        : earlierValue({ db: this.#db, chaincode }, this.#completeness, { place, read }, known);
    return certainty === 'unknown' ? undefined : certainty !== 'absent' && exists;
  }

  #examine({ id, chaincode, key, value, read, isFirst }: CopiedWrite): ExaminedWrite {
    const record = this.#records.get(id) ?? this.#load(id, chaincode, key, isFirst);
    const existed = this.#existed(record, record.fields !== null, this.#transaction.place, read);
    return {
      record,
      before: existed ? record.fields : existed === false ? null : undefined,
      after: this.#fields(value),
    };
  }

  #event(): ExaminedTransaction['event'] {
    const { call, chaincode } = this.#transaction;
    const event = call === null ? undefined : (JSON.parse(call) as Call).event;
    if (event === undefined || chaincode === null) {
      return null;
    }
    const group = this.#group({ chaincode, kind: event.name, parts: EVENT_PARTS });
    return { group, fields: this.#reader.read(event.payload) };
  }

  #fields(json: unknown): Fields | null {
    const value = storedValue(json);
    return value && this.#reader.read(value);
  }

  #group(group: RecordGroup): RecordGroup {
    return getOrMake(this.#groups, groupName(group), () => group);
  }

  #idOf(chaincode: string, key: string): number {
    const name = `${chaincode} ${key}`;
    const known = this.#ids.get(name);
    const id = known ?? this.#db.number('SELECT id FROM name WHERE chaincode = ? AND key = ?', chaincode, key);
    return known === undefined && id > 0 ? this.#ids.set(name, id, name.length) : id;
  }

  #record(id: number): KnownRecord {
    const known = this.#records.get(id);
    if (known !== undefined) {
      return known;
    }
    const [chaincode, key] = this.#db.get('SELECT chaincode, key FROM name WHERE id = ?', id) as [string, string];
    return this.#load(id, chaincode, key, false);
  }

  #load(id: number, chaincode: string, key: string, isNew: boolean): CachedRecord {
    const [group, caseId] = [this.#group(groupOf(chaincode, key)), caseIdOf(key)];
    const record: CachedRecord = { id, key, caseId, group, place: 0, fields: null, history: [], wasDeleted: false };
    const versions = isNew ? [] : (this.#db.all(HISTORY, id, this.#transaction.place) as VersionRow[]).toReversed();
    let exists = false;
    for (const [place, read, remains, called] of versions) {
      addStep(record, called ?? '', this.#existed(record, exists, place, read), remains === 1, exists);
      [record.place, exists] = [place, remains === 1];
    }
    const json = exists
      ? this.#db.get('SELECT value FROM version WHERE name = ? AND place = ?', id, record.place)![0]
      : null;
    record.fields = this.#fields(json);
    return this.#records.set(id, record, key.length + ((json as string | null)?.length ?? 0));
  }
}

/**
 * Adds a write to the history of a record.
 * @param existed what the write found. If the index expected something else, it lacks a write
 */
function addStep(
  record: CachedRecord,
  called: string,
  existed: boolean | undefined,
  remains: boolean,
  expected = record.fields !== null,
): void {
  const { history } = record;
  record.history =
    history !== null && existed === expected && history.length < MAX_HISTORY ? [...history, called] : null;
  record.wasDeleted ||= !remains;
}
