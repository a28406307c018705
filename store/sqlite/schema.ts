import { StoreError } from '../errors.ts';
import { hasAddition, type Addition } from './addition.ts';
import { ARRIVALS } from './arrivals.ts';
import { BEHAVIOUR_TABLE } from './behaviour/behaviourTable.ts';
import { BLOCK_PERIODS } from './blockPeriods.ts';
import { CONTENTS_INDEX } from './contentsIndex/segments.ts';
import { type Database, LOG_BYTES } from './database.ts';
import { DEPENDENCES } from './dependences.ts';
import { moveFormerSeals } from './formerSeals.ts';
import { HISTORY_INDEXES } from './historyIndexes.ts';
import { hasIncidentTable, INCIDENT_TABLE } from './incidents.ts';
import { COLLECTED_COUNTS } from './keys/collectedBlocks.ts';
import { hasKeyTables, KEY_SCOPES, KEY_TABLES } from './keys/keyTables.ts';
import { SUMMARISE_ANEW } from './stale.ts';
import { SUM_TABLES } from './sums/sumTables.ts';
import { UNSEEN_EDGES } from './unusedEdges.ts';
import { CHANGED_TIMES } from './sums/changedTimes.ts';
import { EXPIRED_TABLES } from './expired/expiredTables.ts';

/** `PRAGMA application_id` of a store, "FTLs", which distinguishes it from other SQLite databases. */
const APPLICATION_ID = 0x46544c73;

/**
 * Version 1. For the reasons behind the design and the additions of later versions, see docs/internals/adr/0002-compact-record-store.md.
 *
 * Integer keys replace repeated values. Times are in microseconds. `data` columns are byte strings in the formats that the codecs
 * (recordTemplate.ts, summaryCodec.ts, txLists.ts) define.
 */
