import { spawnSync } from 'node:child_process';
import { accessSync, constants } from 'node:fs';

/**
 * Whether the kernel lets this user create the namespaces and the cgroup of a container, mount its /proc and change to its user. Says
 * nothing about Podman, which is a tool like any other: without it, the tests fail.
 *
 * @throws where `unshare` of util-linux is not installed, because a missing tool must not skip a test
 */
export function canRunContainers(): boolean {
  if (process.platform !== 'linux') {
    return false;
  }
  const isRoot = process.getuid?.() === 0;
  // Podman creates a cgroup only for root. Within another container, cgroups are usually read-only.
  if (isRoot && !['/sys/fs/cgroup/cgroup.procs', '/sys/fs/cgroup/pids/cgroup.procs'].some(isWritable)) {
    return false;
  }
  // Non-root users need a range of subordinate IDs (/etc/subuid) for the image's user.
  const asRoot = isRoot ? [] : ['--map-root-user', '--map-auto'];
  const namespaces = ['--mount', '--pid', '--net', '--ipc', '--uts', '--fork', '--mount-proc'];
  const { error, status } = spawnSync('unshare', [...asRoot, ...namespaces, 'setpriv', '--reuid=1000', 'true']);
  if (error !== undefined) {
    throw new Error('cannot find out whether this machine runs containers: install util-linux', { cause: error });
  }
  return status === 0;
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
