import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { EXITS_WITH_PARENT, PARENT_PIPE } from '#base/parentProcess.ts';
import { PORTS_VARIABLE } from '#localnet/ports.ts';

export const BIN = fileURLToPath(new URL('../../../bin/ftl.js', import.meta.url));

export interface Finished {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  /** The command of another installation. The default is this checkout's. */
  readonly command?: string;
  readonly cwd?: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** Standard input; none unless given. */
  readonly input?: string;
  /** The umask, in octal. The default is this process's. */
  readonly umask?: string;
}

/** Starts the real `ftl` as a user would. The caller must stop it. */
export function spawnFtl(args: readonly string[], options: RunOptions = {}): ChildProcess {
  const command = options.command === undefined ? [process.execPath, BIN] : [options.command];
  const shell = options.umask === undefined ? [] : ['/bin/sh', '-c', 'umask "$0" && exec "$@"', options.umask];
  const [program, ...own] = [...shell, ...command];
  // `askToStop` needs this pipe on Windows.
  const hasPipe = process.platform === 'win32';
  const child = spawn(program!, [...own, ...args], {
    cwd: options.cwd,
    env: { ...asForUsers(process.env), ...(hasPipe && EXITS_WITH_PARENT), ...options.environment },
    stdio: [
      options.input === undefined ? 'ignore' : 'pipe',
      'pipe',
      'pipe',
      ...(hasPipe ? ([PARENT_PIPE] as const) : []),
    ],
  });
  child.stdin?.end(options.input);
  return child;
}

/** Runs `ftl` until it exits. */
export async function runFtl(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
  return finished(spawnFtl(args, options));
}

export async function finished(child: ChildProcess): Promise<Finished> {
  const { promise, resolve, reject } = Promise.withResolvers<Finished>();
  let [stdout, stderr] = ['', ''];
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  child.once('error', reject);
  child.once('close', (status, signal) => resolve({ status, signal, stdout, stderr }));
  return promise;
}

/** Vitest sets these variables. Libraries such as Express behave differently in a test, and users have none of them. */
const OF_VITEST = /^(?:NODE_ENV|TEST|VITEST(?:_.*)?)$/;

/** The caller's own FTL settings must not reach a test either. Only the worker's port range is kept. */
export function asForUsers(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(environment).filter(
      ([key]) => key === PORTS_VARIABLE || !(key.startsWith('FTL_') || OF_VITEST.test(key)),
    ),
  );
}
