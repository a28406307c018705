import { isAtLeast, isNewerThanKnown, type Release, type ReleaseRange } from '#trace/releases/release.ts';

/** Whether the tables have all keys of this release. If not, an unknown key proves nothing. */
export const hasAllKeysOf = (release: Release | null): boolean =>
  release === null || (isAtLeast(release, '1.4') && !isNewerThanKnown(release));

/** Such as "up to 2.3" or "from 3.1.6 on". */
export function releaseRangeText({ first, last, except }: ReleaseRange): string {
  if (except !== undefined) {
    return `${releaseRangeText({ ...(first && { first }), ...(last && { last }) })}, but not ${releaseRangeText(except)}`;
  }
  if (first === last) {
    return `${first} only`;
  }
  return last === undefined ? `from ${first} on` : first === undefined ? `up to ${last}` : `from ${first} to ${last}`;
}
