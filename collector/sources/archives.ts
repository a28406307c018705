import { createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, open, rm, statfs, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { noRoomReason } from '#base/noRoom.ts';
import { textOfError } from '#base/errorText.ts';
import { CollectorError, codeOf } from '../errors.ts';
import { chunksOf, openContent } from './contentReader.ts';
import { listFiles } from './listFiles.ts';
import { zipEntries, limitedTo } from './zipFile.ts';

export type ArchiveForm = 'tar' | 'zip';

/** Detects an archive from the start of its (decompressed) content. */
export function archiveFormOf(head: Buffer): ArchiveForm | null {
  if (head.readUInt32BE(0) === 0x504b0304) {
    return 'zip';
  }
  return head.toString('latin1', 257, 262) === 'ustar' ? 'tar' : null;
}

interface Unpacked {
  readonly folder: string;
  readonly name: string;
}

/** The share of the free space in the temporary folder that an archive may use. */
const SHARE = 0.8;
const READ_BYTES = 256 * 1024;

/** Unpacks archives to temporary folders, and deletes them when it is disposed. */
export class Archives {
  readonly #unpacked: Unpacked[] = [];

  /**
   * Unpacks the regular files of an archive.
   * @param name name of the archive for users
   * @returns the paths of the files
   * @throws CollectorError `bad_archive`
   */
  async unpack(path: string, form: ArchiveForm, name: string): Promise<readonly string[]> {
    const folder = await mkdtemp(join(tmpdir(), 'ftl-archive-'));
    this.#unpacked.push({ folder, name });
    const { bavail, bsize } = await statfs(folder);
    const target: Target = { folder, left: bavail * bsize * SHARE };
    try {
      await (form === 'zip' ? unpackZip(path, target) : unpackTar(path, target));
    } catch (cause) {
      const fault = noRoomReason(cause) === null ? 'the archive is damaged' : noSpace();
      const reason = codeOf(cause) === 'bad_archive' ? textOfError(cause) : `${fault} (${textOfError(cause)})`;
      throw new CollectorError('bad_archive', `${reason}. Unpack it first and use the files`, { cause });
    }
    return listFiles([folder], { recursive: true });
  }

  /** Returns the file name for users, such as `logs.zip/peer0.log` for an unpacked file. */
  nameOf(path: string): string {
    const from = this.#unpacked.find(({ folder }) => path.startsWith(folder));
    return from === undefined ? path : join(from.name, relative(from.folder, path));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#unpacked.map(({ folder }) => rm(folder, { recursive: true, force: true })));
  }
}

interface Target {
  readonly folder: string;
  /** Remaining bytes. */
  left: number;
}

async function unpackZip(path: string, target: Target): Promise<void> {
  await using handle = await open(path, 'r');
  for (const entry of await zipEntries(handle)) {
    await write(target, entry.name, await entry.open(), entry.modified);
  }
}

async function unpackTar(path: string, target: Target): Promise<void> {
  const { extract } = await import('tar-stream');
  const reader = await openContent(path, READ_BYTES);
  const entries = extract();
  // tar-stream does not use Node's streams, so errors must be forwarded manually.
  const source = Readable.from(chunksOf(reader));
  source.on('error', (error) => entries.destroy(error));
  source.pipe(entries);
  try {
    for await (const entry of entries) {
      const { name, type, mtime } = entry.header;
      if (type === 'file' || type === 'contiguous-file') {
        await write(target, name, entry as AsyncIterable<Uint8Array>, mtime ?? new Date());
      } else {
        entry.resume();
      }
    }
  } finally {
    source.destroy();
    entries.destroy();
    await reader.close();
  }
}

async function write(target: Target, name: string, content: AsyncIterable<Uint8Array>, modified: Date): Promise<void> {
  const path = join(target.folder, ...safeParts(name));
  await mkdir(dirname(path), { recursive: true });
  await pipeline(content, limitedTo(target, noSpace()), createWriteStream(path));
  // Preserve the modification time, because it determines the order of rotated files.
  await utimes(path, modified, modified);
}

/** Prevents files from being written outside the target folder. */
function safeParts(name: string): string[] {
  const parts = name.split(/[\\/]/).filter((part) => !['', '.', '..'].includes(part));
  return parts.length === 0 ? ['file'] : parts.map((part) => part.replaceAll(/[\0:]/g, '_'));
}

const noSpace = (): string => `not enough free space in ${tmpdir()}`;
