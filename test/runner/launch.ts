import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** Runs Node in the checkout, by default the Node of this process. @returns whether it exited with 0 */
export type Launch = (args: readonly string[], environment?: NodeJS.ProcessEnv, program?: string) => Promise<boolean>;

export const inForeground: Launch = async (args, environment = {}, program = process.execPath) => {
  const child = spawn(program, args, { cwd: ROOT, env: { ...process.env, ...environment }, stdio: 'inherit' });
  return (await once(child, 'close'))[0] === 0;
};

/**
 * Runs at a low priority, so that it mostly uses the CPU time that the foreground tests leave. At the lowest priority, it could starve for
 * longer than Vitest waits for a worker.
 */
export function inBackground(onOutput: (text: string) => void): Launch {
  return async (args, environment = {}, program = process.execPath) => {
    const env = { ...process.env, ...environment };
    const child = spawn(program, args, { cwd: ROOT, env, stdio: ['ignore', 'pipe', 'pipe'] });
    if (child.pid !== undefined) {
      setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
    }
    child.stdout.setEncoding('utf8').on('data', onOutput);
    child.stderr.setEncoding('utf8').on('data', onOutput);
    return (await once(child, 'close'))[0] === 0;
  };
}
