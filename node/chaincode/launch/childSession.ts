import { type ChildProcess, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { ChaincodeError, messageOf } from '../chaincodeError.ts';
import type { RunningChaincode } from './launchable.ts';
import { OutputTail } from './outputTail.ts';

/** The user that a program runs as. */
export interface ProcessUser {
  readonly uid: number;
  readonly gid: number;
}

export interface ChildOptions {
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd: string;
  /** The program's whole environment: it inherits nothing from the peer's. */
  readonly environment: Readonly<Record<string, string>>;
  /** Null for the peer's own user. */
  readonly user: ProcessUser | null;
  readonly onLine?: (line: string) => void;
  /** Whether it ends with the peer even when the peer is killed. Default false. */
  readonly guarded?: boolean;
  /** Awaited before `exited` resolves. */
  readonly cleanUp?: () => Promise<void>;
}

/** Time between SIGTERM and SIGKILL. Fabric's external launcher waits as long. */
const TERM_MS = 5000;

/**
 * Replaces itself with the program, and leaves one process behind that waits for the end of its input, which the peer holds open. When the
 * peer ends, for any reason, the whole process group ends.
 */
const GUARD = 'exec 3<&0; (read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 & exec 3<&-; exec "$0" "$@" </dev/null';

/** A program that the peer started, with its child processes. They end together. */
export class ChildSession implements RunningChaincode {
  /** Resolves when it has ended, with the exit code or the signal's name. */
  readonly exited: Promise<number | string>;
  readonly #child: ChildProcess;
  readonly #output: OutputTail;
  #hasExited = false;

  private constructor(child: ChildProcess, { onLine, cleanUp }: ChildOptions) {
    this.#output = new OutputTail(onLine);
    this.#child = child;
    const exited = new Promise<number | string>((resolve) => {
      child.once('exit', (code, signal) => {
        // Processes that it left behind end with it, and release its output.
        this.#signal('SIGKILL');
        this.#hasExited = true;
        child.once('close', () => resolve(code ?? signal ?? -1));
      });
    });
    this.exited = exited.then(async (code) => {
      await cleanUp?.().catch(() => {});
      return code;
    });
    child.stdin?.on('error', () => {});
    for (const stream of [child.stdout, child.stderr]) {
      this.#output.follow(stream as Readable);
    }
  }

  /** @throws ChaincodeError `launch_failed` if the program does not exist */
  static async start(options: ChildOptions): Promise<ChildSession> {
    const guarded = options.guarded === true && process.platform !== 'win32';
    const [command, args] = guarded
      ? ['/bin/sh', ['-c', GUARD, options.command, ...options.args]]
      : [options.command, options.args];
    let child: ChildProcess;
    try {
      child = spawn(command, args, {
        cwd: options.cwd,
        env: options.environment,
        stdio: [guarded ? 'pipe' : 'ignore', 'pipe', 'pipe'],
        // Its own process group, so that one signal reaches all its child processes.
        detached: true,
        ...options.user,
      });
      const session = new ChildSession(child, options);
      await new Promise<void>((resolve, reject) => {
        child.once('spawn', resolve);
        child.once('error', reject);
      });
      return session;
    } catch (cause) {
      throw new ChaincodeError('launch_failed', `failed to start ${options.command}: ${messageOf(cause)}`, {
        cause,
      });
    }
  }

  get pid(): number {
    return this.#child.pid as number;
  }

  get identity(): object {
    return { pid: this.pid };
  }

  get gone(): Promise<unknown> {
    return this.exited;
  }

  /** The last lines of its output. */
  get tail(): string {
    return this.#output.text;
  }

  /** Terminates the program, kills it if it does not end in time, and resolves when it has ended. */
  async stop(graceMs = TERM_MS): Promise<void> {
    this.#signal('SIGTERM');
    const timer = setTimeout(() => this.#signal('SIGKILL'), graceMs);
    await this.exited;
    clearTimeout(timer);
  }

  #signal(name: NodeJS.Signals): void {
    if (this.#hasExited) {
      return;
    }
    try {
      process.kill(-this.pid, name);
    } catch {
      // It has ended in the meantime.
    }
  }
}