const VERSION_1 = `
-- Counters and settings: records, revision, facts.
CREATE TABLE meta (name TEXT PRIMARY KEY, value) WITHOUT ROWID;
CREATE TABLE checkpoint (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;

-- Interned text: record templates, identities, shapes. Never changed, never deleted.
CREATE TABLE dict (key INTEGER PRIMARY KEY, hash INTEGER NOT NULL, text TEXT NOT NULL);
CREATE INDEX dict_hash ON dict (hash);

-- Channel 0 stands for "none named".
CREATE TABLE channel (key INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE);

-- One row per transaction ID and channel. kind: 0 full ID, 1 shortened ID, 2 a full ID without a channel that a shortened ID
-- places in this channel. id: 32 bytes where it is 64 hex digits, else text. base: what the record times count from.
CREATE TABLE tx (key INTEGER PRIMARY KEY, channel INTEGER NOT NULL, kind INTEGER NOT NULL, id NOT NULL, base INTEGER NOT NULL);
-- Eight bytes find the row (and serve prefixes of up to 16 digits); the rest of the ID is compared in the row.
CREATE INDEX tx_id ON tx (CASE WHEN typeof(id) = 'blob' THEN substr(id, 1, 8) ELSE id END);
CREATE INDEX tx_text ON tx (id) WHERE typeof(id) = 'text';
-- To know quickly that there are none: shortened IDs by length, rows that shortened IDs have placed, IDs without a channel.
CREATE INDEX tx_kind ON tx (kind, length(id)) WHERE kind <> 0;
CREATE INDEX tx_without_channel ON tx (channel) WHERE channel = 0 AND kind = 0;

-- Records of scope tx, clustered by transaction. id: 8 bytes.
CREATE TABLE record (tx INTEGER NOT NULL, id BLOB NOT NULL, data BLOB NOT NULL, PRIMARY KEY (tx, id)) WITHOUT ROWID;

CREATE TABLE block (
  key INTEGER PRIMARY KEY, channel INTEGER NOT NULL, number INTEGER NOT NULL,
  base INTEGER NOT NULL, last INTEGER NOT NULL, revision INTEGER NOT NULL
);
CREATE UNIQUE INDEX block_number ON block (number, channel);
CREATE INDEX block_revision ON block (revision);
-- Records of scope block, once per block.
CREATE TABLE block_record (block INTEGER NOT NULL, id BLOB NOT NULL, data BLOB NOT NULL, PRIMARY KEY (block, id)) WITHOUT ROWID;
-- Which transactions a block holds, told by any record.
CREATE TABLE member (block INTEGER NOT NULL, tx INTEGER NOT NULL, PRIMARY KEY (block, tx)) WITHOUT ROWID;
CREATE INDEX member_tx ON member (tx);
-- Distinct lists of transactions (\`txs\`): the records of several nodes share one. Keys are never used again.
CREATE TABLE tx_list (key INTEGER PRIMARY KEY AUTOINCREMENT, block INTEGER NOT NULL, hash INTEGER NOT NULL, data BLOB NOT NULL);
CREATE INDEX tx_list_block ON tx_list (block, hash);

-- Records about a range of blocks. level: floor(log2(length)), so that a lookup needs one narrow probe per level.
CREATE TABLE range_record (
  channel INTEGER NOT NULL, level INTEGER NOT NULL, first INTEGER NOT NULL, id BLOB NOT NULL,
  last INTEGER NOT NULL, time INTEGER NOT NULL, json TEXT NOT NULL, PRIMARY KEY (channel, level, first, id)
) WITHOUT ROWID;
-- Network-scope records.
CREATE TABLE fact (id BLOB PRIMARY KEY, time INTEGER NOT NULL, content INTEGER NOT NULL, json TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX fact_content ON fact (content);
-- Records that name neither a transaction nor a block, and seals: kept, though nothing shows them.
CREATE TABLE loose (id BLOB PRIMARY KEY, time INTEGER NOT NULL, json TEXT NOT NULL) WITHOUT ROWID;

-- Streams seen, by the writer's name; and the highest block that each writer committed.
CREATE TABLE stream (name TEXT PRIMARY KEY, type TEXT, first INTEGER NOT NULL, last INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE height (channel INTEGER NOT NULL, node TEXT NOT NULL, block INTEGER NOT NULL, PRIMARY KEY (channel, node)) WITHOUT ROWID;

-- Work for refresh: transactions, and what stands for many of them (stale.ts).
CREATE TABLE dirty (tx INTEGER PRIMARY KEY);
CREATE TABLE stale (what INTEGER NOT NULL, channel INTEGER NOT NULL, first INTEGER NOT NULL, until INTEGER NOT NULL,
  PRIMARY KEY (what, channel, first, until)) WITHOUT ROWID;

-- What refresh makes of the records. started, duration, block: -1 where there is none. tie: 48 bits of the trace ID.
CREATE TABLE shape (
  key INTEGER PRIMARY KEY AUTOINCREMENT, hash INTEGER NOT NULL, channel INTEGER NOT NULL, code TEXT, chaincode TEXT, function TEXT, creator TEXT,
  search TEXT NOT NULL, json TEXT NOT NULL
);
CREATE INDEX shape_hash ON shape (hash);
CREATE TABLE edges (key INTEGER PRIMARY KEY AUTOINCREMENT, hash INTEGER NOT NULL, json TEXT NOT NULL);
CREATE INDEX edges_hash ON edges (hash);
CREATE TABLE summary (
  tx INTEGER PRIMARY KEY, revision INTEGER NOT NULL, started INTEGER NOT NULL, tie INTEGER NOT NULL, duration INTEGER NOT NULL,
  block INTEGER NOT NULL, shape INTEGER NOT NULL, edges INTEGER NOT NULL, data BLOB NOT NULL
);
-- Holds all that statistics group by.
CREATE INDEX summary_started ON summary (started, tie, shape, edges);
CREATE INDEX summary_duration ON summary (duration, tie);
CREATE INDEX summary_block ON summary (block, tie);
CREATE INDEX summary_shape ON summary (shape, started, tie);
CREATE INDEX summary_revision ON summary (revision);
`;

/** Version 2. Adds only new tables, so that they can also be created beside an older file that is read-only. */
const VERSION_2 = (schema: 'main' | 'temp') => `
-- Summaries that hold until a time, while more may still come: summary has what they are afterwards if nothing does.
CREATE TABLE ${schema}.unsettled (
  tx INTEGER PRIMARY KEY, until INTEGER NOT NULL, started INTEGER NOT NULL, tie INTEGER NOT NULL, duration INTEGER NOT NULL,
  block INTEGER NOT NULL, shape INTEGER NOT NULL, edges INTEGER NOT NULL, data BLOB NOT NULL
);
CREATE INDEX ${schema}.unsettled_until ON unsettled (until);
-- Who read or wrote a key. hash: of the key alone, whatever its chaincode. place: block and position of a write that may have
-- taken effect (keyUses.ts); 0 for anything else.
CREATE TABLE ${schema}.key_use (
  hash INTEGER NOT NULL, place INTEGER NOT NULL, tx INTEGER NOT NULL, PRIMARY KEY (hash, place, tx)
) WITHOUT ROWID;
`;

/** Version 3. A new table too. */
const VERSION_3 = (schema: 'main' | 'temp') => `
-- What people decided about what FTL shows. Never changed, never deleted. json: the entry without its number.
CREATE TABLE ${schema}.journal (seq INTEGER PRIMARY KEY, json TEXT NOT NULL);
`;

