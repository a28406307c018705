import { spawnSync } from 'node:child_process';

/** Returns what Git prints in this checkout, or null if it fails or is missing. */
export function git(root: string, ...args: readonly string[]): string | null {
  // Without `--git-dir`, Git would answer for a repository in a parent folder.
  const { status, stdout } = spawnSync('git', ['--git-dir=.git', ...args], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : null;
}
