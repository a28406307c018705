import { open } from 'node:fs/promises';
import { type Entry, openPromise, type ZipFile } from 'yauzl';
import { EvidenceError } from '../evidenceError.ts';
import { fileProblem } from '../fileProblem.ts';
import { LIMITS } from '../format.ts';

const ZIP = Buffer.from('PK\x03\x04');
/** Size limit of a directory entry: name, extra fields and comment. Each of them may have 64 KiB. */
const MAX_ENTRY_BYTES = 640;
const SPECIFY = 'Specify the ZIP file that FTL exported.';

/** A ZIP file whose directory was checked: plain files, each name once, within the limits. Nothing is written to disk. */
export class ArchiveReader implements Disposable {
  readonly #zip: ZipFile;
  readonly #entries: ReadonlyMap<string, Entry>;

  private constructor(zip: ZipFile, entries: ReadonlyMap<string, Entry>) {
    this.#zip = zip;
    this.#entries = entries;
  }

  /** @throws EvidenceError `unreadable`, `bad_archive`, `too_large` */
  static async open(path: string): Promise<ArchiveReader> {
    let zip: ZipFile;
    try {
      zip = await openPromise(path, { autoClose: false, strictFileNames: true });
    } catch (cause) {
      throw await notOpened(path, cause);
    }
    try {
      return new ArchiveReader(zip, await entriesOf(zip));
    } catch (error) {
      zip.close();
      throw error;
    }
  }

  get names(): readonly string[] {
    return [...this.#entries.keys()];
  }

  has(name: string): boolean {
    return this.#entries.has(name);
  }

  /** Null if there is no such file. @throws EvidenceError `bad_archive`, `too_large` */
  async read(name: string, maxBytes: number): Promise<Buffer | null> {
    const size = this.#entries.get(name)?.uncompressedSize;
    if (size === undefined) {
      return null;
    }
    if (size > maxBytes) {
      throw new EvidenceError('too_large', `${name} has ${size} bytes, more than the limit of ${maxBytes}.`);
    }
    // Allocate the whole buffer at once, because collecting the pieces first would need twice the memory.
    const bytes = Buffer.alloc(size);
    let at = 0;
    for await (const piece of this.pieces(name)) {
      at += piece.copy(bytes, at);
    }
    return bytes;
  }

  /** The content of a file of any size; nothing if there is no such file. @throws EvidenceError `bad_archive` */
  async *pieces(name: string): AsyncGenerator<Buffer, void> {
    const entry = this.#entries.get(name);
    if (entry === undefined) {
      return;
    }
    try {
      // yauzl ends the stream with an error if there are more or fewer bytes than the directory says.
      yield* await this.#zip.openReadStreamPromise(entry);
    } catch (cause) {
      throw damaged(`${name}: ${(cause as Error).message}`, cause);
    }
  }

  [Symbol.dispose](): void {
    this.#zip.close();
  }
}

async function notOpened(path: string, cause: unknown): Promise<EvidenceError> {
  const problem = fileProblem(path, cause);
  if (problem !== null) {
    return new EvidenceError('unreadable', `${problem}. ${SPECIFY}`, { cause });
  }
  // The directory of a ZIP file is at its end, so check the first bytes to distinguish a truncated ZIP file from another format.
  const reason = (await beginsLikeZip(path))
    ? 'is incomplete or damaged. Copy or download it again.'
    : `is not a ZIP file. ${SPECIFY}`;
  return new EvidenceError('bad_archive', `${path} ${reason}`, { cause });
}

async function beginsLikeZip(path: string): Promise<boolean> {
  await using file = await open(path);
  const { buffer } = await file.read(Buffer.alloc(ZIP.length), 0, ZIP.length, 0);
  return buffer.equals(ZIP);
}

async function entriesOf(zip: ZipFile): Promise<ReadonlyMap<string, Entry>> {
  const entries = new Map<string, Entry>();
  const names = new Set<string>();
  let total = 0;
  if (zip.entryCount > LIMITS.parts + 10) {
    throw new EvidenceError('too_large', `The archive has ${zip.entryCount} files, more than ${LIMITS.parts}.`);
  }
  try {
    for await (const entry of zip.eachEntry()) {
      const { fileName } = entry;
      if (entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength > MAX_ENTRY_BYTES) {
        throw damaged(`the directory entry of ${fileName.slice(0, 100)} is too long`);
      }
      // Ignore case, because on a case-insensitive file system one file would replace the other when the archive is unpacked.
      if (names.has(fileName.toLowerCase())) {
        throw damaged(`${fileName} appears twice`);
      }
      names.add(fileName.toLowerCase());
      // All copies of the name must agree, because other programs may use the local header's name, or ignore a Unicode extra field.
      const { fileName: localName } = await zip.readLocalFileHeaderPromise(entry);
      if (!localName.equals(entry.fileNameRaw) || !localName.equals(Buffer.from(fileName))) {
        throw damaged(`${fileName} has two names`);
      }
      if (fileName.endsWith('/') || entry.isEncrypted() || !entry.canDecodeFileData()) {
        throw damaged(`${fileName} is a folder, encrypted, or compressed in an unknown way`);
      }
      total += entry.uncompressedSize;
      if (total > LIMITS.totalBytes) {
        throw new EvidenceError('too_large', `The archive has more than ${LIMITS.totalBytes} bytes.`);
      }
      entries.set(fileName, entry);
    }
  } catch (cause) {
    throw cause instanceof EvidenceError ? cause : damaged((cause as Error).message, cause);
  }
  return entries;
}

export function damaged(reason: string, cause?: unknown): EvidenceError {
  return new EvidenceError('bad_archive', `The file is not an intact evidence file: ${reason}.`, { cause });
}
