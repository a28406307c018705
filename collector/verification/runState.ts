import { hash } from 'node:crypto';
import { getOrMake } from '#base/getOrMake.ts';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import type { Height } from '#fabric/state/height.ts';
import { collectionOf } from '#fabric/state/namespaces.ts';
import {
  firstPage,
  type StateKey,
  type StatePage,
  type VersionedEntry,
  type VersionedValue,
} from '#fabric/state/stateReader.ts';
import type { StateUpdate, StateUpdates } from '#fabric/state/stateUpdates.ts';
import { holdsDefinitions } from '#fabric/verification/accessedKeys.ts';
import { type KnownState, SOME_VALUE } from '#fabric/verification/knownState.ts';
import type { Database } from '#store/sqlite/database/database.ts';

/** Flags of an entry. */
const KNOWS_VERSION = 1;
const KNOWS_POLICY = 2;
const KNOWN = KNOWS_VERSION | KNOWS_POLICY;
/** A flag of an entry and of its namespace. */
const DISPUTED = 4;
/** A flag of a namespace: retention has replaced the names of some keys by hashes. */
const HAS_HASHES = 8;

const RANGE_PAGE = 256;
/** No UTF-8 text has this byte, so hashed names sort after all others. */
const HASHED = Buffer.of(0xff);
const hashedName = (key: Uint8Array): Buffer => Buffer.concat([HASHED, hash('sha256', key, 'buffer').subarray(0, 16)]);

interface Entry {
  /** Null if the key is absent or unknown. */
  readonly current: VersionedValue | null;
  readonly flags: number;
}

interface Namespace {
  readonly name: string;
  /** Null until it has a row. */
  key: number | null;
  flags: number;
  /** The entries that the current block has asked for. */
  readonly entries: Map<string, Entry>;
  readonly changed: Set<string>;
}

/** The state after the last block of a run, in the verifier's file. It keeps no values but those of definitions. */
export class RunState implements KnownState {
  readonly isWhole: boolean;
  readonly definitions = new ChaincodeDefinitions(this);
  readonly #db: Database;
  readonly #run: number;
  readonly #namespaces = new Map<string, Namespace>();
  /** The `blockToLive` of collections, by chaincode. */
  #lives = new Map<string, ReadonlyMap<string, { readonly blockToLive: number }> | null>();
  #block = 0;

  constructor(db: Database, run: number, isWhole: boolean) {
    this.#db = db;
    this.#run = run;
    this.isWhole = isWhole;
  }

  /** Must precede the questions about a block. @param withPrivateData the chaincodes whose collections it uses */
  async begin(block: number, withPrivateData: Iterable<string>): Promise<void> {
    this.#block = block;
    this.#lives = new Map();
    for (const chaincode of withPrivateData) {
      const definition = await this.definitions.find(chaincode);
      const isKnown =
        this.isWhole || holdsDefinitions(chaincode) || (definition !== null && definition.legacy !== true);
      this.#lives.set(chaincode, isKnown ? (definition?.collections.byName ?? new Map()) : null);
    }
  }

