import { type ChildProcess, spawn } from 'node:child_process';

/**
 * Waits for one line of input or for its parent's exit, and then kills a process group. It also removes the file that a killed JVM leaves
 * in /tmp. If the parent exited without sending a line, it removes the folder too.
 */
const SCRIPT = `
read -r word
pids=$(pgrep -g "$0" 2>/dev/null)
kill -KILL -- "-$0" 2>/dev/null
for look in {1..500}; do kill -0 -- "-$0" 2>/dev/null || break; sleep 0.02; done
for pid in $pids; do rm -f "/tmp/.java_pid$pid"; done
[ "$word" = keep ] || rm -rf "$1"
`;

/** Ensures that a process group that works in a temporary folder does not outlive this process. */
export class OrphanGuard {
  readonly #child: ChildProcess;
  readonly #ended: Promise<void>;

  /** @param group the process ID of its leader */
  constructor(group: number, folder: string) {
    // The guard gets its own process group, so that signals to this process or to the guarded group do not reach it.
    this.#child = spawn('bash', ['-c', SCRIPT, String(group), folder], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#child.once('exit', () => resolve());
    this.#child.once('error', reject);
    this.#ended = promise;
  }

  /** Kills the group with SIGKILL; the folder stays. Resolves when it is gone. */
  async kill(): Promise<void> {
    this.#child.stdin?.end('keep\n');
    await this.#ended;
  }
}
