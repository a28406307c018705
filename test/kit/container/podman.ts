import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Finished, finished } from '../processes/ftlProcess.ts';
import { requireProgram } from '../setup/needs.ts';

/** Podman's settings for a machine that has no systemd and no registry, and is itself a container. */
const SETTINGS = `[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
http_proxy = false
log_driver = "k8s-file"

[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
lock_type = "file"
pull_policy = "never"
runtime = "runc"
`;

/** A Podman that keeps its images, containers and volumes in one folder, apart from those of the machine. */
export class Podman {
  readonly #program = requireProgram('podman');
  readonly #options: readonly string[];
  readonly #environment: NodeJS.ProcessEnv;

  /** @param registry `host:port` of a test's own registry, which has no TLS */
  constructor(folder: string, registry?: string) {
    requireProgram('runc');
    const path = (name: string) => join(folder, name);
    mkdirSync(path('tmp'), { recursive: true });
    writeFileSync(path('containers.conf'), `${SETTINGS}events_logfile_path = "${path('events.log')}"\n`);
    const own = registry === undefined ? '' : `[[registry]]\nlocation = "${registry}"\ninsecure = true\n`;
    writeFileSync(path('registries.conf'), `[[registry]]\nlocation = "docker.io"\nblocked = true\n${own}`);
    writeFileSync(path('config.json'), '{}');
    this.#environment = {
      ...process.env,
      CONTAINERS_REGISTRIES_CONF: path('registries.conf'),
      CONTAINERS_CONF: path('containers.conf'),
      DOCKER_CONFIG: folder,
      TMPDIR: path('tmp'),
    };
    // Podman chooses the storage driver: overlay where it works, otherwise vfs, which is slower.
    this.#options = ['--root', path('root'), '--runroot', path('run'), '--tmpdir', path('state')];
  }

  /** Runs a command to its end, whatever its exit code. */
  async attempt(...args: readonly string[]): Promise<Finished> {
    return finished(
      spawn(this.#program, [...this.#options, ...args], { env: this.#environment, stdio: ['ignore', 'pipe', 'pipe'] }),
    );
  }

  /** Serves Docker's API on a Unix socket. */
  async serve(socket: string): Promise<AsyncDisposable> {
    rmSync(socket, { force: true });
    const args = [...this.#options, 'system', 'service', '--time=0', `unix://${socket}`];
    const child = spawn(this.#program, args, { env: this.#environment, stdio: ['ignore', 'pipe', 'pipe'] });
    const ended = finished(child);
    while (!existsSync(socket)) {
      const early = await Promise.race([ended, sleep(50, null)]);
      if (early !== null) {
        throw new Error(`podman system service ended with ${early.status}:\n${early.stderr}`);
      }
    }
    return {
      async [Symbol.asyncDispose]() {
        child.kill();
        await ended;
      },
    };
  }

  /** Returns the standard output of a command. @throws Error with all its output if it fails */
  async run(...args: readonly string[]): Promise<string> {
    const { status, stdout, stderr } = await this.attempt(...args);
    if (status !== 0) {
      throw new Error(`podman ${args.join(' ')} ended with ${status}:\n${stdout}${stderr}`);
    }
    return stdout.trim();
  }
}
