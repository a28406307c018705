import type { ChildProcess } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { finished, type RunOptions } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { endedChildrenMs, mainThreadMs, peakResidentMb } from '../processUse.ts';

/** The server works this long between two health checks, so that they add little to its CPU time however busy the machine is. */
const BETWEEN_CHECKS_MS = 30;

export interface Server {
  readonly url: string;
  readonly pid: number;
}

/** Waits for a process to exit, and returns its cost. No other child process may exit meanwhile. */
export async function costOf(child: ChildProcess): Promise<{ readonly cpuMs: number; readonly peakMb: number }> {
  const before = endedChildrenMs();
  let peakMb = 0;
  const timer = setInterval(() => (peakMb = Math.max(peakMb, peakResidentMb(child.pid!))), 100);
  child.once('exit', () => clearInterval(timer));
  const { status, stderr } = await finished(child);
  if (status !== 0) {
    throw new Error(`${child.spawnargs.join(' ')} ended with ${status}: ${stderr}`);
  }
  return { cpuMs: endedChildrenMs() - before, peakMb };
}

export async function withServer<T>(
  args: readonly string[],
  options: RunOptions,
  use: (server: Server) => Promise<T>,
): Promise<T> {
  const ftl = spawnServing(args, options);
  try {
    return await use({ url: await ftl.url, pid: ftl.pid });
  } finally {
    await ftl.end();
  }
}

export async function get({ url }: Server, path: string): Promise<{ readonly status: number; readonly text: string }> {
  // Use a new connection, because after a long blocking step the server closes a kept-alive connection that it mistakes for idle.
  const response = await fetch(url + path, { headers: { connection: 'close' } });
  return { status: response.status, text: await response.text() };
}

/** The longest wait for `/healthz` until the work ends, in CPU time of the thread that answers. That is the wait on a quiet machine. */
export async function longestHealthWait(server: Server, work: Promise<unknown>): Promise<number> {
  const ended = work.then(() => true);
  let longest = 0;
  let answered = mainThreadMs(server.pid);
  while (!(await Promise.race([ended, pause(10, false)]))) {
    const asked = mainThreadMs(server.pid);
    if (asked - answered >= BETWEEN_CHECKS_MS) {
      await get(server, '/healthz');
      answered = mainThreadMs(server.pid);
      longest = Math.max(longest, answered - asked);
    }
  }
  return longest;
}
