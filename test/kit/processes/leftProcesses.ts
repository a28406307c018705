import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';

const LOOK_MS = 50;

export interface LeftProcess {
  readonly pid: number;
  readonly command: string;
}

/** Lists the processes that were started with this text in their environment. Works only on Linux, and is empty elsewhere. */
export function processesWith(text: string): readonly LeftProcess[] {
  return pids().flatMap((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/environ`).includes(text)) {
        return [];
      }
      return { pid, command: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim() };
    } catch {
      // The process has ended meanwhile, or belongs to another user.
      return [];
    }
  });
}

/** Waits `graceMs` for these processes to exit, and then kills them. @returns the processes that had to be killed */
export async function endProcessesWith(text: string, graceMs: number): Promise<readonly LeftProcess[]> {
  const end = performance.now() + graceMs;
  let left = processesWith(text);
  while (left.length > 0 && performance.now() < end) {
    await delay(LOOK_MS);
    left = processesWith(text);
  }
  for (const { pid } of left) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has exited meanwhile.
    }
  }
  return left;
}

function pids(): readonly number[] {
  if (process.platform !== 'linux') {
    return [];
  }
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? Number(name) : []));
}
