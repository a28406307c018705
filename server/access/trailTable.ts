import type { SQLInputValue } from 'node:sqlite';
import type { Database } from '#store/sqlite/database/database.ts';

/** A place in the hash chain of the audit trail. */
export interface ChainLink {
  readonly seq: number;
  readonly chain: string;
}

/** A row of the table `trail`. */
export interface StoredEntry extends ChainLink {
  readonly at: number;
  readonly action: string;
  readonly actor: string | null;
  /** The entry as the JSON that was hashed. */
  readonly line: string;
}

export interface EntryQuery {
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly by?: string | undefined;
  readonly actions?: readonly string[] | undefined;
  /** Only entries with a lower number. */
  readonly before?: number | undefined;
  /** Only entries with a higher number, the oldest first. Without it, the latest are first. */
  readonly after?: number | undefined;
  readonly limit: number;
}

export interface StoredEntries {
  /** The last entry that was deleted. The hash chain continues from it. */
  readonly start: ChainLink;
  /** The last entry that was written, even if somebody has deleted it. */
  readonly end: ChainLink;
  readonly entries: readonly StoredEntry[];
}

export const ENTRIES_PER_PAGE = 1000;

export function startOf(db: Database): ChainLink {
  return JSON.parse(db.get("SELECT value FROM meta WHERE name = 'trail'")?.[0] as string) as ChainLink;
}

/**
 * The link that the next entry continues. It is also kept outside the table, so that deleting the newest entries leaves a gap, which
 * later entries do not close. FTL 0.5.0 does not update that copy.
 */
export function endOf(db: Database): ChainLink {
  const row = db.get('SELECT seq, chain FROM trail ORDER BY seq DESC LIMIT 1');
  const last = row === undefined ? startOf(db) : { seq: row[0] as number, chain: row[1] as string };
  const kept = db.get("SELECT value FROM meta WHERE name = 'end'")?.[0] as string | undefined;
  const written = kept === undefined ? last : (JSON.parse(kept) as ChainLink);
  return written.seq >= last.seq ? written : last;
}

export function setEnd(db: Database, end: ChainLink): void {
  db.run("INSERT OR REPLACE INTO meta (name, value) VALUES ('end', ?)", JSON.stringify(end));
}

export const readEntries = (db: Database, query: EntryQuery): StoredEntries => ({
  start: startOf(db),
  end: endOf(db),
  entries: selectEntries(db, query),
});

export function insertEntry(db: Database, { seq, at, action, actor, line, chain }: StoredEntry): void {
  const sql = 'INSERT INTO trail (seq, at, action, actor, line, chain) VALUES (?, ?, ?, ?, ?, ?)';
  db.run(sql, seq, at, action, actor, line, chain);
}

export function selectEntries(
  db: Database,
  { from, to, by, actions, before, after, limit }: EntryQuery,
): StoredEntry[] {
  const given: readonly (readonly [string, SQLInputValue | undefined])[] = [
    ['at >= ?', from],
    ['at < ?', to],
    ['actor = ?', by],
    ['action IN (SELECT value FROM json_each(?))', actions && JSON.stringify(actions)],
    ['seq < ?', before],
    ['seq > ?', after],
  ];
  const conditions = given.filter(([, value]) => value !== undefined);
  const where = conditions.length === 0 ? '' : `WHERE ${conditions.map(([condition]) => condition).join(' AND ')}`;
  const sql = `SELECT seq, at, action, actor, line, chain FROM trail ${where} ORDER BY seq ${after === undefined ? 'DESC' : 'ASC'} LIMIT ?`;
  return db
    .all(sql, ...conditions.map(([, value]) => value!), limit)
    .map(([seq, at, action, actor, line, chain]) => ({ seq, at, action, actor, line, chain }) as StoredEntry);
}

/** Reads all matching entries in pages, oldest first. */
export async function* entryPages(
  source: { entries(query: EntryQuery): Promise<StoredEntries | null> },
  query: Omit<EntryQuery, 'limit'>,
): AsyncGenerator<readonly StoredEntry[]> {
  for (let after = query.after ?? 0; ; ) {
    const page = (await source.entries({ ...query, after, limit: ENTRIES_PER_PAGE }))?.entries ?? [];
    yield page;
    if (page.length < ENTRIES_PER_PAGE) {
      return;
    }
    after = page.at(-1)!.seq;
  }
}
