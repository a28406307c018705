import { createHash, hash } from 'node:crypto';
import { type ArchiveReader, damaged } from '../archive/archiveReader.ts';
import { EvidenceError } from '../evidenceError.ts';
import { LIMITS, type Part } from '../format.ts';
import { isWithinJsonLimits } from '../jsonLimits.ts';
import type { Report } from './report.ts';

const LINE_FEED = 0x0a;

/** Reads the files that the manifest lists, and reports those that are not as the exporter signed them. */
export class PartReader {
  readonly #archive: ArchiveReader;
  readonly #report: Report;
  readonly #onPart: () => void;

  constructor(archive: ArchiveReader, report: Report, onPart: () => void) {
    this.#archive = archive;
    this.#report = report;
    this.#onPart = onPart;
  }

  /** Null if the file was removed. @throws EvidenceError `bad_archive`, `too_large` */
  async bytes(part: Part, maxBytes: number): Promise<Buffer | null> {
    const bytes = this.#begin(part) ? await this.#archive.read(part.path, maxBytes) : null;
    if (bytes !== null) {
      this.#compare(part, hash('sha256', bytes, 'hex'), bytes.length);
    }
    return bytes;
  }

  /** Checks only the hash. */
  async skip(part: Part): Promise<void> {
    for await (const _ of this.#pieces(part)) {
      // Reading is the check.
    }
  }

  /**
   * The lines of a file of any size. A caller who stops early must report why, because the hash is then not checked.
   * @throws EvidenceError `bad_archive`, `too_large`
   */
  async *lines(part: Part): AsyncGenerator<string, void> {
    let pending: Buffer[] = [];
    let size = 0;
    for await (const piece of this.#pieces(part)) {
      for (let start = 0; start < piece.length; ) {
        const end = piece.indexOf(LINE_FEED, start);
        const slice = piece.subarray(start, end < 0 ? piece.length : end);
        pending.push(slice);
        size += slice.length;
        const line = end < 0 ? null : Buffer.concat(pending);
        if (size > LIMITS.lineBytes || (line !== null && !isWithinJsonLimits(line))) {
          throw new EvidenceError('too_large', `${part.path} contains a line that is larger than any that FTL writes.`);
        }
        if (line === null) {
          break;
        }
        yield line.toString();
        [pending, size, start] = [[], 0, end + 1];
      }
    }
    // Refuse bytes after the last line break, because other programs would read them as one more line.
    if (size > 0) {
      throw damaged(`${part.path} ends in the middle of a line`);
    }
  }

  async *#pieces(part: Part): AsyncGenerator<Buffer, void> {
    if (!this.#begin(part)) {
      return;
    }
    const digest = createHash('sha256');
    let size = 0;
    for await (const piece of this.#archive.pieces(part.path)) {
      digest.update(piece);
      size += piece.length;
      yield piece;
    }
    this.#compare(part, digest.digest('hex'), size);
  }

  #begin({ path }: Part): boolean {
    this.#onPart();
    if (!this.#archive.has(path)) {
      this.#report.fail('file_removed', `${path} was removed from the file.`);
    }
    return this.#archive.has(path);
  }

  #compare({ path, sha256, bytes }: Part, foundSha256: string, foundBytes: number): void {
    if (foundSha256 !== sha256 || foundBytes !== bytes) {
      this.#report.fail('file_changed', `${path} was changed after the export.`);
    }
  }
}
