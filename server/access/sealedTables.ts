import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { tryOr } from '#base/tryOr.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import type { Topics } from '#trace/auditTopics.ts';

// A table can be named after the contents of its records, and an administrator may lack the right to see those. An export of the audit
// trail must have the very lines that were hashed, so the names cannot be left out there. Entries have them encrypted instead.

const CIPHER = 'aes-256-gcm';
const [NONCE_BYTES, TAG_BYTES] = [12, 16];
/** Names are padded to a multiple of this length, which hides their own. */
const PADDING = 48;
const HIDDEN = '(hidden)';

export function sealKeyIn(db: Database): Buffer | null {
  const key = db.get("SELECT value FROM meta WHERE name = 'seal'")?.[0] as string | undefined;
  return key === undefined ? null : Buffer.from(key, 'hex');
}

function createSealKey(db: Database): Buffer {
  const key = randomBytes(32);
  db.run("INSERT INTO meta (name, value) VALUES ('seal', ?)", key.toString('hex'));
  return key;
}

/** Changes the name in each `TYPE/NAME`. */
const withNames = (topics: Topics, change: (name: string) => string): Topics =>
  topics.table === undefined
    ? topics
    : { ...topics, table: topics.table.map((table) => table.replace(/(?<=\/).*/s, change)) };

/** Call it in the transaction that adds the entry with this number. */
export function sealTables(db: Database, seq: number, topics: Topics): Topics {
  const key = sealKeyIn(db) ?? createSealKey(db);
  return withNames(topics, (name) => {
    // The number makes each entry's text differ, so that asking for a guessed name confirms nothing.
    const nonce = createHmac('sha256', key).update(`${seq} ${name}`).digest().subarray(0, NONCE_BYTES);
    const json = Buffer.from(JSON.stringify(name));
    const padded = Buffer.alloc(Math.ceil(json.length / PADDING) * PADDING, ' ').fill(json, 0, json.length);
    const cipher = createCipheriv(CIPHER, key, nonce);
    return Buffer.concat([nonce, cipher.update(padded), cipher.final(), cipher.getAuthTag()]).toString('base64url');
  });
}

/** @param key null for a reader without the right to see contents */
export function unsealTables(key: Buffer | null, topics: Topics): Topics {
  return withNames(topics, (sealed) => (key === null ? HIDDEN : tryOr(() => unseal(key, sealed), HIDDEN)));
}

function unseal(key: Buffer, sealed: string): string {
  const bytes = Buffer.from(sealed, 'base64url');
  const decipher = createDecipheriv(CIPHER, key, bytes.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
  decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
  const padded = Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]);
  return JSON.parse(padded.toString()) as string;
}
