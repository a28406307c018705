import { compareReleases, isAtLeast, isExact, isMaintained, isNewerThanKnown } from './release.ts';

/** The releases of Go Fabric that have a defect, in ascending order. Releases before 2.2 were not examined. */
export interface AffectedReleases {
  /** Single releases, or inclusive ranges as semver writes them: `2.5.0 - 2.5.3`. */
  readonly affected: readonly string[];
  readonly fixedIn: readonly string[];
}

export const endsOf = (range: string) => range.split(' - ') as [first: string, last?: string];

/**
 * Null if the release does not settle the question. A release older than the defect does not settle it, because an orderer logs its release
 * only after it has opened its channels. The log of a failed upgrade therefore still shows the previous release.
 */
export function isAffected({ affected }: AffectedReleases, release = ''): boolean | null {
  const range = affected.map(endsOf).findLast(([first]) => isAtLeast(release, first));
  if (range === undefined || !isExact(release)) {
    return null;
  }
  if (compareReleases(release, range[1] ?? range[0]) > 0) {
    return false;
  }
  // A patch that FTL does not know may have received the fix of a later line.
  return isNewerThanKnown(release) && isMaintained(release) ? null : true;
}
