import { setImmediate } from 'node:timers/promises';
import type { AUDIT_ACTIONS } from '#base/auditActions.ts';
import type { Database, Row } from '#store/sqlite/database.ts';
import type { SQLInputValue } from 'node:sqlite';
import { chainedLine, nextChain } from './auditChain.ts';
import type { AccountsFile } from './accountsFile.ts';

export type AuditAction = (typeof AUDIT_ACTIONS)[number];

/** The user behind an action, and how the user was authenticated. */
export interface Actor {
  /** Null if nobody was signed in. */
  readonly by: string | null;
  /** `password`, `openid`, `certificate`, `token`, `command_line`; null if nobody was signed in. */
  readonly via: string | null;
  /** The address of the client; null for commands. */
  readonly client: string | null;
}

export interface AuditEvent extends Actor {
  readonly action: AuditAction;
  /** The account, token or address that the entry is about. */
  readonly subject: string | null;
  readonly detail: string | null;
}

export interface AuditEntry extends AuditEvent {
  readonly seq: number;
  /** ISO 8601 in UTC. */
  readonly at: string;
  readonly chain: string;
}

export interface AuditQuery {
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly by?: string | undefined;
  readonly actions?: readonly AuditAction[] | undefined;
  /** Only entries with a lower number. */
  readonly before?: number | undefined;
  /** Only entries with a higher number, the oldest first. */
  readonly after?: number | undefined;
  readonly limit: number;
}

/** The last entry that was deleted. The hash chain continues from it. */
interface Start {
  readonly seq: number;
  readonly chain: string;
}

export interface TrailCheck {
  readonly entries: number;
  /** Numbers of the first and the last entry; null if there are none. */
  readonly first: number | null;
  readonly last: number | null;
  /** The hash of the last entry. It proves all entries before it. */
  readonly chain: string;
  /** Number of the first entry that does not fit the chain; null if all do. */
  readonly brokenAt: number | null;
}

const PAGE = 1000;
const NEXT = `SELECT seq, line, chain FROM trail WHERE seq > ? ORDER BY seq LIMIT ${PAGE}`;

/** Adds an entry, in the transaction of the change that it is about. */
export function appendToTrail(db: Database, at: number, event: AuditEvent): void {
  const last = db.get('SELECT seq, chain FROM trail ORDER BY seq DESC LIMIT 1');
  const previous = last === undefined ? startOf(db) : { seq: last[0] as number, chain: last[1] as string };
  const { action, by, via, client, subject, detail } = event;
  const seq = previous.seq + 1;
  const line = plainJson({ seq, at: new Date(at).toISOString(), action, by, via, client, subject, detail });
  const values = [seq, at, action, by, line, nextChain(previous.chain, line)];
  db.run('INSERT INTO trail (seq, at, action, actor, line, chain) VALUES (?, ?, ?, ?, ?, ?)', ...values);
}

function startOf(db: Database): Start {
  return JSON.parse(db.get("SELECT value FROM meta WHERE name = 'trail'")?.[0] as string) as Start;
}

/** Records sign-ins, refusals, exports and changes. Entries are appended and hash-chained. Only the oldest can be deleted. */
export class AuditTrail {
  readonly #file: AccountsFile;

  constructor(file: AccountsFile) {
    this.#file = file;
  }

