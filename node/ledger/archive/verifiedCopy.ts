import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { ArchiveError, type FileContent, type ObjectStore } from './objectStore.ts';

type Expected = Omit<FileContent, 'path'>;

/**
 * Resolves when the whole object was read back and equals the file. Uploads the file only if the key does not exist.
 * @throws ArchiveError `mismatch` if the key has other bytes, which stay as they are
 */
export async function ensureCopy(store: ObjectStore, key: string, content: FileContent): Promise<void> {
  const readBack = async (): Promise<void> => {
    for await (const _ of verified(store, key, content)) {
    }
  };
  try {
    await readBack();
  } catch (error) {
    if (!(error instanceof ArchiveError && error.code === 'missing')) {
      throw error;
    }
    await store.create(key, content);
    await readBack();
  }
}

/** An object, or a range of it from `offset`, in memory. @throws ArchiveError */
export async function readVerified(
  store: ObjectStore,
  key: string,
  expected: Expected,
  offset?: number,
): Promise<Uint8Array> {
  const bytes = new Uint8Array(expected.size);
  let at = 0;
  for await (const chunk of verified(store, key, expected, offset)) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}

/** Writes and syncs a file. After an error, the caller removes it. @throws ArchiveError */
export async function download(chunks: AsyncIterable<Uint8Array>, path: string): Promise<void> {
  await using handle = await open(path, 'w', 0o640);
  for await (const chunk of chunks) {
    await handle.writeFile(chunk);
  }
  await handle.sync();
}

/** Yields no more than the expected size. The bytes are right only if the iteration ends without an error. @throws ArchiveError */
export async function* verified(
  store: ObjectStore,
  key: string,
  { size, sha256 }: Expected,
  offset?: number,
): AsyncGenerator<Uint8Array, void> {
  const digest = createHash('sha256');
  let read = 0;
  for await (const chunk of store.get(key, offset === undefined ? undefined : { offset, length: size })) {
    read += chunk.length;
    if (read > size) {
      break;
    }
    digest.update(chunk);
    yield chunk;
  }
  if (read !== size || digest.digest('hex') !== sha256) {
    throw new ArchiveError(
      'mismatch',
      `object storage: ${store.name}/${key} does not have the expected bytes. It was changed or damaged`,
    );
  }
}
