import { statfs } from 'node:fs/promises';

/** Linux's numbers of ext2 to ext4, XFS, Btrfs, ZFS, tmpfs and OverlayFS. */
const LOCAL_TYPES: ReadonlySet<number> = new Set([
  0xef53, 0x5846_5342, 0x9123_683e, 0x2fc1_2fc1, 0x0102_1994, 0x794c_7630,
]);
const MAX_KNOWN = 10_000;

/** Knows which files are on a local disk, where the kernel has their attributes in memory, so that asking for them does not block. */
export class LocalFiles {
  readonly #known = new Map<string, boolean>();
  readonly #typeOf: (path: string) => Promise<{ readonly type: number }>;

  constructor(typeOf: (path: string) => Promise<{ readonly type: number }> = statfs) {
    this.#typeOf = typeOf;
  }

  /** False until the file system of the path is known. The first call begins to find it out. */
  has(path: string): boolean {
    if (process.platform === 'linux' && !this.#known.has(path)) {
      if (this.#known.size >= MAX_KNOWN) {
        this.#known.clear();
      }
      this.#known.set(path, false);
      // A path that cannot be examined counts as remote, which is only slower.
      this.#typeOf(path).then(
        ({ type }) => this.#known.set(path, LOCAL_TYPES.has(type)),
        () => {},
      );
    }
    return this.#known.get(path) === true;
  }
}
