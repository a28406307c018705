import { createHash, type Hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { decodeHeight, encodeHeight, type Height } from '#fabric/state/height.ts';
import { MemoryStateDatabase } from './memoryStateDatabase.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { StateError } from '#fabric/state/stateError.ts';
import { decodeStoredValue, encodeStoredValue } from './storedValue.ts';

/**
 * A file with the complete in-memory state, so that a restart replays only later blocks. Format: `FTLSTATE1\n`, then for each key three
 * fields (namespace, key, stored value), each preceded by its length (4 bytes, big-endian). The file ends with a length that no field
 * has, the savepoint, and the SHA-256 of everything before. Keys are in any order, and may be repeated with the same value.
 */
const MAGIC = Buffer.from('FTLSTATE1\n');
/** A length that no field has. It marks the savepoint. */
const END = 0xffff_ffff;
const HASH_BYTES = 32;
const READ_BYTES = 1024 * 1024;
/** The size of one write. Encoding this much takes about a millisecond, and commits continue during each write. */
const WRITE_BYTES = 64 * 1024;
/** Longer than any field in a block can be. */
const MAX_FIELD = 256 * 1024 * 1024;

/**
 * Writes the current state to a new file, which replaces the old one after it is synced to disk. Blocks may be committed meanwhile.
 *
 * @returns the savepoint of the file; null (and no file) for state without any block
 * @throws StateError `io`
 */
export async function writeStateCheckpoint(state: MemoryStateDatabase, file: string): Promise<Height | null> {
  const entries = state.unordered();
  // Takes the snapshot first, before any other code can run.
  const first = entries.next();
  const savepoint = await state.savepoint();
  const temporary = `${file}.new`;
  try {
    if (savepoint === null) {
      return null;
    }
    const handle = await open(temporary, 'w');
    try {
      const digest = createHash('sha256');
      let parts: Uint8Array[] = [MAGIC];
      let size = 0;
      const flush = async (): Promise<void> => {
        const bytes = Buffer.concat(parts);
        digest.update(bytes);
        await handle.writeFile(bytes);
        parts = [];
        size = 0;
      };
      for (let item = first; item.done !== true; item = entries.next()) {
        const { namespace, key, value, metadata, version } = item.value;
        for (const field of [Buffer.from(namespace), Buffer.from(key), encodeStoredValue(value, metadata, version)]) {
          parts.push(lengthOf(field.length), field);
          size += field.length + 4;
        }
        if (size > WRITE_BYTES) {
          await flush();
        }
      }
      parts.push(lengthOf(END), encodeHeight(savepoint));
      await flush();
      await handle.writeFile(digest.digest());
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(temporary, file);
    await syncFolder(dirname(file));
    return savepoint;
  } catch (cause) {
    await rm(temporary, { force: true });
    throw cause instanceof StateError ? cause : new StateError('io', `cannot write ${file}`, { cause });
  } finally {
    entries.return();
  }
}

/**
 * Loads the state from a checkpoint, or returns null if there is no file.
 * @throws StateError `corrupt` for a truncated or altered file (then rebuild the state from block 0), `io`
 */
export async function readStateCheckpoint(file: string): Promise<MemoryStateDatabase | null> {
  const state = new MemoryStateDatabase();
  const reader = new CheckpointReader(file);
  try {
    if (!(await reader.start())) {
      return null;
    }
    // The savepoint is at the end of the file, so it is known only after `load` has read all entries.
    const savepoint = { block: -1, tx: -1 };
    await state.load(reader.entries(savepoint), savepoint);
    return state;
  } catch (cause) {
    throw cause instanceof StateError ? cause : new StateError('io', `cannot read ${file}`, { cause });
  } finally {
    reader.close();
  }
}

class CheckpointReader {
  readonly #stream: ReturnType<typeof createReadStream>;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #digest: Hash = createHash('sha256');
  #rest: Buffer = Buffer.alloc(0);

  constructor(file: string) {
    this.#stream = createReadStream(file, { highWaterMark: READ_BYTES });
    this.#chunks = this.#stream.iterator() as AsyncIterator<Buffer>;
  }

  /** False if there is no file. */
  async start(): Promise<boolean> {
    try {
      if (Buffer.compare(await this.#take(MAGIC.length), MAGIC) !== 0) {
        throw new StateError('corrupt', 'the file is not a state checkpoint');
      }
      return true;
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
        return false;
      }
      throw error;
    }
  }

  /** Sets `savepoint` at the end, after the checksum of the file was verified. */
  async *entries(savepoint: { block: number; tx: number }): AsyncGenerator<VersionedEntry, void> {
    for (let length = await this.#length(); length !== END; length = await this.#length()) {
      const namespace = (await this.#field(length)).toString();
      const key = (await this.#field(await this.#length())).toString();
      const { value, metadata, version } = decodeStoredValue(await this.#field(await this.#length()));
      yield { namespace, key, value, metadata, version };
    }
    const block = await this.#orderedNumber();
    const tx = await this.#orderedNumber();
    const { height } = decodeHeight(Buffer.concat([block, tx]));
    const expected = this.#digest.digest();
    const told = await this.#raw(HASH_BYTES);
    if (Buffer.compare(told, expected) !== 0 || this.#rest.length > 0 || (await this.#chunks.next()).done !== true) {
      throw new StateError('corrupt', 'the state checkpoint was modified');
    }
    savepoint.block = height.block;
    savepoint.tx = height.tx;
  }

  close(): void {
    this.#stream.destroy();
  }

  async #length(): Promise<number> {
    return (await this.#take(4)).readUInt32BE();
  }

  #field(length: number): Promise<Buffer> {
    if (length > MAX_FIELD) {
      throw new StateError('corrupt', 'a field of the state checkpoint is too long');
    }
    return this.#take(length);
  }

  async #orderedNumber(): Promise<Buffer> {
    const size = await this.#take(1);
    return Buffer.concat([size, await this.#take(Math.min(size[0] as number, 9))]);
  }

  async #take(length: number): Promise<Buffer> {
    const bytes = await this.#raw(length);
    this.#digest.update(bytes);
    return bytes;
  }

  async #raw(length: number): Promise<Buffer> {
    if (this.#rest.length < length) {
      const parts = [this.#rest];
      for (let size = this.#rest.length; size < length; ) {
        const step = await this.#chunks.next();
        if (step.done === true) {
          throw new StateError('corrupt', 'unexpected end of the state checkpoint');
        }
        parts.push(step.value);
        size += step.value.length;
      }
      this.#rest = Buffer.concat(parts);
    }
    const bytes = this.#rest.subarray(0, length);
    this.#rest = this.#rest.subarray(length);
    return bytes;
  }
}

function lengthOf(length: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(length);
  return bytes;
}
