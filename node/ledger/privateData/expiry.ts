import { sha256 } from '#base/sha256.ts';
import { dataKey, decodeWrites, hashKey, keepWrites, missingKey, ofExpiryKey, purgedBy } from './privateDataEntries.ts';
import type { DataPlace, MissingList } from './privateDataEntries.ts';
import { type Database, key, KeyReader, type Operation, rangeOf } from './privateDatabase.ts';

/** Maximum number of operations in one write. */
const BATCH = 10_000;
const LISTS: readonly MissingList[] = ['prioritized', 'deprioritized', 'ineligible'];

/** Collects operations and writes them in batches. */
class Batches {
  readonly #db: Database;
  #operations: Operation[] = [];

  constructor(db: Database) {
    this.#db = db;
  }

  async add(operations: readonly Operation[]): Promise<void> {
    this.#operations.push(...operations);
    if (this.#operations.length >= BATCH) {
      await this.flush();
    }
  }

  async flush(): Promise<void> {
    await this.#db.batch(this.#operations);
    this.#operations = [];
  }
}

const drop = (at: Uint8Array): Operation => ({ type: 'del', key: at });

/** Removes data that expires with `block` or before. If a crash interrupts it, the next run removes the rest. */
export async function expireUpTo(db: Database, block: number): Promise<void> {
  const batches = new Batches(db);
  for await (const at of db.keys({ gte: key('e'), lt: key('e', block + 1) })) {
    const { kind, place } = ofExpiryKey(at);
    const operations = [drop(at)];
    if (kind === 'd') {
      const rwset = await db.get(dataKey(place));
      operations.push(drop(dataKey(place)), ...(rwset === undefined ? [] : hashKeysOf(place, rwset).map(drop)));
    } else if (kind === 'm') {
      operations.push(...LISTS.map((list) => drop(missingKey(list, place.block, place.namespace, place.collection))));
    } else {
      const prefix = key('k', place.block, place.tx, place.namespace, place.collection);
      for await (const one of db.keys(rangeOf(prefix))) {
        operations.push(drop(one));
      }
    }
    await batches.add(operations);
  }
  await batches.flush();
}

function hashKeysOf(place: DataPlace, rwset: Uint8Array): readonly Uint8Array[] {
  return decodeWrites(rwset)
    .getWritesList()
    .map((write) => hashKey(place, sha256(write.getKey())));
}

const HASH_BYTES = 32;

/** Purged keys, and the versions of them that were stored. */
interface PurgeCounts {
  readonly keys: number;
  readonly records: number;
}

/** Is notified of private data that is removed because chaincode has purged it. */
export interface PurgeAudit {
  /** Called before each removal, so that no removal goes unrecorded after a crash. */
  removing(channelId: string, place: DataPlace, key: string): void;
  removed(channelId: string, counts: PurgeCounts): void;
}

/** Removes purged keys from the write sets that contain them. */
export async function applyPurges(
  db: Database,
  onRemove: (place: DataPlace, key: string) => void,
): Promise<PurgeCounts> {
  const counts = { keys: 0, records: 0 };
  for await (const [at, marker] of db.iterator(rangeOf(key('t')))) {
    const reader = new KeyReader(at);
    const [namespace, collection] = [reader.name(), reader.name()];
    const keyHash = reader.rest();
    const prefix = key('h', namespace, collection, keyHash);
    for await (const [found, name] of db.iterator(rangeOf(prefix))) {
      const where = new KeyReader(found);
      where.name();
      where.name();
      where.bytes(keyHash.length || HASH_BYTES);
      const place = { namespace, collection, block: where.number(), tx: where.number() };
      if (purgedBy(marker, place)) {
        const rwset = await db.get(dataKey(place));
        const text = Buffer.from(name).toString();
        onRemove(place, text);
        counts.records++;
        // Writes each set immediately, because the next key may be in the same set and must not restore this one.
        const rest = rwset && keepWrites(decodeWrites(rwset), (write) => write.getKey() !== text);
        await db.batch([drop(found), ...(rest ? [{ type: 'put' as const, key: dataKey(place), value: rest }] : [])]);
      }
    }
    await db.del(at);
    counts.keys++;
  }
  return counts;
}
