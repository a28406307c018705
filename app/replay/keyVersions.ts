import type { StatementSync } from 'node:sqlite';
import { DatabaseSync } from '#base/sqlite.ts';
import { type BlockView, MAX_BLOCK_TRANSACTIONS } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import type { KeyModification } from '#node/ledger/history/keyHistory.ts';
import { deletes } from '#fabric/protos/deletions.ts';
import type { Height } from '#fabric/state/height.ts';
import { encodeMetadata } from '#fabric/state/stateMetadata.ts';

/** A height as one number. */
export const positionOf = ({ block, tx }: Height): number => block * MAX_BLOCK_TRANSACTIONS + tx;

export const heightOf = (position: number): Height => ({
  block: Math.floor(position / MAX_BLOCK_TRANSACTIONS),
  tx: position % MAX_BLOCK_TRANSACTIONS,
});

/** A write of a value or of metadata. Null deletes it. */
export interface Change {
  readonly position: number;
  readonly bytes: Uint8Array | null;
}

/** Columns of a value's row, for the history of its key. */
interface Written extends Change {
  readonly txId: string;
  readonly seconds: number;
  readonly nanos: number;
}

const SCHEMA = `
  PRAGMA journal_mode = OFF;
  PRAGMA cache_size = -8192;
  CREATE TABLE value (key, position, bytes, txId, seconds, nanos, PRIMARY KEY (key, position)) WITHOUT ROWID;
  CREATE TABLE metadata (key, position, bytes, PRIMARY KEY (key, position)) WITHOUT ROWID;
  BEGIN`;
const LATEST = 'WHERE key = ? AND position < ? ORDER BY position DESC LIMIT 1';
const STATEMENTS = {
  addValue: 'INSERT OR REPLACE INTO value VALUES (?, ?, ?, ?, ?, ?)',
  addMetadata: 'INSERT OR REPLACE INTO metadata VALUES (?, ?, ?)',
  value: `SELECT position, bytes FROM value ${LATEST}`,
  written: `SELECT * FROM value ${LATEST}`,
  metadata: `SELECT position, bytes FROM metadata ${LATEST}`,
  nextKey: 'SELECT key FROM value WHERE key >= ? AND key < ? LIMIT 1',
  lastChange: `SELECT max(position) AS position FROM (SELECT key, position FROM value UNION ALL SELECT key, position FROM metadata)
    WHERE key >= ? AND key <= ? AND position < ?`,
};

const keyOf = (namespace: string, key: string): Buffer => Buffer.from(`${namespace}\0${key}`);
const endOf = (namespace: string, end: string): Buffer =>
  end === '' ? Buffer.from(`${namespace}\x01`) : keyOf(namespace, end);

/**
 * All versions of the keys of some chaincodes in one channel. They are in a temporary file, so that memory does not grow with the ledger.
 * SQLite unlinks that file as soon as it has opened it.
 */
export class KeyVersions implements Disposable {
  readonly #db = new DatabaseSync('');
  readonly #sql: Readonly<Record<keyof typeof STATEMENTS, StatementSync>>;
  readonly #chaincodes: ReadonlySet<string>;
  #nextBlock = 0;
  #completeFrom = 0;

  constructor(chaincodes: Iterable<string>) {
    this.#chaincodes = new Set(chaincodes);
    this.#db.exec(SCHEMA);
    const prepared = Object.entries(STATEMENTS).map(([name, sql]) => [name, this.#db.prepare(sql)]);
    this.#sql = Object.fromEntries(prepared) as Record<keyof typeof STATEMENTS, StatementSync>;
  }

  /** The position from which no block is missing. It is above 0 after a snapshot or a gap. */
  get completeFrom(): number {
    return this.#completeFrom;
  }

  /** Call it for each block, in their order. */
  begin({ number }: BlockView): void {
    // Block 0 contains only a configuration, so its absence is not a gap.
    if (number > Math.max(1, this.#nextBlock)) {
      this.#completeFrom = positionOf({ block: number, tx: 0 });
    }
    this.#nextBlock = number + 1;
  }

  /** Adds the writes of a valid transaction. */
  add(envelope: EnvelopeView, position: number): void {
    for (const one of envelope.transaction.action.readWriteSet.namespaces) {
      if (this.#chaincodes.has(one.namespace)) {
        this.#addWrites(one, envelope, position);
      }
    }
  }

  #addWrites(
    { namespace, writes, metadataUpdates }: NamespaceView,
    { channelHeader }: EnvelopeView,
    position: number,
  ): void {
    const { seconds = 0, nanos = 0 } = channelHeader.timestamp ?? {};
    for (const write of writes) {
      const key = keyOf(namespace, write.key);
      this.#sql.addValue.run(key, position, deletes(write) ? null : write.value, channelHeader.txId, seconds, nanos);
      if (deletes(write)) {
        this.#sql.addMetadata.run(key, position, null);
      }
    }
    for (const { key, entries } of metadataUpdates) {
      const value = this.value(namespace, key, position + 1);
      const isKnown = (value?.position ?? 0) >= this.#completeFrom;
      // Skip metadata for a key that is known not to exist, because Fabric ignores it too.
      if (!isKnown || (value?.bytes ?? null) !== null) {
        this.#sql.addMetadata.run(
          keyOf(namespace, key),
          position,
          entries.length === 0 ? null : encodeMetadata(entries),
        );
      }
    }
  }

  /** The last write of a key's value before a position. */
  value(namespace: string, key: string, before: number): Change | undefined {
    return this.#sql.value.get(keyOf(namespace, key), before) as Change | undefined;
  }

  metadata(namespace: string, key: string, before: number): Change | undefined {
    return this.#sql.metadata.get(keyOf(namespace, key), before) as Change | undefined;
  }

  /** The keys of a range that have ever had a value. No statement stays open, so several ranges can be read at a time. */
  *keys(namespace: string, start: string, end: string): Generator<string, void> {
    const [prefix, limit] = [keyOf(namespace, '').length, endOf(namespace, end)];
    for (let from = keyOf(namespace, start); ; ) {
      const row = this.#sql.nextKey.get(from, limit) as { key: Uint8Array } | undefined;
      if (row === undefined) {
        return;
      }
      from = Buffer.concat([row.key], row.key.length + 1);
      yield from.toString('utf8', prefix, row.key.length);
    }
  }

  /** The position of the last write to a range before a position; -1 if there is none. */
  lastChange(namespace: string, start: string, end: string, before: number): number {
    const row = this.#sql.lastChange.get(keyOf(namespace, start), endOf(namespace, end), before);
    return (row?.['position'] as number | null) ?? -1;
  }

  /** Newest first. */
  *history(namespace: string, key: string, before: number): Generator<KeyModification, void> {
    const find = (position: number) => this.#sql.written.get(keyOf(namespace, key), position) as Written | undefined;
    for (let row = find(before); row !== undefined; row = find(row.position)) {
      const { txId, seconds, nanos, bytes, position } = row;
      const value = bytes ?? new Uint8Array(0);
      yield { txId, timestamp: { seconds, nanos }, value, isDelete: bytes === null, height: heightOf(position) };
    }
  }

  [Symbol.dispose](): void {
    this.#db.close();
  }
}