  /** Without an accounts file, nothing is recorded. */
  record(at: number, ...events: readonly AuditEvent[]): void {
    if (this.#file.read(() => true) === true) {
      this.#file.write((db) => {
        for (const event of events) {
          appendToTrail(db, at, event);
        }
      });
    }
  }

  list(query: AuditQuery): AuditEntry[] {
    return this.lines(query).map(entryOf);
  }

  /** Returns the latest entries first, unless `after` is set. */
  lines({ from, to, by, actions, before, after, limit }: AuditQuery): string[] {
    const conditions: string[] = [];
    const values: SQLInputValue[] = [];
    const add = (condition: string, ...given: readonly SQLInputValue[]): void => {
      conditions.push(condition);
      values.push(...given);
    };
    if (from !== undefined) {
      add('at >= ?', from);
    }
    if (to !== undefined) {
      add('at < ?', to);
    }
    if (by !== undefined) {
      add('actor = ?', by);
    }
    if (actions !== undefined) {
      add(`action IN (${actions.map(() => '?').join(', ')})`, ...actions);
    }
    if (before !== undefined) {
      add('seq < ?', before);
    }
    if (after !== undefined) {
      add('seq > ?', after);
    }
    const where = conditions.length === 0 ? '' : `WHERE ${conditions.join(' AND ')}`;
    const sql = `SELECT line, chain FROM trail ${where} ORDER BY seq ${after === undefined ? 'DESC' : 'ASC'} LIMIT ?`;
    const rows = this.#file.read((db) => db.all(sql, ...values, limit)) ?? [];
    return rows.map(([line, chain]) => chainedLine(line as string, chain as string));
  }

  /** Returns an entry as it is exported; null if there is no such entry, or not any longer. */
  lineAt(seq: number): string | null {
    return this.lines({ after: seq - 1, before: seq + 1, limit: 1 })[0] ?? null;
  }

  /** Recalculates the hashes of all entries, and lets other work run in between. */
  async check(): Promise<TrailCheck | null> {
    let last: Start = { seq: -1, chain: '' };
    let check = { entries: 0, first: null as number | null, brokenAt: null as number | null };
    for (;;) {
      const after = last.seq;
      const found = this.#file.read((db) => db.read(() => ({ start: startOf(db), rows: db.all(NEXT, after) })));
      if (found === null) {
        return null;
      }
      // Begin at the trail's start in the first round, and again if the oldest entries were deleted in the meantime.
      if (found.start.seq > last.seq) {
        last = found.start;
        check = { entries: 0, first: null, brokenAt: null };
      }
      const rows = (found.rows as [number, string, string][]).filter(([seq]) => seq > last.seq);
      for (const [seq, line, chain] of rows) {
        const isNext = seq === last.seq + 1 && chain === nextChain(last.chain, line);
        check.brokenAt ??= isNext ? null : seq;
        check.first ??= seq;
        check.entries++;
        last = { seq, chain };
      }
      if (rows.length === 0) {
        return { ...check, last: check.entries === 0 ? null : last.seq, chain: last.chain };
      }
      await setImmediate();
    }
  }

  /** The number of entries before a time. */
  count(before = Number.MAX_SAFE_INTEGER): number {
    return this.#file.read((db) => db.get('SELECT count(*) FROM trail WHERE at < ?', before)?.[0] as number) ?? 0;
  }

  /** Deletes entries from before a time. The chain stays verifiable, because the hash of the last deleted entry is kept. */
  shorten(before: number, at: number, actor: Actor): number {
    // The clock may have been set back, so deletion stops at the first entry that must be kept.
    const last = (db: Database): Row | undefined => {
      const kept = db.get('SELECT min(seq) FROM trail WHERE at >= ?', before)?.[0] ?? Number.MAX_SAFE_INTEGER;
      return db.get('SELECT seq, chain FROM trail WHERE seq < ? ORDER BY seq DESC LIMIT 1', kept);
    };
    if ((this.#file.read(last) ?? undefined) === undefined) {
      return 0;
    }
    return this.#file.write((db) => {
      const found = last(db);
      if (found === undefined) {
        return 0;
      }
      const [seq, chain] = found as [number, string];
      const deleted = db.run('DELETE FROM trail WHERE seq <= ?', seq);
      db.run("UPDATE meta SET value = ? WHERE name = 'trail'", JSON.stringify({ seq, chain }));
      const detail = `${deleted} entries up to number ${seq}, whose chain is ${chain}`;
      appendToTrail(db, at, { ...actor, action: 'trail_shortened', subject: null, detail });
      return deleted;
    });
  }
}

/** Reads all matching entries in pages, oldest first, as the exact lines that were hashed. */
export function* trailPages(
  trail: AuditTrail,
  query: Omit<AuditQuery, 'limit' | 'before' | 'after'>,
): Generator<readonly string[]> {
  for (let after = 0; ; ) {
    const page = trail.lines({ ...query, after, limit: PAGE });
    yield page;
    const last = page.at(-1);
    if (last === undefined || page.length < PAGE) {
      return;
    }
    after = entryOf(last).seq;
  }
}

export function entryOf(line: string): AuditEntry {
  return JSON.parse(line) as AuditEntry;
}

/** Characters that are unsafe on a terminal or reverse the following text. JSON may contain them in escaped form. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

function plainJson(value: object): string {
  return JSON.stringify(value).replace(INVISIBLE, escaped);
}

/** Escapes each UTF-16 code unit separately, because some characters consist of two. */
function escaped(text: string): string {
  const units = Array.from({ length: text.length }, (_, at) => text.charCodeAt(at).toString(16).padStart(4, '0'));
  return units.map((unit) => `\\u${unit}`).join('');
}
