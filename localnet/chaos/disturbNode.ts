import { NetworkError } from '../networkError.ts';
import type { ProcessFiles } from '../nodeProcesses.ts';
import { isPaused } from '../processIdentity.ts';
import { killProcess, runningProcess, signalProcess } from '../processes.ts';

type Files = Pick<ProcessFiles, 'name' | 'pid'>;

/** Kills a process at once, without a graceful stop. @throws NetworkError `not_ready` if it is not running */
export async function killNode({ name, pid }: Files): Promise<void> {
  if (!(await killProcess(pid))) {
    throw notRunning(name);
  }
}

/**
 * Freezes a process. Its connections stay open, but it does not respond.
 * @throws NetworkError `not_ready` if it is not running
 */
export async function pauseNode({ name, pid }: Files): Promise<void> {
  requireSignals();
  if (!(await signalProcess(pid, 'SIGSTOP'))) {
    throw notRunning(name);
  }
}

/** @throws NetworkError `not_ready` if it is not paused */
export async function resumeNode({ name, pid }: Files): Promise<void> {
  requireSignals();
  const running = await runningProcess(pid);
  if (running === null) {
    throw notRunning(name);
  }
  if (!(await isPaused(running))) {
    throw new NetworkError('not_ready', `${name} is not paused`);
  }
  await signalProcess(pid, 'SIGCONT');
}

function notRunning(name: string): NetworkError {
  return new NetworkError('not_ready', `${name} is not running`);
}

function requireSignals(): void {
  if (process.platform === 'win32') {
    throw new NetworkError('foreign_process', 'Windows cannot pause processes');
  }
}
