import { readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { FolderVersions } from './folderVersions.ts';
import { streamPathOf } from './rotation.ts';

/** Folders with more files are only listed after a change. */
export const LARGE_FOLDER = 250;
/** Maximum age of a cached list. */
const TRUSTED_MS = 10_000;

interface Listing {
  readonly version: string | null;
  readonly at: number;
  readonly count: number;
  /** Rotated files by the path of their stream. */
  readonly rotated: ReadonlyMap<string, readonly string[]>;
}

interface Asked {
  begun: boolean;
  readonly listing: Promise<Listing>;
}

/** Finds the rotated files of all streams in a folder. Concurrent calls share one listing. */
export class RotatedNames {
  readonly #versions: FolderVersions;
  readonly #listings = new Map<string, Listing>();
  /** The latest pending listing per folder. After `begun`, new calls need another listing. */
  readonly #asked = new Map<string, Asked>();

  constructor(versions = new FolderVersions()) {
    this.#versions = versions;
  }

  /** Returns the rotated files sorted by name, without the live file at `streamPath`. */
  async of(streamPath: string): Promise<readonly string[]> {
    const folder = dirname(streamPath);
    const { rotated } = (await this.#known(folder)) ?? (await this.#list(folder));
    return rotated.get(streamPath) ?? [];
  }

  async #known(folder: string): Promise<Listing | null> {
    const known = this.#listings.get(folder);
    if (known === undefined || known.version === null || performance.now() - known.at > TRUSTED_MS) {
      return null;
    }
    return (await this.#versions.of(folder)) === known.version ? known : null;
  }

  #list(folder: string): Promise<Listing> {
    const before = this.#asked.get(folder);
    if (before?.begun === false) {
      return before.listing;
    }
    const asked: Asked = {
      begun: before === undefined,
      listing: (before?.listing ?? Promise.resolve()).then(() => {
        asked.begun = true;
        return this.#read(folder);
      }),
    };
    this.#asked.set(folder, asked);
    return asked.listing.finally(() => {
      if (this.#asked.get(folder) === asked) {
        this.#asked.delete(folder);
      }
    });
  }

  async #read(folder: string): Promise<Listing> {
    const isLarge = (this.#listings.get(folder)?.count ?? 0) > LARGE_FOLDER;
    const version = isLarge ? await this.#versions.of(folder) : null;
    const at = performance.now();
    const names = await readdir(folder).catch(() => []);
    const paths = names.map((name) => join(folder, name)).filter((path) => streamPathOf(path) !== path);
    const rotated = Map.groupBy(paths.toSorted(), streamPathOf);
    const listing = { version, at, count: names.length, rotated };
    if (names.length > LARGE_FOLDER) {
      this.#listings.set(folder, listing);
    } else {
      this.#listings.delete(folder);
    }
    return listing;
  }
}
