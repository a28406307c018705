import { type FileInfo, hashHead, isSameOrCopy, markOf, sameContent, sameInode } from './fileIdentity.ts';
import { type FileInfoCache, rotatedFiles } from './rotatedFiles.ts';
import type { RotatedNames } from './rotatedNames.ts';
import { withoutCompression } from './rotation.ts';
import { MAX_DONE, type TailCheckpoint } from './tailCheckpoint.ts';

/** The rotated files that the user's patterns ask for. They are read from the start, however old they are. */
export interface RequestedFiles {
  /** Whether a search has found one. */
  readonly exist: () => boolean;
  readonly include: (path: string) => boolean;
}

export interface ReadHistoryOptions {
  readonly path: string;
  readonly checkpoint: TailCheckpoint | null;
  readonly requested: RequestedFiles;
}

type ReadFile = Pick<FileInfo, 'head' | 'size' | 'compression' | 'mtimeNs'>;

/** Tracks which files of a stream have been read, and finds the rotated files that have not. */
export class ReadHistory {
  readonly #options: ReadHistoryOptions;
  readonly #names: RotatedNames;
  readonly #looks: FileInfoCache = new Map();
  #done: string[];
  #after: bigint;

  constructor(options: ReadHistoryOptions, names: RotatedNames) {
    this.#options = options;
    this.#names = names;
    this.#done = [...(options.checkpoint?.done ?? [])];
    this.#after = BigInt(options.checkpoint?.after ?? 0);
  }

  /** Returns its part of the stream's checkpoint. */
  position(): Pick<TailCheckpoint, 'done' | 'after'> {
    return { done: this.#done, after: String(this.#after) };
  }

  has(file: ReadFile): boolean {
    return this.#done.includes(doneKey(file));
  }

  remember(file: ReadFile): void {
    if (file.head.length > 0 || file.compression !== null) {
      this.#done = [...this.#done, doneKey(file)].slice(-MAX_DONE);
    }
    this.passOver(file.mtimeNs);
  }

  /** Ignores files that were last changed before this time. */
  passOver(mtimeNs: bigint): void {
    this.#after = maxOf(this.#after, mtimeNs);
  }

  /** Whether reading has begun. Until then, rotated files are ignored unless they were requested. */
  get hasBegun(): boolean {
    return this.#done.length > 0 || this.#after > 0n;
  }

  /**
   * Whether rotated files may have to be read before the first bytes of the live file. A rotation leaves no mark on a file that was
   * empty, or not open yet.
   */
  async hasUnreadBeside(live: FileInfo): Promise<boolean> {
    const unread = await this.unread(null);
    return unread === null || unread.some((look) => !isSameOrCopy(look, live));
  }

  /** Returns null if files are being renamed. */
  rotated(): Promise<FileInfo[] | null> {
    return rotatedFiles(this.#options.path, this.#names, this.#looks);
  }

  /**
   * Returns the time at which a compressed file ended, for `remember`; null if files are being renamed. Its own modification time may be
   * the time of compression, which is later than that of the next file.
   */
  async endOf(packed: FileInfo): Promise<bigint | null> {
    const rotated = await this.rotated();
    if (rotated === null) {
      return null;
    }
    const index = rotated.findIndex((look) => sameInode(look, packed));
    const next = index < 0 ? [] : rotated.slice(index + 1);
    const end = next.reduce((least, { mtimeNs }) => (mtimeNs < least ? mtimeNs : least), packed.mtimeNs);
    // Use the earlier time only if all files after it can be remembered. Otherwise they would be read again and again.
    return rotated.filter(({ mtimeNs }) => mtimeNs >= end).length < MAX_DONE ? end : packed.mtimeNs;
  }

  /** Returns the last known attributes of a renamed file. */
  find(file: Pick<FileInfo, 'dev' | 'ino'>): FileInfo | undefined {
    return [...this.#looks.values()].find((look) => sameInode(look, file));
  }

  /** Returns the rotated files that have not been read, oldest first; null if files are being renamed. */
  async unread(current: FileInfo | null): Promise<FileInfo[] | null> {
    const began = this.hasBegun || current !== null;
    // List the rotated files only if they can matter. Otherwise thousands of new files would each list their folder.
    const rotated = began || this.#options.requested.exist() ? await this.rotated() : [];
    if (rotated === null) {
      return null;
    }
    const unread = rotated.filter((look) => {
      if (this.has(look)) {
        return false;
      }
      if (current !== null && (sameInode(look, current) || sameContent(markOf(current), look.head))) {
        return false;
      }
      // Include files with the same time, which may be newer because the timestamps of file systems are coarse.
      const later = began && look.mtimeNs >= maxOf(this.#after, current?.mtimeNs ?? 0n);
      return later || (this.#options.requested.include(look.path) && this.#done.length < MAX_DONE);
    });
    // If both a file and its compressed copy exist, the compression is still in progress.
    const plain = new Set(rotated.filter((look) => look.compression === null).map((look) => look.path));
    return unread.filter((look) => look.compression === null || !plain.has(withoutCompression(look.path)));
  }
}

/** Identifies a finished file. An empty or damaged compressed file has no first bytes, so its size is used instead. */
function doneKey({ head, size }: ReadFile): string {
  return `${head.length}:${head.length > 0 ? hashHead(head) : size}`;
}

function maxOf(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
