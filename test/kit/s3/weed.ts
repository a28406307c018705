import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { OrphanGuard } from '../processes/orphanGuard.ts';
import { requireProgram } from '../setup/needs.ts';

export interface ServicePorts {
  readonly http: number;
  readonly grpc: number;
}

/** A process of SeaweedFS on 127.0.0.1. By default it listens on all addresses. */
export class Weed {
  /** The end of its log. */
  log = '';
  readonly #child: ChildProcess;
  readonly #guard: OrphanGuard;
  readonly #services: Readonly<Record<string, ServicePorts>>;

  /** @param services the services that the command starts */
  constructor(folder: string, services: Readonly<Record<string, ServicePorts>>, command: readonly string[]) {
    this.#services = services;
    this.#child = spawn(requireProgram('weed'), ['-logtostderr', ...command, '-ip=127.0.0.1', '-ip.bind=127.0.0.1'], {
      cwd: folder,
      env: { HOME: folder },
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#guard = new OrphanGuard(this.#child.pid as number, folder);
    this.#child.stderr?.on('data', (text: Buffer) => (this.log = (this.log + String(text)).slice(-3000)));
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** SIGKILL, because it takes 30 seconds to stop after SIGTERM. */
  async kill(): Promise<void> {
    await Promise.all([this.isRunning ? once(this.#child, 'exit') : null, this.#guard.kill()]);
    // Remove the socket files from /tmp, because SeaweedFS has no option to put them elsewhere.
    for (const [name, { grpc }] of Object.entries(this.#services)) {
      rmSync(`/tmp/seaweedfs-${name}-grpc-${grpc}.sock`, { force: true });
    }
  }
}
