import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** Threads of a Node process by what they do: JavaScript, V8's helpers (garbage, compiling), our own workers, libuv's pool, others. */
export const THREADS = ['main', 'v8', 'workers', 'libuv', 'others'] as const;
/** The milliseconds of CPU that the live threads have used so far. */
export type ProcessUse = Readonly<Record<(typeof THREADS)[number], number>>;

const NAMES: Readonly<Record<string, keyof ProcessUse>> = {
  'node-V8Worker': 'v8',
  WorkerThread: 'workers',
  'libuv-worker': 'libuv',
};

/** Reads CPU times with nanosecond precision, whereas `/proc/PID/stat` counts in steps of 10 ms. Works only on Linux. */
export function processUse(pid: number): ProcessUse {
  const threads = `/proc/${pid}/task`;
  const use = { main: 0, v8: 0, workers: 0, libuv: 0, others: 0 };
  for (const thread of readdirSync(threads)) {
    const ms = Number(readFileSync(`${threads}/${thread}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
    const name = readFileSync(`${threads}/${thread}/comm`, 'utf8').trim();
    use[thread === String(pid) ? 'main' : (NAMES[name] ?? 'others')] += ms;
  }
  return use;
}

/** Returns the CPU time of all threads of a process. */
export function totalOf(use: ProcessUse): number {
  return THREADS.reduce((sum, kind) => sum + use[kind], 0);
}

/** Resident memory in megabytes. */
export function residentMb(pid: number): number {
  const [, kilobytes = '0'] = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kilobytes) / 1024;
}

/** Milliseconds of CPU of a process with all its threads and child processes, including those that have exited. In steps of 10 ms. */
export function treeCpuMs(pid: number): number {
  // After the name, which may contain spaces: utime, stime, cutime and cstime, in hundredths of a second.
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
  const own = fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * 10, 0);
  return childrenOf(pid).reduce((sum, child) => sum + treeCpuMs(child), own);
}

export function treeResidentMb(pid: number): number {
  return childrenOf(pid).reduce((sum, child) => sum + treeResidentMb(child), residentMb(pid));
}

/** Returns the child processes that the main thread has started. */
function childrenOf(pid: number): number[] {
  const path = `/proc/${pid}/task/${pid}/children`;
  return existsSync(path) ? (readFileSync(path, 'utf8').match(/\d+/g) ?? []).map(Number) : [];
}

/** The most resident memory so far, in megabytes. 0 once the process has ended. */
export function peakResidentMb(pid: number): number {
  const [, kilobytes = '0'] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kilobytes) / 1024;
}

/** Milliseconds of CPU of the main thread. */
export const mainThreadMs = (pid: number): number =>
  Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;

/** Milliseconds of CPU of the processes that this one started and that have ended. In steps of 10 ms. */
export function endedChildrenMs(): number {
  const [user, system] = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ').slice(13);
  return (Number(user) + Number(system)) * 10;
}

/** Milliseconds of CPU of a Java process. Its JIT compilers are counted separately, because they need many minutes to finish. */
export function javaCpuMs(pid: number): { readonly work: number; readonly compilers: number } {
  const folder = `/proc/${pid}`;
  const compilers = readdirSync(`${folder}/task`)
    .map((task) => statOf(`${folder}/task/${task}`))
    .reduce((sum, { name, ms }) => sum + (/C[12] Compiler/.test(name) ? ms : 0), 0);
  return { work: statOf(folder).ms - compilers, compilers };
}

function statOf(folder: string): { readonly name: string; readonly ms: number } {
  const [name = '', rest = ''] = readFileSync(`${folder}/stat`, 'utf8').split(') ');
  const fields = rest.split(' ');
  return { name, ms: 10 * (Number(fields[11]) + Number(fields[12])) };
}
