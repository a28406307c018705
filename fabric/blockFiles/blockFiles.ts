import { constants } from 'node:fs';
import { type FileHandle, mkdir, open, readdir, stat, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import {
  ARCHIVED_SUFFIX,
  type ArchivedFile,
  type ArchiveReader,
  readArchivedFile,
  writeArchivedFile,
} from './archivedFile.ts';
import { BlockStoreError } from './blockStoreError.ts';

const PREFIX = 'blockfile_';
/** Maximum number of files open for reading, not counting the last one. */
const MAX_OPEN = 8;

/** Fabric's name for file `number`: `blockfile_` and at least six digits. */
export function blockFileName(number: number): string {
  return `${PREFIX}${String(number).padStart(6, '0')}`;
}

/** One error for all the ways in which a file system reports a short read. */
function short(file: number, offset: number): BlockStoreError {
  return new BlockStoreError('corrupt', `${blockFileName(file)} ends before byte ${offset}`);
}

/**
 * The files `blockfile_000000`, `blockfile_000001`, … of one channel. Reads at any offset, appends to the last file. A file that was
 * dropped from the disk is read from object storage.
 */
export class BlockFiles {
  readonly folder: string;
  readonly #readers = new Map<number, Promise<FileHandle>>();
  /** Evicted file handles that may still have reads in progress. They are closed later. */
  readonly #retired: { readonly file: number; readonly handle: Promise<FileHandle> }[] = [];
  readonly #archive: ArchiveReader | null;
  /** The most recently used descriptions of archived files. */
  readonly #archived = new BoundedMap<number, ArchivedFile>(MAX_OPEN);
  #hasArchived = false;
  #writer: { readonly file: number; readonly handle: FileHandle } | null = null;

  constructor(folder: string, archive: ArchiveReader | null = null) {
    this.folder = folder;
    this.#archive = archive;
  }

  /** Whether any file has a copy in object storage, as of `count`. */
  get hasArchived(): boolean {
    return this.#hasArchived;
  }

  path(file: number): string {
    return join(this.folder, blockFileName(file));
  }

  /**
   * The number of files, including those in object storage.
   * @throws BlockStoreError `missing_file` if a file between the first and the last is missing
   */
  async count(): Promise<number> {
    const names = await readdir(this.folder);
    const local = new Set(numbersIn(names, ''));
    const archived = numbersIn(names, ARCHIVED_SUFFIX);
    this.#hasArchived = archived.length > 0;
    const there = new Set([...local, ...archived]);
    for (let number = 0; number < there.size; number++) {
      // The last file must be on the disk, because it is never dropped.
      if (!(number === there.size - 1 ? local : there).has(number)) {
        throw new BlockStoreError('missing_file', `${blockFileName(number)} is missing in ${this.folder}`);
      }
    }
    return there.size;
  }

  /** The size of a file in bytes, or 0 if it does not exist. */
  async size(file: number): Promise<number> {
    return (await this.localSize(file)) ?? (await this.archived(file))?.size ?? 0;
  }

  /** Null if the file is not on the disk. */
  async localSize(file: number): Promise<number | null> {
    return (await stat(this.path(file)).catch(nullIfMissing))?.size ?? null;
  }

  /** The description of a file's copy in object storage, or null if it has none. @throws BlockStoreError `corrupt` */
  async archived(file: number): Promise<ArchivedFile | null> {
    const found = this.#archived.get(file) ?? (await readArchivedFile(this.path(file)));
    if (found !== null) {
      this.#archived.set(file, found);
    }
    return found;
  }

  /** Records durably that the file has a verified copy. */
  async setArchived(file: number, archived: ArchivedFile): Promise<void> {
    await writeArchivedFile(this.path(file), archived);
    this.#archived.delete(file);
    this.#hasArchived = true;
  }

  /** Removes an archived file from the disk. Closes its handles, which would keep its space. */
  async drop(file: number): Promise<void> {
    await unlink(this.path(file));
    const handles = this.#retired.filter((one) => one.file === file).map(({ handle }) => handle);
    const current = this.#readers.get(file);
    this.#readers.delete(file);
    await Promise.all([...handles, ...(current === undefined ? [] : [current])].map(closeQuietly));
  }

  /** @throws BlockStoreError `corrupt` if the file ends too early */
  async read(file: number, offset: number, length: number): Promise<Uint8Array> {
    const bytes = await this.readUpTo(file, offset, length);
    if (bytes.length < length) {
      throw short(file, offset + length);
    }
    return bytes;
  }

  /** Reads up to `length` bytes, fewer at the end of the file. */
  async readUpTo(file: number, offset: number, length: number): Promise<Uint8Array> {
    try {
      return await this.#readLocal(file, offset, length);
    } catch (error) {
      // Try object storage only after the local read has failed, which also covers a file that was dropped during the read.
      const archived = (await this.localSize(file)) === null ? await this.archived(file) : null;
      if (archived === null) {
        throw error;
      }
      if (this.#archive === null) {
        throw new BlockStoreError(
          'archived',
          `blocks ${archived.first} to ${archived.last} of ${this.folder} are only in object storage, which is not configured here. \`ftl ledger archive restore\` downloads them`,
        );
      }
      return this.#archive.read(archived, offset, length);
    }
  }

  async #readLocal(file: number, offset: number, length: number): Promise<Uint8Array> {
    const handle = await this.#reader(file);
    const bytes = new Uint8Array(length);
    let done = 0;
    while (done < length) {
      const { bytesRead } = await handle.read(bytes, done, length - done, offset + done);
      if (bytesRead === 0) {
        break;
      }
      done += bytesRead;
    }
    return done === length ? bytes : bytes.subarray(0, done);
  }

  /** Opens a file for appending. Syncs the folder for a new file, then syncs and closes the previous file. */
  async startWriting(file: number): Promise<void> {
    if (this.#writer !== null) {
      await this.#writer.handle.sync();
      await this.#writer.handle.close();
      this.#writer = null;
    }
    await mkdir(this.folder, { recursive: true });
    const handle = await open(this.path(file), constants.O_RDWR | constants.O_CREAT, 0o640);
    this.#writer = { file, handle };
    await syncFolder(this.folder);
  }

  /** Writes at an offset in the current file. */
  async write(bytes: Uint8Array, offset: number): Promise<void> {
    const { handle } = this.#writing;
    let done = 0;
    while (done < bytes.length) {
      done += (await handle.write(bytes, done, bytes.length - done, offset + done)).bytesWritten;
    }
  }

  /** Syncs the current file. */
  async sync(): Promise<void> {
    await this.#writing.handle.datasync();
  }

  /** Truncates the current file and syncs it. */
  async truncate(size: number): Promise<void> {
    const { handle } = this.#writing;
    await handle.truncate(size);
    await handle.sync();
  }

  async close(): Promise<void> {
    const handles = [...this.#readers.values(), ...this.#retired.map(({ handle }) => handle)];
    this.#readers.clear();
    this.#retired.length = 0;
    await Promise.all(handles.map(closeQuietly));
    await this.#writer?.handle.close();
    this.#writer = null;
  }

  get #writing(): { readonly file: number; readonly handle: FileHandle } {
    if (this.#writer === null) {
      throw new BlockStoreError('closed', 'no block file is open for writing');
    }
    return this.#writer;
  }

  #reader(file: number): Promise<FileHandle> {
    const known = this.#readers.get(file);
    if (known !== undefined) {
      this.#readers.delete(file);
      this.#readers.set(file, known);
      return known;
    }
    const opened = open(this.path(file), constants.O_RDONLY).catch((cause: unknown) => {
      this.#readers.delete(file);
      throw (cause as NodeJS.ErrnoException).code === 'ENOENT'
        ? new BlockStoreError('missing_file', `${blockFileName(file)} is missing in ${this.folder}`, { cause })
        : cause;
    });
    this.#readers.set(file, opened);
    if (this.#readers.size > MAX_OPEN) {
      const [oldest] = this.#readers.keys();
      this.#retire(oldest as number);
    }
    return opened;
  }

  /** Closes the oldest of the evicted handles, whose reads ended long ago. */
  #retire(file: number): void {
    this.#retired.push({ file, handle: this.#readers.get(file) as Promise<FileHandle> });
    this.#readers.delete(file);
    for (const { handle } of this.#retired.splice(0, this.#retired.length - MAX_OPEN)) {
      void closeQuietly(handle);
    }
  }
}

/** The handle is read-only, so no data is lost if it cannot be closed. */
function closeQuietly(opened: Promise<FileHandle>): Promise<void> {
  return opened.then((handle) => handle.close()).catch(() => undefined);
}

function numbersIn(names: readonly string[], suffix: string): readonly number[] {
  return names.flatMap((name) => {
    const [, number, rest] = /^blockfile_(\d{6,})(.*)$/.exec(name) ?? [];
    return rest === suffix ? [Number(number)] : [];
  });
}