/** Version 5. A new table too. */
const VERSION_5 = (schema: 'main' | 'temp') => `
-- Spans of applications, by their own trace ID and by the transaction that they name (txId.ts). id: 8 bytes.
CREATE TABLE ${schema}.span (key INTEGER PRIMARY KEY, id BLOB NOT NULL, trace BLOB NOT NULL, tx, time INTEGER NOT NULL, json TEXT NOT NULL);
CREATE UNIQUE INDEX ${schema}.span_trace ON span (trace, time, id);
CREATE INDEX ${schema}.span_time ON span (time);
CREATE INDEX ${schema}.span_tx ON span (tx, time, id) WHERE tx IS NOT NULL;
`;

/** Version 7. */
const VERSION_7 = (schema: 'main' | 'temp') => `
-- What transactions did (contents.ts). They are no evidence, so nothing refers to the table tx. tx: as in txId.ts. id: 8 bytes.
-- numbers, texts, fields: what searches find, a line for each. They come before json, so that searches do not read it.
CREATE TABLE IF NOT EXISTS ${schema}.contents (
  key INTEGER PRIMARY KEY, tx NOT NULL, channel TEXT NOT NULL, block INTEGER NOT NULL, position INTEGER NOT NULL,
  id BLOB NOT NULL, time INTEGER NOT NULL, msp TEXT NOT NULL, numbers TEXT NOT NULL, texts TEXT NOT NULL, fields TEXT NOT NULL,
  json TEXT NOT NULL
);
CREATE UNIQUE INDEX IF NOT EXISTS ${schema}.contents_tx ON contents (tx, channel, block, position);
CREATE INDEX IF NOT EXISTS ${schema}.contents_time ON contents (time);
CREATE INDEX IF NOT EXISTS ${schema}.contents_owner ON contents (msp, channel);
`;

/** Version 8, for long histories. Each part is defined beside the code that uses it. */
const VERSION_8: readonly Addition[] = [
  ...HISTORY_INDEXES,
  CONTENTS_INDEX,
  SUM_TABLES,
  CHANGED_TIMES,
  EXPIRED_TABLES,
  BEHAVIOUR_TABLE,
  ARRIVALS,
  DEPENDENCES,
  BLOCK_PERIODS,
  COLLECTED_COUNTS,
  UNSEEN_EDGES,
];

const countDeletions = (table: string) => `
CREATE TRIGGER ${table}_deleted AFTER DELETE ON ${table} BEGIN
  UPDATE sqlite_sequence SET seq = seq + 1 WHERE name = 'deletions';
END;`;

/** Changes that need no version, because earlier releases can still read and write the file. */
const QUEUE = `
-- since, marked: the store's clock at the first and the last change that waits. priority: see dirty.ts.
ALTER TABLE dirty ADD COLUMN since INTEGER NOT NULL DEFAULT 0;
ALTER TABLE dirty ADD COLUMN marked INTEGER NOT NULL DEFAULT 0;
ALTER TABLE dirty ADD COLUMN priority INTEGER NOT NULL DEFAULT 0;
CREATE INDEX dirty_order ON dirty (priority, since);
-- Grows at its end, whereas an index of the IDs changes a page for each shortened ID.
DROP INDEX tx_text;
CREATE INDEX tx_text ON tx (kind) WHERE typeof(id) = 'text';
-- For STALE_UNDECIDED, which each block sets.
CREATE INDEX shape_without_code ON shape (channel) WHERE code IS NULL;
-- Tells connections when to clear their caches (parts.ts), whichever release deletes the rows.
INSERT INTO sqlite_sequence (name, seq) VALUES ('deletions', 0);
${['block', 'shape', 'edges'].map(countDeletions).join('')}
`;

/** Needs no version either. Only refresh and retention use it. */
const READ_BASES = `
-- For summaries that depend on the collectors' read position (core/readBasis.ts).
CREATE TABLE read_basis (tx INTEGER PRIMARY KEY, basis TEXT NOT NULL);
CREATE INDEX read_basis_order ON read_basis (basis);
`;

const hasReadBases = (db: Database): boolean =>
  db.get(`SELECT 1 FROM sqlite_schema WHERE name = 'read_basis'`) !== undefined;

/** False only for a read-only file that an earlier release wrote. */
export function hasQueue(db: Database): boolean {
  return db.get(`SELECT 1 FROM pragma_table_info('dirty') WHERE name = 'since'`) !== undefined;
}