  /** Ends a block. @param time when it was written, by which retention goes */
  save(updates: StateUpdates, time: number): void {
    for (const [namespace, keys] of updates.namespaces()) {
      keys.forEach((update, key) => this.put({ namespace, key }, update));
    }
    for (const namespace of this.#namespaces.values()) {
      namespace.changed.forEach((key) => this.#write(namespace, key, time));
    }
    // Clients can name any number of namespaces.
    this.#namespaces.clear();
    this.definitions.changed(updates.public.keys());
  }

  put(name: StateKey, { value, metadata, version }: StateUpdate): void {
    const { flags } = this.#entry(name);
    const learnt = value === null || metadata !== null ? KNOWN : KNOWS_VERSION;
    this.#set(name, { current: value === null ? null : { value, metadata, version }, flags: flags | learnt });
  }

  delete(): void {
    this.#db.run('DELETE FROM entry WHERE namespace IN (SELECT key FROM namespace WHERE run = ?)', this.#run);
    this.#db.run('DELETE FROM namespace WHERE run = ?', this.#run);
  }

  async get(namespace: string, key: string): Promise<VersionedValue | null> {
    return this.#entry({ namespace, key }).current;
  }

  async getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]> {
    return keys.map((key) => this.#entry(key).current);
  }

  async getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]> {
    return keys.map((key) => this.#entry(key).current?.version ?? null);
  }

  async *range(namespace: string, start: string, end: string): AsyncGenerator<VersionedEntry> {
    const sql = `SELECT key, block, tx FROM entry WHERE namespace = ? AND key >= ? AND key < ? AND block IS NOT NULL ORDER BY key LIMIT ${RANGE_PAGE}`;
    const [{ key: id }, until] = [this.#namespace(namespace), end === '' ? HASHED : Buffer.from(end)];
    for (let from: Uint8Array | undefined = Buffer.from(start); from !== undefined; ) {
      const rows = this.#db.all(sql, id, from, until) as [Uint8Array, number, number][];
      for (const [key, block, tx] of rows) {
        yield {
          namespace,
          key: Buffer.from(key).toString(),
          value: SOME_VALUE,
          metadata: null,
          version: { block, tx },
        };
      }
      from = rows.length < RANGE_PAGE ? undefined : Buffer.concat([rows.at(-1)![0], Buffer.of(0)]);
    }
  }

  page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage> {
    return firstPage(this.range(namespace, start, end), pageSize);
  }

  mayHaveMetadata(): boolean {
    return true;
  }

  knowsVersion(key: StateKey): boolean {
    return (this.#entry(key).flags & KNOWS_VERSION) !== 0;
  }

  knowsPolicy(key: StateKey): boolean {
    return (this.#entry(key).flags & KNOWS_POLICY) !== 0;
  }

  knowsRanges(namespace: string): boolean {
    return this.isWhole && (this.#namespace(namespace).flags & HAS_HASHES) === 0;
  }

  assumeAbsent(key: StateKey): void {
    this.#set(key, { current: null, flags: this.#entry(key).flags | KNOWN });
  }

  isDisputed(key: StateKey): boolean {
    return (this.#entry(key).flags & DISPUTED) !== 0;
  }

  hasDisputes(namespace: string): boolean {
    return (this.#namespace(namespace).flags & DISPUTED) !== 0;
  }

  setDisputed(key: StateKey, isDisputed: boolean): void {
    const { current, flags } = this.#entry(key);
    if (this.isDisputed(key) === isDisputed) {
      return;
    }
    this.#set(key, { current, flags: flags ^ DISPUTED });
    const namespace = this.#namespace(collectionOf(key.namespace)?.namespace ?? key.namespace);
    namespace.flags |= DISPUTED;
    this.#db.run('UPDATE namespace SET flags = ? WHERE key = ?', namespace.flags, this.#keyOf(namespace));
  }

  #namespace(name: string): Namespace {
    return getOrMake(this.#namespaces, name, () => {
      const row = this.#db.get(
        'SELECT key, flags FROM namespace WHERE run = ? AND name = ?',
        this.#run,
        Buffer.from(name),
      );
      const [key = null, flags = 0] = (row ?? []) as number[];
      return { name, key, flags, entries: new Map(), changed: new Set() };
    });
  }

  #keyOf(namespace: Namespace): number {
    const sql = 'INSERT INTO namespace (run, name, flags) VALUES (?, ?, 0)';
    return (namespace.key ??= this.#db.insert(sql, this.#run, Buffer.from(namespace.name)));
  }

  #entry({ namespace: name, key }: StateKey): Entry {
    const namespace = this.#namespace(name);
    return getOrMake(namespace.entries, key, () => {
      const stored = this.#read(namespace, Buffer.from(key));
      const entry = this.#unlessExpired(name, stored);
      // What is unknown in one block stays so, because a write that sets only the policy then leaves no trace.
      if (entry !== stored && (entry.flags & KNOWS_VERSION) === 0) {
        namespace.changed.add(key);
      }
      return entry;
    });
  }

  #set({ namespace: name, key }: StateKey, entry: Entry): void {
    const namespace = this.#namespace(name);
    namespace.entries.set(key, entry);
    namespace.changed.add(key);
  }

  #read(namespace: Namespace, key: Uint8Array): Entry {
    const sql = 'SELECT block, tx, flags, metadata, value FROM entry WHERE namespace = ? AND key = ?';
    const row =
      this.#db.get(sql, namespace.key, key) ??
      (namespace.flags & HAS_HASHES ? this.#db.get(sql, namespace.key, hashedName(key)) : undefined);
    if (row === undefined) {
      return { current: null, flags: this.isWhole ? KNOWN : 0 };
    }
    const [block, tx, flags, metadata, value] = row as [
      number | null,
      number,
      number,
      Uint8Array | null,
      Uint8Array | null,
    ];
    return { current: block === null ? null : { version: { block, tx }, metadata, value: value ?? SOME_VALUE }, flags };
  }

  /** A peer deletes the hash of a private key after it has validated the block that follows the key's last one. */
  #unlessExpired(namespace: string, entry: Entry): Entry {
    const derived = entry.current && collectionOf(namespace);
    const collections = derived && this.#lives.get(derived.namespace);
    if (!derived || !collections) {
      return derived ? { current: null, flags: entry.flags & DISPUTED } : entry;
    }
    const life = collections.get(derived.collection)?.blockToLive ?? 0;
    const isExpired = life > 0 && this.#block > entry.current.version.block + life + 1;
    return isExpired ? { current: null, flags: entry.flags | KNOWN } : entry;
  }

  #write(namespace: Namespace, name: string, time: number): void {
    const [id, key] = [this.#keyOf(namespace), Buffer.from(name)];
    const { current, flags } = namespace.entries.get(name)!;
    const remove = 'DELETE FROM entry WHERE namespace = ? AND key = ?';
    if (namespace.flags & HAS_HASHES) {
      this.#db.run(remove, id, hashedName(key));
    }
    if (current === null && this.isWhole && flags === KNOWN) {
      this.#db.run(remove, id, key);
      return;
    }
    const isDefinition = holdsDefinitions(namespace.name);
    this.#db.run(
      'INSERT OR REPLACE INTO entry VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
      id,
      key,
      current?.version.block ?? null,
      current?.version.tx ?? null,
      flags,
      isDefinition || collectionOf(namespace.name) !== null ? null : time,
      current?.metadata ?? null,
      isDefinition ? (current?.value ?? null) : null,
    );
  }
}

/**
 * Retention: replaces the names of keys that were last written before a time by their hashes, so that their versions can still be compared.
 * @returns the number of replaced names, which is `limit` if more remain
 */
export function hashExpiredNames(db: Database, before: number, limit: number): number {
  // Only a store with retention pays for this index.
  db.exec('CREATE INDEX IF NOT EXISTS entry_time ON entry (time) WHERE time IS NOT NULL');
  const rows = db.all('SELECT namespace, key FROM entry WHERE time < ? LIMIT ?', before, limit) as [
    number,
    Uint8Array,
  ][];
  for (const [namespace, key] of rows) {
    db.run('UPDATE entry SET key = ?, time = NULL WHERE namespace = ? AND key = ?', hashedName(key), namespace, key);
  }
  for (const namespace of new Set(rows.map(([key]) => key))) {
    db.run('UPDATE namespace SET flags = flags | ? WHERE key = ?', HAS_HASHES, namespace);
  }
  return rows.length;
}
