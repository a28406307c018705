import { stat } from 'node:fs/promises';
import { RecentCache } from '#base/recentCache.ts';

/** The coarsest timestamp resolution of common file systems. Two changes within this time may have the same timestamp. */
export const TICK_MS = 2100;
/** Each new pod or container has its own folder of logs. */
const MAX_FOLDERS = 200_000;

/**
 * Detects whether the names in a folder may have changed, because a stat call is a thousand times faster than listing 10,000 names. Some
 * file systems do not update the time of folders, so use this only for large folders, and list them again from time to time.
 */
export class FolderVersions {
  readonly #tickMs: number;
  readonly #versions = new RecentCache<string, { readonly changed: bigint; readonly since: number }>(MAX_FOLDERS);

  constructor(tickMs = TICK_MS) {
    this.#tickMs = tickMs;
  }

  /**
   * Returns the version of a folder. Call it before listing; a list for the same version is still valid. Returns null if the folder has
   * just changed. Paths that are not folders have a constant version.
   */
  async of(folder: string): Promise<string | null> {
    const stats = await stat(folder, { bigint: true }).catch(() => null);
    const changed = stats?.isDirectory() === true ? stats.mtimeNs : -1n;
    const known = this.#versions.get(folder);
    if (known?.changed !== changed) {
      this.#versions.set(folder, { changed, since: performance.now() });
      return null;
    }
    return performance.now() - known.since < this.#tickMs ? null : String(changed);
  }
}