/** Refresh also indexes the keys of the transactions (refresh.ts). */
const INDEX_KEYS_ANEW = `
INSERT OR REPLACE INTO meta (name, value) SELECT 'unindexed', max(key) FROM tx HAVING max(key) IS NOT NULL;
${SUMMARISE_ANEW}`;

/** Refresh then corrects the summaries that got log lines of another time (formerResolution.ts). */
const CHECK_SHORTENED_IDS = `
INSERT OR REPLACE INTO meta (name, value) SELECT 'untimed', (SELECT max(key) FROM tx) FROM tx WHERE kind <> 0 AND kind = 1 LIMIT 1;
`;

/** One step per version. `MIGRATIONS[0]` creates version 1 in an empty file, and `MIGRATIONS[n]` migrates version n to n + 1. */
const MIGRATIONS: readonly string[] = [
  VERSION_1,
  VERSION_2('main') + INDEX_KEYS_ANEW,
  VERSION_3('main'),
  // In version 4, the findings of summaries name the nodes that they are about, and edges may refer to those of their block (shapes.ts).
  SUMMARISE_ANEW,
  VERSION_5('main'),
  // In version 6, summaries have the state `lost`, and a fail-over is no finding.
  SUMMARISE_ANEW,
  VERSION_7('main'),
  // `migrate` adds the parts of VERSION_8 last, because they may build on the changes that have no version.
  CHECK_SHORTENED_IDS,
];
export const SCHEMA_VERSION = MIGRATIONS.length;

/** Migrates the file to the current schema. Rejects newer versions and other databases. */
export function migrate(db: Database): void {
  const version = db.number('PRAGMA user_version');
  const application = db.number('PRAGMA application_id');
  if (application !== APPLICATION_ID && (version !== 0 || db.number('SELECT count(*) FROM sqlite_schema') > 0)) {
    throw new StoreError('not_a_store', `${db.path} is the database of another program.`);
  }
  if (version > SCHEMA_VERSION) {
    throw new StoreError(
      'newer_version',
      `${db.path} has schema version ${version}, this program knows up to ${SCHEMA_VERSION}: update it.`,
    );
  }
  const lacking = () => VERSION_8.filter((addition) => !hasAddition(db, addition));
  if (db.readOnly) {
    // The file is empty, or another process is creating the store.
    if (version === 0) {
      throw new StoreError('not_a_store', `${db.path} does not contain a store yet.`);
    }
    if (version < 2) {
      db.exec(VERSION_2('temp'));
    }
    if (version < 3) {
      db.exec(VERSION_3('temp'));
    }
    if (version < 5) {
      db.exec(VERSION_5('temp'));
    }
    if (version < 7) {
      db.exec(VERSION_7('temp'));
    }
    if (!hasKeyTables(db)) {
      db.exec(KEY_TABLES('temp'));
    }
    for (const { substitute = '' } of lacking()) {
      db.exec(substitute);
    }
    return;
  }
  // Both take effect only before the first table is created.
  if (version === 0) {
    db.exec('PRAGMA page_size = 4096; PRAGMA auto_vacuum = INCREMENTAL');
  }
  if (db.path !== ':memory:') {
    db.exec('PRAGMA journal_mode = WAL');
  }
  db.exec(`PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 10000; PRAGMA journal_size_limit = ${LOG_BYTES}`);
  // Contents that a mask replaced or retention deleted must not stay in freed space. Inserts free space too, so it is always on.
  db.exec('PRAGMA secure_delete = ON');
  const isWhole = hasQueue(db) && hasKeyTables(db) && hasReadBases(db) && hasIncidentTable(db);
  if (version < SCHEMA_VERSION || !isWhole || lacking().length > 0) {
    db.write(() => {
      // Another process may have migrated the file while this one waited for the lock.
      const current = db.number('PRAGMA user_version');
      for (const step of MIGRATIONS.slice(current)) {
        db.exec(step);
      }
      if (!hasQueue(db)) {
        db.exec(QUEUE);
      }
      if (!hasKeyTables(db)) {
        db.exec(KEY_SCOPES + KEY_TABLES('main') + INDEX_KEYS_ANEW);
      }
      if (!hasReadBases(db)) {
        db.exec(READ_BASES);
      }
      if (!hasIncidentTable(db)) {
        db.exec(INCIDENT_TABLE);
      }
      for (const { create } of lacking()) {
        db.exec(typeof create === 'string' ? create : create(db));
      }
      db.exec(`PRAGMA application_id = ${APPLICATION_ID}; PRAGMA user_version = ${SCHEMA_VERSION}`);
    });
  }
  if (version === SCHEMA_VERSION) {
    moveFormerSeals(db);
  }
}
