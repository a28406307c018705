import { existsSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = '/sys/fs/cgroup';
/** The default period of Docker and Kubernetes. */
const PERIOD_US = 100_000;

/** A cgroup that limits CPU time as a container's limit does. It needs Linux and root. Dispose it after its processes have ended. */
export class CpuLimit implements Disposable {
  static #count = 0;
  readonly #folder: string;

  /** @param cores null for no limit. The processes then still compete with others on the same terms as limited ones. */
  constructor(cores: number | null) {
    const isVersion2 = existsSync(join(ROOT, 'cgroup.controllers'));
    this.#folder = join(ROOT, isVersion2 ? '' : 'cpu', `ftl-perf-${process.pid}-${CpuLimit.#count++}`);
    mkdirSync(this.#folder);
    if (cores !== null) {
      const quota = Math.round(cores * PERIOD_US);
      writeFileSync(join(this.#folder, isVersion2 ? 'cpu.max' : 'cpu.cfs_quota_us'), String(quota));
    }
  }

  add(pid: number): void {
    writeFileSync(join(this.#folder, 'cgroup.procs'), String(pid));
  }

  [Symbol.dispose](): void {
    rmdirSync(this.#folder);
  }
}
