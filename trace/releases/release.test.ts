import { expect, it } from 'vitest';
import {
  compareReleases,
  isNewerThanKnown,
  isWithin,
  newestPatchOf,
  parseRelease,
  plausibleReleases,
} from './release.ts';

it('parses releases and lines, but no development builds or previews', () => {
  expect(['v3.1.6', '2.5', '3'].map(parseRelease)).toEqual([
    { major: 3, minor: 1, patch: 6 },
    { major: 2, minor: 5, patch: null },
    { major: 3, minor: null, patch: null },
  ]);
  expect(['latest', '3.0.0-beta', '3.1.6.1', '', undefined].map(parseRelease)).toEqual(Array(5).fill(null));
});

it('compares numbers and not texts, and takes a line for each of its releases', () => {
  expect(compareReleases('2.5.9', 'v2.5.17')).toBeLessThan(0);
  expect(compareReleases('3.10.0', '3.2.5')).toBeGreaterThan(0);
  expect(compareReleases('2.5', '2.5.17')).toBe(0);
  expect(compareReleases('latest', '2.5.17')).toBeNaN();
});

it('leaves out of a range the releases that came before a backport', () => {
  const range = { first: '2.2.4', last: '2.5', except: { first: '2.3.0', last: '2.3.2' } };
  const releases = ['2.2.3', '2.2.4', '2.3.2', '2.3.3', '2.5.17', '3.0.0', 'latest'];
  expect(releases.filter((one) => isWithin(one, range))).toEqual(['2.2.4', '2.3.3', '2.5.17']);
});

it('calls a later patch or line newer than it knows, and reads it as the nearest known release', () => {
  const releases = ['1.1.0', '2.5.17', '2.5.99', '2.6.0', '3.1', '3.1.6', '3.1.99', '3.9', '3', '9', 'latest'];
  expect(releases.filter(isNewerThanKnown)).toEqual(['2.5.99', '2.6.0', '3.1.99', '3.9', '9']);
  expect(plausibleReleases('2.5.99')).toEqual([newestPatchOf('2.5.0')]);
  expect(plausibleReleases('2.3')).toEqual(['2.3.0', '2.3.1', '2.3.2', '2.3.3']);
});
