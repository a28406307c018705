import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { recovering } from '#base/tryOr.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { Database, Row } from '#store/sqlite/database/database.ts';

/**
 * - `anchored`: it is block 0, or follows from block 0 by approved updates.
 * - `unproved`: FTL lacks its predecessor, or the update was not approved.
 * - `disowned`: the next block does not contain its hash, so it applies only to blocks that are linked to it.
 */
export type Standing = 'anchored' | 'unproved' | 'disowned';

export interface Configuration {
  readonly key: number;
  readonly number: number;
  readonly standing: Standing;
  /** Or why FTL cannot use it. */
  readonly bundle: ChannelBundle | string;
}

/** Peers that are behind need superseded ones. */
const MAX_BUNDLES = 8;
const COLUMNS = 'key, number, standing';

export const bundleOf = (block: BlockView): ChannelBundle | string =>
  recovering(
    ChannelError,
    () => ChannelBundle.fromBlock(block),
    ({ message }) => message,
  );

/** The configuration blocks of a channel that the verifier has met. */
export class Configurations {
  readonly #db: Database;
  readonly #channel: number;
  readonly #bundles = new BoundedMap<number, ChannelBundle | string>(MAX_BUNDLES);

  constructor(db: Database, channel: number) {
    this.#db = db;
    this.#channel = channel;
  }

  byKey(key: number): Configuration {
    return this.#of(this.#db.get(`SELECT ${COLUMNS} FROM configuration WHERE key = ?`, key)!);
  }

  /** The last one before a block, which need not be the one in force. */
  before(number: number): Configuration | undefined {
    const sql = `SELECT ${COLUMNS} FROM configuration WHERE channel = ? AND number < ? AND standing != 'disowned'
      ORDER BY number DESC, standing, key LIMIT 1`;
    const row = this.#db.get(sql, this.#channel, number);
    return row && this.#of(row);
  }

  /** A configuration that was unproved may become anchored when it is added again. */
  add(block: BlockView, bundle: ChannelBundle | string, standing: Standing): Configuration {
    const sql = 'SELECT key FROM configuration WHERE channel = ? AND number = ? AND hash = ?';
    const known = this.#db.get(sql, this.#channel, block.number, block.hash)?.[0] as number | undefined;
    if (known !== undefined) {
      this.#db.run("UPDATE configuration SET standing = ? WHERE key = ? AND standing = 'unproved'", standing, known);
      return this.byKey(known);
    }
    const insert = 'INSERT INTO configuration (channel, number, hash, standing, block) VALUES (?, ?, ?, ?, ?)';
    const key = this.#db.insert(insert, this.#channel, block.number, block.hash, standing, block.bytes);
    this.#bundles.set(key, bundle);
    return this.byKey(key);
  }

  /** Nobody has signed block 0 or an unproved configuration, so it may be the block that was changed. */
  disown(number: number): void {
    const sql =
      "UPDATE configuration SET standing = 'disowned' WHERE channel = ? AND number = ? AND (number = 0 OR standing = 'unproved')";
    this.#db.run(sql, this.#channel, number);
  }

  #of(row: Row): Configuration {
    const [key, number, standing] = row as [number, number, Standing];
    const read = () =>
      BlockView.fromBytes(this.#db.get('SELECT block FROM configuration WHERE key = ?', key)![0] as Uint8Array);
    return { key, number, standing, bundle: getOrMake(this.#bundles, key, () => bundleOf(read())) };
  }
}
