/** A release of Go Fabric. The minor number is null for a tag such as `2`, and the patch number for a tag such as `2.5`. */
export interface Release {
  readonly major: number;
  readonly minor: number | null;
  readonly patch: number | null;
}

/** A release, or a text such as `v3.1.6` or `2.5`. Any other text, null and undefined stand for an unknown release. */
export type ReleaseLike = Release | string | null | undefined;

/** The last release of each line that FTL's tables describe, oldest first. */
export const NEWEST_PATCHES: readonly string[] = [
  '1.3.0',
  '1.4.12',
  '2.0.1',
  '2.1.1',
  '2.2.15',
  '2.3.3',
  '2.4.9',
  '2.5.17',
  '3.0.0',
  '3.1.6',
];
export const NEWEST_RELEASE = NEWEST_PATCHES.at(-1)!;

/** The lines that still get fixes. */
const MAINTAINED_LINES = ['2.5', '3.1'];

const numberOf = (text: string | undefined): number | null => (text === undefined ? null : Number(text));

/** Null also for a development build or a preview, which may or may not have the changes of the release that it names. */
export function parseRelease(release: ReleaseLike): Release | null {
  if (typeof release !== 'string') {
    return release ?? null;
  }
  const [, major, minor, patch] = /^v?(\d{1,3})(?:\.(\d{1,3})(?:\.(\d{1,3}))?)?$/.exec(release) ?? [];
  return major === undefined ? null : { major: Number(major), minor: numberOf(minor), patch: numberOf(patch) };
}

export const formatRelease = ({ major, minor, patch }: Release): string =>
  [major, minor, patch].filter((part) => part !== null).join('.');

/** Whether the release is known down to its patch number. */
export const isExact = (release: ReleaseLike): boolean => (parseRelease(release)?.patch ?? null) !== null;

/**
 * Negative if the first release is the earlier one. Only the numbers that both have count, so `2.5` equals every release of its line. NaN
 * if either is unknown, so that every comparison of the result is false.
 */
export function compareReleases(first: ReleaseLike, second: ReleaseLike): number {
  const [a, b] = [parseRelease(first), parseRelease(second)];
  if (a === null || b === null) {
    return NaN;
  }
  const order = (part: 'minor' | 'patch') => (a[part] === null || b[part] === null ? 0 : a[part] - b[part]);
  return a.major - b.major || order('minor') || order('patch');
}

/** Whether the release is known, and is the given one or later. A short tag such as `2.5` follows the latest release of its line. */
export const isAtLeast = (release: ReleaseLike, least: string): boolean => compareReleases(release, least) >= 0;

/** Whether the release is known, and is earlier than the given one. */
export const isBefore = (release: ReleaseLike, other: string): boolean => compareReleases(release, other) < 0;

/** The releases for which a fact holds. A missing end is open, and an end such as `2.5` includes its whole line. */
export interface ReleaseRange {
  readonly first?: string;
  readonly last?: string;
  /** Releases in between that came out before the fact was added to an older line. */
  readonly except?: ReleaseRange;
}

/** False for an unknown release. */
export const isWithin = (release: ReleaseLike, { first, last, except }: ReleaseRange): boolean =>
  isAtLeast(release, first ?? '0') &&
  (last === undefined || compareReleases(release, last) <= 0) &&
  (except === undefined || !isWithin(release, except));

/** The last release of the same line that FTL knows. Undefined if it does not know the line. */
export function newestPatchOf(release: ReleaseLike): string | undefined {
  const parsed = parseRelease(release);
  return NEWEST_PATCHES.findLast((one) => compareReleases(one, parsed && { ...parsed, patch: null }) === 0);
}

/** Whether the release came out after FTL's tables were written: a later patch of a line that they describe, or a later line. */
export function isNewerThanKnown(release: ReleaseLike): boolean {
  const newest = newestPatchOf(release);
  return newest === undefined ? isAtLeast(release, NEWEST_PATCHES[0]!) : compareReleases(release, newest) > 0;
}

export const isMaintained = (release: ReleaseLike): boolean =>
  MAINTAINED_LINES.some((line) => compareReleases(release, line) === 0);

/** The known release whose tables come closest: the release itself, or else the last one before it. */
export function nearestKnown(release: Release): string {
  return isExact(release) && newestPatchOf(release) !== undefined && !isNewerThanKnown(release)
    ? formatRelease(release)
    : (NEWEST_PATCHES.findLast((one) => compareReleases(one, release) <= 0) ?? NEWEST_PATCHES[0]!);
}

/** All releases that FTL knows, oldest first. */
export const KNOWN_RELEASES: readonly string[] = NEWEST_PATCHES.flatMap((newest) => {
  const release = parseRelease(newest)!;
  return Array.from({ length: release.patch! + 1 }, (_, patch) => formatRelease({ ...release, patch }));
});

/** The known releases that a name can mean, oldest first: all for an unknown release, and the nearest for one that FTL does not know. */
export function plausibleReleases(release: ReleaseLike): readonly string[] {
  const parsed = parseRelease(release);
  if (parsed === null) {
    return KNOWN_RELEASES;
  }
  const found = KNOWN_RELEASES.filter((one) => compareReleases(one, parsed) === 0);
  return found.length > 0 ? found : [nearestKnown(parsed)];
}
