import { BoundedMap } from '#base/boundedMap.ts';
import type { ArchivedFile, ArchiveReader } from '#fabric/blockFiles/archivedFile.ts';
import type { ObjectStore } from './objectStore.ts';
import { readVerified } from './verifiedCopy.ts';

/** Enough chunks for several readers that each read a file sequentially. */
const CACHED_CHUNKS = 16;

/** Reads archived block files in chunks, and compares each with the hash that the peer kept. Throws ArchiveError. */
export class ChunkReader implements ArchiveReader {
  readonly #store: ObjectStore;
  readonly #onRead: (chunk: string, error: unknown) => void;
  /** By hash, the least recently used first. */
  readonly #chunks = new BoundedMap<string, Promise<Uint8Array>>(CACHED_CHUNKS);

  /** @param onRead called after each request, with the chunk's hash and null if it succeeded */
  constructor(store: ObjectStore, onRead: (chunk: string, error: unknown) => void = () => {}) {
    this.#store = store;
    this.#onRead = onRead;
  }

  async read(file: ArchivedFile, offset: number, length: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(Math.max(0, Math.min(length, file.size - offset)));
    for (let done = 0; done < bytes.length; ) {
      const from = (offset + done) % file.chunkBytes;
      const chunk = await this.#chunk(file, offset + done - from);
      const part = chunk.subarray(from, from + bytes.length - done);
      bytes.set(part, done);
      done += part.length;
    }
    return bytes;
  }

  #chunk({ key, size, chunkBytes, chunks }: ArchivedFile, offset: number): Promise<Uint8Array> {
    const sha256 = chunks[offset / chunkBytes] ?? '';
    let chunk = this.#chunks.get(sha256);
    if (chunk === undefined) {
      chunk = readVerified(this.#store, key, { sha256, size: Math.min(chunkBytes, size - offset) }, offset);
      chunk.then(
        () => this.#onRead(sha256, null),
        (error: unknown) => {
          this.#chunks.delete(sha256);
          this.#onRead(sha256, error);
        },
      );
    }
    this.#chunks.set(sha256, chunk);
    return chunk;
  }
}
