import { setImmediate } from 'node:timers/promises';
import type { AUDIT_ACTIONS } from '#base/auditActions.ts';
import { sha256Hex } from '#base/sha256.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import type { Topics } from '#trace/auditTopics.ts';
import type { Principal } from '../http/principal.ts';
import { chainedLine, nextChain } from './auditChain.ts';
import type { AccountsStore } from './accountsStore.ts';
import { sealKeyIn, sealTables, unsealTables } from './sealedTables.ts';
import {
  type ChainLink,
  endOf,
  ENTRIES_PER_PAGE,
  entryPages,
  type EntryQuery,
  insertEntry,
  setEnd,
  startOf,
  type StoredEntry,
} from './trailTable.ts';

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
  /** Every stored entry has it, unless FTL 0.5.0 or earlier wrote the entry. */
  readonly about?: Topics;
  /** Only in the entry about an export of the trail itself. */
  readonly exported?: ExportedEntries | undefined;
}

/** Where an export begins and ends. */
export interface ExportedEntries {
  readonly first: number;
  readonly last: number;
  readonly digest: string;
}

/** The chain proves the lines between these two. */
export const exportDigest = (firstLine: string, lastLine: string): string => sha256Hex(`${firstLine}\n${lastLine}\n`);

export interface AuditEntry extends AuditEvent {
  readonly seq: number;
  /** ISO 8601 in UTC. */
  readonly at: string;
  readonly chain: string;
}

export interface AuditQuery extends EntryQuery {
  readonly actions?: readonly AuditAction[] | undefined;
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
  /** If the only fault is that the newest entries are missing, from `brokenAt` on: the number of the last of them. Otherwise null. */
  readonly deletedUpTo: number | null;
}

/** Adds an entry, in the transaction of the change that it is about. */
export function appendToTrail(db: Database, at: number, event: AuditEvent): void {
  const previous = endOf(db);
  const { action, by, via, client, subject, detail, about = {}, exported } = event;
  const seq = previous.seq + 1;
  const line = plainJson({
    seq,
    at: new Date(at).toISOString(),
    action,
    by,
    via,
    client,
    subject,
    detail,
    about: sealTables(db, seq, about),
    exported,
  });
  const chain = nextChain(previous.chain, line);
  insertEntry(db, { seq, at, action, actor: by, line, chain });
  setEnd(db, { seq, chain });
}

const lineOf = ({ line, chain }: StoredEntry): string => chainedLine(line, chain);

/** Records sign-ins, refusals, exports and changes. Entries are appended and hash-chained. Only the oldest can be deleted. */
export class AuditTrail {
  readonly #store: AccountsStore;

  constructor(store: AccountsStore) {
    this.#store = store;
  }

  /** Until there is an account or a session, nothing is recorded. Returns a promise only if the entries are not saved yet. */
  record(at: number, ...events: readonly AuditEvent[]): void | Promise<void> {
    if (this.#store.id() !== null) {
      return this.#store.write((db) => events.forEach((event) => appendToTrail(db, at, event)));
    }
  }

  async list(query: AuditQuery): Promise<AuditEntry[]> {
    return (await this.lines(query)).map(entryOf);
  }

  /** Returns a function that shows a stored entry to a reader, with or without the names of tables. */
  shownTo({ contents }: Pick<Principal, 'contents'>): (entry: AuditEntry) => AuditEntry {
    const key = contents === true ? this.#store.read(sealKeyIn) : null;
    return (entry) => (entry.about === undefined ? entry : { ...entry, about: unsealTables(key, entry.about) });
  }

