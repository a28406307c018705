import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogSink } from '#base/logSink.ts';
import type { GoFolder } from './goFolder.ts';
import { TakeoverError } from './takeoverError.ts';

/** The exit status of `flock -n` if another process has the lock. */
const HELD = 1;

/**
 * Takes the locks that a Go peer takes, so that it cannot start on its folder while this peer runs.
 *
 * Go locks with `flock(2)`, which neither Node nor LevelDB calls. Such a lock belongs to the open file, so the program `flock` takes it on
 * a file of this process and exits. The system releases it when this process ends, also across containers.
 * @throws TakeoverError `running`
 */
export async function lockGoFolder(go: GoFolder, log: LogSink): Promise<AsyncDisposable> {
  await using held = new AsyncDisposableStack();
  const files = [go.path('transientLock'), go.path('lock')].map((folder) => join(folder, 'LOCK'));
  for (const file of files.filter((one) => existsSync(one))) {
    // NFS locks only files that are open for writing. Nothing is written.
    const handle = held.use(await open(file, 'r+').catch(() => open(file, 'r')));
    const status = await flock(handle.fd);
    if (status === HELD) {
      throw new TakeoverError('running', `another peer is running in ${go.root}. Stop it first`);
    }
    if (status !== 0) {
      log.warn({ file }, 'failed to lock out the Go peer with the program flock. Make sure that it stays stopped');
      break;
    }
  }
  return held.move();
}

/** @returns the exit status, or null if the program is not installed */
async function flock(fd: number): Promise<number | null> {
  const child = spawn('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', fd] });
  return once(child, 'exit').then(
    ([status]) => status as number | null,
    () => null,
  );
}
