import { appendTo } from '#base/getOrMake.ts';
import {
  type Candidate,
  type EarlyMention,
  type KnownRecord,
  type LinkStore,
  MAX_CANDIDATES,
  type StoredLink,
  type Touch,
} from '#ledger/lineage/linkStore.ts';
import type { Alias } from '#ledger/lineage/recordNames.ts';
import { MAX_LINKING_FIELDS } from '#ledger/lineage/statistics.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { RowBuffer } from '../../sqlite/database/rowBuffer.ts';
import { storedValue } from '../indexedLedger.ts';
import { StepCache } from '../stepCache.ts';
import type { Linked } from './linkProgress.ts';

// The storage that `Linker` (ledger/lineage/linker.ts) uses while it derives links. Here a record is a key with its value. An alias is a
// name by which other values can refer to a record. An early mention is a name that was written before any record had it.

/** The rank of a name that no record had when it was written. */
const EARLY = 9;

type AliasRow = [rank: number, id: number, key: string, variant: number, since: number];

/** What is known about a name. */
interface Entry {
  readonly candidates: Candidate[];
  hasEarly: boolean;
}

const UNKNOWN: Entry = { candidates: [], hasEarly: false };

/** Keeps the names and links of one job. It remembers rows, so it must not be used after rows were deleted. */
export class IndexedLinkStore implements LinkStore {
  readonly #linked: Linked;
  readonly #aliases: RowBuffer;
  readonly #links: RowBuffer;
  readonly #touches: RowBuffer;
  readonly #entries = new StepCache<string, Entry>();
  readonly #named = new StepCache<number, boolean>();
  /** The early mentions of the current step, whose rows are still buffered. */
  readonly #early = new Map<string, EarlyMention[]>();
  /** While a cache has all rows, a name that it lacks needs no query. */
  #hasAllEntries: boolean;
  #hasAllNamed: boolean;

  constructor(linked: Linked, isEmpty: boolean) {
    this.#linked = linked;
    this.#hasAllEntries = isEmpty;
    this.#hasAllNamed = isEmpty;
    this.#aliases = new RowBuffer(
      linked.db,
      'INSERT OR IGNORE INTO alias (place, linked, text, rank, name, variant, mention)',
    );
    this.#links = new RowBuffer(
      linked.db,
      'INSERT INTO link (place, linked, written, name, named, field, spot, traits)',
    );
    this.#touches = new RowBuffer(linked.db, 'INSERT INTO touch (place, linked, name, variant, traits)');
  }

  endStep(): void {
    this.#aliases.flush();
    this.#links.flush();
    this.#touches.flush();
    this.#early.clear();
    this.#hasAllEntries = this.#entries.endStep() && this.#hasAllEntries;
    this.#hasAllNamed = this.#named.endStep() && this.#hasAllNamed;
  }

  candidates(text: string): readonly Candidate[] {
    return this.#entry(text).candidates;
  }

  addAlias({ text, rank }: Alias, record: KnownRecord): void {
    const { candidates } = this.#ownEntry(text);
    const at = candidates.findLastIndex((other) => other.rank <= rank) + 1;
    candidates.splice(at, 0, { record, rank });
    candidates.length = Math.min(candidates.length, MAX_CANDIDATES);
    this.#aliases.add(record.since, this.#linked.id, text, rank, record.id, record.variant, null);
  }

  earlyMentions(text: string): readonly EarlyMention[] {
    const { db, id } = this.#linked;
    const sql = 'SELECT mention FROM alias WHERE linked = ? AND text = ? AND rank = ? ORDER BY place, name';
    const stored = this.#entry(text).hasEarly ? db.all(sql, id, text, EARLY) : [];
    const all = [
      ...stored.map(([json]) => JSON.parse(json as string) as EarlyMention),
      ...(this.#early.get(text) ?? []),
    ];
    // The table keeps a record's first mention of a name, and the answer must not depend on where a step ended.
    return all.length < 2 ? all : Array.from(Map.groupBy(all, ({ by }) => by.id).values(), ([first]) => first!);
  }

  addEarlyMention(text: string, { by: { id, variant }, ...rest }: EarlyMention): void {
    const mention = { by: { id, variant }, ...rest };
    this.#ownEntry(text).hasEarly = true;
    appendTo(this.#early, text, mention);
    this.#aliases.add(mention.place, this.#linked.id, text, EARLY, id, variant, JSON.stringify(mention));
  }

  isNamed(record: number, field: number): boolean {
    const sql = 'SELECT 1 FROM link WHERE named = ? AND field = ?';
    return (
      this.#named.get(record * MAX_LINKING_FIELDS + field) ??
      (!this.#hasAllNamed && this.#linked.db.get(sql, record, field) !== undefined)
    );
  }

  addLink({ place: written, by, named, field, spot, traits }: StoredLink, place: number): void {
    this.#named.set(named * MAX_LINKING_FIELDS + field, true, 0);
    this.#links.add(place, this.#linked.id, written, by, named, field, spot, traits);
  }

  addLife(key: number, place: number): void {
    const { db, id } = this.#linked;
    const last = db.number('SELECT n FROM life WHERE name = ? ORDER BY place DESC LIMIT 1', key) || 1;
    db.run('INSERT INTO life VALUES (?, ?, ?, ?)', place, id, key, last + 1);
  }

  addTouch({ record, traits }: Touch, place: number): void {
    this.#touches.add(place, this.#linked.id, record.id, record.variant, traits);
  }

  valueAt(record: number, place: number): ContentValue | null {
    const sql = 'SELECT value FROM version WHERE name = ? AND place <= ? ORDER BY place DESC LIMIT 1';
    return storedValue(this.#linked.db.get(sql, record, place)?.[0] ?? null);
  }

  #ownEntry(text: string): Entry {
    const known = this.#entry(text);
    return known === UNKNOWN ? this.#entries.set(text, { candidates: [], hasEarly: false }, 2 * text.length) : known;
  }

  #entry(text: string): Entry {
    const known = this.#entries.get(text);
    if (known !== undefined || this.#hasAllEntries) {
      return known ?? UNKNOWN;
    }
    const sql = `SELECT rank, name, key, variant, alias.place FROM alias CROSS JOIN name ON name.id = alias.name
      WHERE linked = ? AND text = ? ORDER BY rank, name LIMIT ${MAX_CANDIDATES}`;
    const rows = this.#linked.db.all(sql, this.#linked.id, text) as AliasRow[];
    const candidates = rows
      .filter(([rank]) => rank !== EARLY)
      .map(([rank, id, key, variant, since]) => ({ rank, record: { id, key, variant, since } }));
    const entry = rows.length === 0 ? UNKNOWN : { candidates, hasEarly: candidates.length < rows.length };
    return this.#entries.set(text, entry, text.length * (1 + rows.length));
  }
}
