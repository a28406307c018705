import { git } from './git.ts';

/** A fresh clone does not tell which of its commits are new, so the commits of this long before the newest one count as one change. */
const CHANGE_SECONDS = 3 * 3600;

function baseOf(root: string): string {
  const since = process.env['TEST_SINCE'] ?? '';
  if (since !== '') {
    const base = git(root, 'merge-base', 'HEAD', since);
    if (base === null) {
      throw new Error(`TEST_SINCE is ${since}, which is not a commit of this checkout`);
    }
    return base;
  }
  const newest = Number(git(root, 'log', '-1', '--format=%ct'));
  const earlier = git(root, 'rev-list', '-1', '--first-parent', `--min-age=${newest - CHANGE_SECONDS}`, 'HEAD');
  // A shallow clone has no earlier commit. Commits that are not pushed belong to the change, however old they are.
  const base = earlier || 'HEAD';
  return git(root, 'merge-base', base, '@{upstream}') ?? base;
}

/** Returns the files of the change under test, committed or not. Without Git, there are none. */
export function changedFiles(root: string): string[] {
  const lists = [
    git(root, 'diff', '--name-only', '--no-renames', '-z', baseOf(root), '--'),
    git(root, 'ls-files', '--others', '--exclude-standard', '-z'),
  ];
  return lists.flatMap((list) => list?.split('\0').filter((file) => file !== '') ?? []);
}
