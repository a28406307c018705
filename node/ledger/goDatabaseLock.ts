import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';

/** On macOS and the BSDs, this flag makes `open` take an exclusive flock. Node passes it on, but has no name for it. */
const O_EXLOCK = 0x20;

/**
 * Takes the lock of a Go node's LevelDB, and writes nothing. Go locks with flock(2), which the lock of our own LevelDB does not exclude.
 * The lock ends when it is disposed, or with this process.
 * @returns null if another process has it
 * @throws errors of the file system; Error if the program `flock` is missing on Linux
 */
export async function lockGoDatabase(folder: string): Promise<AsyncDisposable | null> {
  const path = join(folder, 'LOCK');
  const { platform } = process;
  // On Windows, Go opens the file without sharing it.
  const lockFlags = platform === 'linux' || platform === 'win32' ? 0 : O_EXLOCK | constants.O_NONBLOCK;
  let file: FileHandle;
  try {
    // NFS can lock only files that are open for writing. Other file systems can also lock files in a read-only folder.
    file = await open(path, constants.O_RDWR | lockFlags).catch(() => open(path, constants.O_RDONLY | lockFlags));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') {
      // Continue without a lock: a copied database may lack the lock file, which Go creates when it starts.
      return new AsyncDisposableStack();
    }
    if (code === 'EAGAIN' || code === 'EBUSY') {
      return null;
    }
    throw error;
  }
  await using stack = new AsyncDisposableStack();
  stack.use(file);
  return platform !== 'linux' || (await flock(file, path)) ? stack.move() : null;
}

/**
 * Node has no flock. But the lock belongs to the open file, so it stays when the program that took it has ended. `/proc/locks` would not
 * show a process in another container.
 */
async function flock(file: FileHandle, path: string): Promise<boolean> {
  const child = spawn('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'pipe', file.fd] });
  let complaint = '';
  child.stderr?.on('data', (text: Buffer) => (complaint += text.toString()));
  const [status] = await once(child, 'close').catch((cause: unknown) => {
    throw new Error(`cannot lock ${path} without the program flock. Install util-linux or BusyBox`, { cause });
  });
  if (status !== 0 && (status !== 1 || complaint !== '')) {
    throw new Error(`cannot lock ${path}: ${complaint.trim()}`);
  }
  return status === 0;
}