  /** Returns entries as they are exported, the latest first unless `after` is set. */
  async lines(query: AuditQuery): Promise<string[]> {
    return (await this.#store.entries(query))?.entries.map(lineOf) ?? [];
  }

  /** Reads all matching entries in pages, oldest first, as the exact lines that were hashed. */
  async *pages(query: Omit<AuditQuery, 'limit'>): AsyncGenerator<readonly string[]> {
    for await (const page of entryPages(this.#store, query)) {
      yield page.map(lineOf);
    }
  }

  /** Returns the entries that match now. The caller records `exported` in the entry about the export, which is not part of the export. */
  async export(query: Omit<AuditQuery, 'limit' | 'before' | 'after'>) {
    const [firstLine] = await this.lines({ ...query, after: 0, limit: 1 });
    const [lastLine] = await this.lines({ ...query, limit: 1 });
    const exported: ExportedEntries | undefined =
      firstLine === undefined || lastLine === undefined
        ? undefined
        : { first: entryOf(firstLine).seq, last: entryOf(lastLine).seq, digest: exportDigest(firstLine, lastLine) };
    return { exported, pages: this.pages({ ...query, before: (exported?.last ?? 0) + 1 }) };
  }

  /** Recalculates the hashes of all entries, and lets other work run in between. */
  async check(): Promise<TrailCheck | null> {
    let last: ChainLink = { seq: -1, chain: '' };
    let check = { entries: 0, first: null as number | null, brokenAt: null as number | null };
    let isStartRecorded = false;
    for (;;) {
      const found = await this.#store.entries({ after: last.seq, limit: ENTRIES_PER_PAGE });
      if (found === null) {
        return null;
      }
      // Begin at the trail's start in the first round, and again if the oldest entries were deleted in the meantime.
      if (found.start.seq > last.seq) {
        last = found.start;
        check = { entries: 0, first: null, brokenAt: null };
        isStartRecorded = found.start.seq === 0;
      }
      const entries = found.entries.filter(({ seq }) => seq > last.seq);
      for (const { seq, action, line, chain } of entries) {
        // Retention records where it has made the trail start. Without that entry, somebody else has deleted the oldest entries.
        isStartRecorded ||= action === 'trail_shortened' && line.includes(`whose chain is ${found.start.chain}"`);
        const isNext = seq === last.seq + 1 && chain === nextChain(last.chain, line);
        check.brokenAt ??= isNext ? null : seq;
        check.first ??= seq;
        check.entries++;
        last = { seq, chain };
      }
      // Waiting for an empty page could take forever while other servers write.
      if (entries.length === 0 || found.entries.length < ENTRIES_PER_PAGE) {
        const { start, end } = found;
        const brokenAt = check.brokenAt ?? (isStartRecorded ? null : start.seq + 1);
        const isCut = brokenAt === null && end.seq > last.seq;
        return {
          ...check,
          last: check.entries === 0 ? null : last.seq,
          chain: last.chain,
          brokenAt: isCut ? last.seq + 1 : (brokenAt ?? (end.chain === last.chain ? null : last.seq)),
          deletedUpTo: isCut ? end.seq : null,
        };
      }
      await setImmediate();
    }
  }

  /** Deletes entries from before a time. The chain stays verifiable, because the hash of the last deleted entry is kept. */
  async shorten(before: number, at: number, actor: Actor): Promise<number> {
    const first = async (query: Omit<EntryQuery, 'limit'>) =>
      (await this.#store.entries({ ...query, limit: 1 }))?.entries[0];
    // The clock may have been set back, so deletion stops at the first entry that must be kept.
    const kept = await first({ from: before, after: 0 });
    const last = await first({ to: before, before: kept?.seq });
    if (last === undefined) {
      return 0;
    }
    const { seq, chain } = last;
    const deleted = await this.#store.write((db) => {
      // Another process may have deleted them in the meantime.
      const count = Math.max(0, seq - startOf(db).seq);
      if (count > 0) {
        db.run('DELETE FROM trail WHERE seq <= ?', seq);
        db.run("UPDATE meta SET value = ? WHERE name = 'trail'", JSON.stringify({ seq, chain }));
        const detail = `${count} entries up to number ${seq}, whose chain is ${chain}`;
        appendToTrail(db, at, { ...actor, action: 'trail_shortened', subject: null, detail });
      }
      return count;
    });
    await this.#store.tidy();
    return deleted;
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
