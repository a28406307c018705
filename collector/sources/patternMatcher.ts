import { basename, dirname, relative, resolve, sep } from 'node:path';
import picomatch from 'picomatch';
import { asGlob } from './listFiles.ts';

/**
 * Returns a test of whether `listFiles` would list a file at an absolute path. Unlike a list, the answer is not outdated when a rotation
 * gives a file a name that did not exist before.
 */
export function patternMatcher(patterns: readonly string[]): (path: string) => boolean {
  const matchers = patterns.map(matcherOf);
  return (path) => matchers.some((matches) => matches(path));
}

function matcherOf(pattern: string): (path: string) => boolean {
  const named = resolve(pattern);
  const { base, glob } = picomatch.scan(asGlob(pattern), { unescape: true });
  const folder = resolve(base);
  const matchesGlob = glob === '' ? () => false : picomatch(glob, { posix: true });
  return (path) =>
    path === named ||
    (dirname(path) === named && !basename(path).startsWith('.')) ||
    matchesGlob(relative(folder, path).replaceAll(sep, '/'));
}
